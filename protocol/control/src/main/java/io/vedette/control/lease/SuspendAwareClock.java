package io.vedette.control.lease;

import java.util.function.LongSupplier;

/**
 * A monotonic clock that includes the time during which the machine was suspended. The system's
 * monotonic clock stops during suspend, which would let a lease outlive the sentinels' promises.
 * The wall clock keeps running, so this class detects a suspend as a jump in the difference between
 * the two clocks.
 *
 * <p>Setting the wall clock forward has the same effect: leases expire early, and the next health
 * checks renew them. Pausing a virtual machine cannot be detected if it stops both clocks.
 * Thread-safe.
 */
public final class SuspendAwareClock {
  /** A smaller forward jump counts as a clock correction or a delayed read, not a suspend. */
  static final int MIN_SUSPEND_MS = 50;

  /** The drift between the clocks above which the recorded offset is updated. */
  private static final int DRIFT_TOLERANCE_MS = 5;

  /** Two clock reads within this time count as simultaneous. */
  private static final int MAX_READ_GAP_MS = 1;

  private final LongSupplier monotonicMs;
  private final LongSupplier wallMs;

  /** The last recorded offset of the wall clock from the monotonic clock. */
  private volatile long aheadMs;

  private volatile long sleptMs;

  public SuspendAwareClock(LongSupplier monotonicMs, LongSupplier wallMs) {
    this.monotonicMs = monotonicMs;
    this.wallMs = wallMs;
    this.aheadMs = measureClockOffset();
  }

  /** Returns monotonic milliseconds since an arbitrary origin. */
  public long nowMs() {
    long currentMs = monotonicMs.getAsLong();
    if (Math.abs(wallMs.getAsLong() - currentMs - aheadMs) > DRIFT_TOLERANCE_MS) {
      follow();
    }
    return currentMs + sleptMs;
  }

  /**
   * Like {@link #nowMs}, but does not read the wall clock, so it misses a suspend since the last
   * call of that method.
   */
  public long lastKnownMs() {
    return monotonicMs.getAsLong() + sleptMs;
  }

  private synchronized void follow() {
    long ahead = measureClockOffset();
    if (ahead - aheadMs >= MIN_SUSPEND_MS) {
      sleptMs += ahead - aheadMs;
    }
    aheadMs = ahead;
  }

  /** Measures the offset between the clocks, and retries if the thread was paused meanwhile. */
  private long measureClockOffset() {
    long before;
    long wall;
    do {
      before = monotonicMs.getAsLong();
      wall = wallMs.getAsLong();
    } while (monotonicMs.getAsLong() - before > MAX_READ_GAP_MS);
    return wall - before;
  }
}
