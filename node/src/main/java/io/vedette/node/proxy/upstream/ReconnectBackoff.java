package io.vedette.node.proxy.upstream;

/**
 * Exponential backoff for reconnecting to a shard: the delay doubles with each failure, up to a
 * limit. The caller supplies the time.
 */
final class ReconnectBackoff {
  static final long FIRST_RETRY_MS = 5;
  static final long LAST_RETRY_MS = 80;
  static final long REFUSED_RETRY_MS = 20;

  /** How long a master may refuse a connection that it knows: it may be about to be appointed. */
  static final long WAIT_TIMEOUT_MS = 1000;

  private static final int WAITED_DIVISOR = 8;
  private static final long NEVER = Long.MIN_VALUE;

  private long delayMs = FIRST_RETRY_MS;
  private long refusedSinceMs = NEVER;
  private long notBeforeMs = NEVER;

  boolean isDue(long nowMs) {
    return nowMs >= notBeforeMs;
  }

  /** Connecting failed. */
  void failed(long nowMs) {
    notBeforeMs = nowMs + delayMs;
    delayMs = Math.min(delayMs * 2, LAST_RETRY_MS);
  }

  /** The shard is there, but may not execute commands now. */
  void refused(long nowMs) {
    notBeforeMs = nowMs + REFUSED_RETRY_MS;
  }

  /**
   * Records another refused handshake. A new master accepts it as soon as it has its lease, so the
   * delay stays a fraction of the time waited so far.
   *
   * @return false if the refusals have lasted too long
   */
  boolean stillRefused(long nowMs) {
    refusedSinceMs = refusedSinceMs == NEVER ? nowMs : refusedSinceMs;
    long waitedMs = nowMs - refusedSinceMs;
    notBeforeMs = nowMs + Math.clamp(waitedMs / WAITED_DIVISOR, FIRST_RETRY_MS, LAST_RETRY_MS);
    return waitedMs < WAIT_TIMEOUT_MS;
  }

  void succeeded() {
    refusedSinceMs = NEVER;
    delayMs = FIRST_RETRY_MS;
  }

  void atOnce() {
    notBeforeMs = NEVER;
  }
}
