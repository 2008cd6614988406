package io.vedette.transport;

import java.net.InetAddress;
import java.util.Optional;

/**
 * What this process knows of a host's name: when to ask for its address again, and how long to wait
 * for the answer. Once there was an address it serves on for as long as no newer one comes: a name
 * server is often lost together with a host, and the others must go on finding each other. Pure;
 * times are of one monotonic clock, in milliseconds.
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

  /** Whether to ask for the address now; then somebody must, and tell the outcome. */
  boolean begins(long nowMs) {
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
