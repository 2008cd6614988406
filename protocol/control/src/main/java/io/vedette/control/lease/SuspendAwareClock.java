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
  /** A wall clock that gets ahead by less has been corrected, or was read late. */
  static final int SLEPT_MS = 50;

  /** By so much the clocks may part before that is written down. */
  private static final int NOTED_MS = 5;

  /** Two looks at a clock within this time have nothing between them. */
  private static final int AT_ONCE_MS = 1;

  private final LongSupplier monotonicMs;
  private final LongSupplier wallMs;

  /** How far the wall clock was ahead. */
  private volatile long aheadMs;

  private volatile long sleptMs;

  /** Goes by these two clocks. */
  public SuspendAwareClock(LongSupplier monotonicMs, LongSupplier wallMs) {
    this.monotonicMs = monotonicMs;
    this.wallMs = wallMs;
    this.aheadMs = aheadNow();
  }

  /** Milliseconds since some instant; never goes back. */
  public long nowMs() {
    long now = monotonicMs.getAsLong();
    if (Math.abs(wallMs.getAsLong() - now - aheadMs) > NOTED_MS) {
      follow();
    }
    return now + sleptMs;
  }

  /** The same without a look at the wall clock: what was slept since the last one is missing. */
  public long lastKnownMs() {
    return monotonicMs.getAsLong() + sleptMs;
  }

  private synchronized void follow() {
    long ahead = aheadNow();
    if (ahead - aheadMs >= SLEPT_MS) {
      sleptMs += ahead - aheadMs;
    }
    aheadMs = ahead;
  }

  /** Reads both again if this thread had to wait in between. */
  private long aheadNow() {
    long before;
    long wall;
    do {
      before = monotonicMs.getAsLong();
      wall = wallMs.getAsLong();
    } while (monotonicMs.getAsLong() - before > AT_ONCE_MS);
    return wall - before;
  }
}
