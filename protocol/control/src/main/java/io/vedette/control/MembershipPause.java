package io.vedette.control;

/**
 * Pauses the membership's work after a member's connection breaks. Akka reacts to a crash by
 * rebuilding its streams in every process, which would compete with the failover for CPU time.
 * Thread-safe; times are milliseconds on one monotonic clock.
 */
final class MembershipPause {
  /**
   * The duration of a pause: longer than a failover after a crash, and shorter than Akka's
   * connection timeout.
   */
  static final int PAUSE_MS = 750;

  /**
   * The minimum interval between pauses, so that connections that keep breaking cannot stop the
   * membership.
   */
  static final int MIN_INTERVAL_MS = 3_000;

  private volatile long startMs = Long.MIN_VALUE / 2;

  synchronized void onConnectionLost(long nowMs) {
    if (nowMs - startMs >= MIN_INTERVAL_MS) {
      startMs = nowMs;
    }
  }

  /** Returns how long new work has to wait; 0 outside a pause. */
  long remainingMs(long nowMs) {
    return Math.max(0, startMs + PAUSE_MS - nowMs);
  }
}
