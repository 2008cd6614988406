package io.vedette.transport;

import java.net.InetAddress;
import java.util.Optional;

/**
 * The cached DNS result for one host name. It decides when to refresh the address and how long to
 * wait for a lookup. The last known address stays in use until a lookup returns a new one, because
 * a name server often fails together with a host, and the remaining hosts must still find each
 * other. Does no I/O; times are milliseconds on one monotonic clock.
 */
final class DnsCacheEntry {
  /** A host that comes back may have another address under its name. */
  static final int FRESH_MS = 1_000;

  /** A name that is missing may be there in a moment: that of a host that is just starting. */
  static final int MISSING_MS = 200;

  /** A name server that is well answers sooner. */
  static final int GRACE_MS = 25;

  /** As long as connecting may take. */
  static final int LIMIT_MS = 1_000;

  private Optional<InetAddress> last = Optional.empty();
  private boolean isAsked;
  private long askedMs;
  private long askAgainMs = Long.MIN_VALUE;

  /** The last one that was good. */
  Optional<InetAddress> last() {
    return last;
  }

  /** Returns whether a lookup is due. If so, the caller must perform it and report the result. */
  boolean tryBeginLookup(long nowMs) {
    if (isAsked || nowMs < askAgainMs) {
      return false;
    }
    isAsked = true;
    askedMs = nowMs;
    return true;
  }

  /** How long to wait for the answer that is due before {@link #last} has to do. */
  long timeoutMs(long nowMs) {
    if (!isAsked) {
      return 0;
    }
    return last.isEmpty() ? LIMIT_MS : Math.max(0, askedMs + GRACE_MS - nowMs);
  }

  void onFound(InetAddress address, long nowMs) {
    last = Optional.of(address);
    isAsked = false;
    askAgainMs = nowMs + FRESH_MS;
  }

  /** There is no such name, or nobody who would know. */
  void onMissing(long nowMs) {
    isAsked = false;
    askAgainMs = nowMs + MISSING_MS;
  }
}
