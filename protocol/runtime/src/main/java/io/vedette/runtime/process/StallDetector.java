package io.vedette.runtime.process;

/**
 * Classifies a client-serving thread as responsive, busy or hung. It is sampled every second with
 * two facts: whether the thread has picked up a new task, and whether it is doing work. Does no
 * I/O; times are milliseconds on one monotonic clock.
 *
 * <p>A slow command is not a fault, and neither is a paused, suspended or overloaded machine. Time
 * during which the sampling thread itself could not run is not counted.
 */
final class StallDetector {
  static final int CHECK_INTERVAL_MS = 1_000;

  /** A stall is reported after this time. */
  static final int LATE_MS = 5_000;

  /** A thread that has been blocked for this long is considered hung. */
  static final int HUNG_MS = 60_000;

  /** A task that runs for this long is considered an infinite loop. */
  static final int ENDLESS_MS = 600_000;

  /** Whether the thread is responsive, busy or blocked. */
  enum Verdict {
    WELL,
    AT_WORK,
    STILL
  }

  private long lastCheckMs;
  private long lateMs;
  private long inactiveMs;

  StallDetector(long nowMs) {
    lastCheckMs = nowMs;
  }

  /**
   * Records a sample and returns the thread's state.
   *
   * @param hasRunProbe whether the thread has run the last probe task
   * @param isActive whether it has used CPU time since the last sample, or is in a timed wait
   */
  Verdict check(long nowMs, boolean hasRunProbe, boolean isActive) {
    long passedMs = Math.min(nowMs - lastCheckMs, 2L * CHECK_INTERVAL_MS);
    lastCheckMs = nowMs;
    lateMs = hasRunProbe ? 0 : lateMs + passedMs;
    inactiveMs = hasRunProbe || isActive ? 0 : inactiveMs + passedMs;
    if (lateMs < LATE_MS) {
      return Verdict.WELL;
    }
    return inactiveMs < LATE_MS ? Verdict.AT_WORK : Verdict.STILL;
  }

  /** Returns how long the thread has been unresponsive. */
  long lateMs() {
    return lateMs;
  }

  /** Whether the thread is considered permanently blocked or in an infinite loop. */
  boolean isHung() {
    return inactiveMs >= HUNG_MS || lateMs >= ENDLESS_MS;
  }
}
