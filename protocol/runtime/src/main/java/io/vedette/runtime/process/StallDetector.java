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
  static final int LOOK_MS = 1_000;

  /** From when on people hear of it. */
  static final int LATE_MS = 5_000;

  /** A thread that has done nothing for so long waits for something that does not come. */
  static final int HUNG_MS = 60_000;

  /** No command takes so long: this is work without an end. */
  static final int ENDLESS_MS = 600_000;

  /** How the thread gets on. */
  enum State {
    WELL,
    AT_WORK,
    STILL
  }

  private long lookedMs;
  private long lateMs;
  private long stillMs;

  StallDetector(long nowMs) {
    lookedMs = nowMs;
  }

  /**
   * Another look.
   *
   * @param hasTurned whether the thread has taken the last task
   * @param isActive whether it has computed since the last look, or rests until a time of its own
   *     choice
   */
  State check(long nowMs, boolean hasTurned, boolean isActive) {
    long passedMs = Math.min(nowMs - lookedMs, 2L * LOOK_MS);
    lookedMs = nowMs;
    lateMs = hasTurned ? 0 : lateMs + passedMs;
    stillMs = hasTurned || isActive ? 0 : stillMs + passedMs;
    if (lateMs < LATE_MS) {
      return State.WELL;
    }
    return stillMs < LATE_MS ? State.AT_WORK : State.STILL;
  }

  /** For how long it has taken no task. */
  long lateMs() {
    return lateMs;
  }

  /** Whether it will never go on. */
  boolean isHopeless() {
    return stillMs >= HUNG_MS || lateMs >= ENDLESS_MS;
  }
}
