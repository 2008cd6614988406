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
  /** How long an address is cached. Short, because a restarted host may have a new one. */
  static final int FRESH_MS = 1_000;

  /** How long a failed lookup is cached. Short, because the host may be starting. */
  static final int MISSING_MS = 200;

  /** How long to wait for a refresh before using the cached address. */
  static final int GRACE_MS = 25;

  /** How long to wait for a lookup if no address is cached. */
  static final int LIMIT_MS = 1_000;

  private Optional<InetAddress> last = Optional.empty();
  private boolean isLookupPending;
  private long lastRequestMs;
  private long nextLookupMs = Long.MIN_VALUE;

  /** Returns the last successfully resolved address. */
  Optional<InetAddress> last() {
    return last;
  }

  /** Returns whether a lookup is due. If so, the caller must perform it and report the result. */
  boolean tryBeginLookup(long nowMs) {
    if (isLookupPending || nowMs < nextLookupMs) {
      return false;
    }
    isLookupPending = true;
    lastRequestMs = nowMs;
    return true;
  }

  /** Returns how long to wait for the pending lookup before falling back to {@link #last}. */
  long timeoutMs(long nowMs) {
    if (!isLookupPending) {
      return 0;
    }
    return last.isEmpty() ? LIMIT_MS : Math.max(0, lastRequestMs + GRACE_MS - nowMs);
  }

  void onFound(InetAddress address, long nowMs) {
    last = Optional.of(address);
    isLookupPending = false;
    nextLookupMs = nowMs + FRESH_MS;
  }

  /** Records a failed lookup: the name is unknown, or no name server responded. */
  void onMissing(long nowMs) {
    isLookupPending = false;
    nextLookupMs = nowMs + MISSING_MS;
  }
}
