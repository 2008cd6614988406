package io.vedette.node.subsystem.aof;

/**
 * Throttles an optimization that keeps failing. Every attempt is allowed until several fail in a
 * row; after that only an occasional one is, until one succeeds.
 */
final class RetryThrottle {
  /** Attempts in vain, in a row, after which trying is the exception. */
  static final int MAX_VAIN = 4;

  /** One chance in so many is taken then. */
  static final int TRY_EVERY = 32;

  private int vain;
  private int skipped;

  /** There is a chance; returns whether to take it. */
  boolean isDue() {
    return vain < MAX_VAIN || ++skipped % TRY_EVERY == 0;
  }

  /** An attempt has ended. */
  void ended(boolean failedAttempts) {
    vain = failedAttempts ? vain + 1 : 0;
  }
}
