package io.vedette.node.subsystem.aof;

/**
 * Throttles an optimization that keeps failing. Every attempt is allowed until several fail in a
 * row; after that only an occasional one is, until one succeeds.
 */
final class RetryThrottle {
  /** The number of consecutive failures after which attempts are throttled. */
  static final int MAX_CONSECUTIVE_FAILURES = 4;

  /** While throttled, one in this many attempts is allowed. */
  static final int TRY_EVERY = 32;

  private int consecutiveFailures;
  private int skipped;

  /** Returns whether to make an attempt this time. */
  boolean tryAttempt() {
    return consecutiveFailures < MAX_CONSECUTIVE_FAILURES || ++skipped % TRY_EVERY == 0;
  }

  /** Records the result of an attempt. */
  void ended(boolean failedAttempts) {
    consecutiveFailures = failedAttempts ? consecutiveFailures + 1 : 0;
  }
}
