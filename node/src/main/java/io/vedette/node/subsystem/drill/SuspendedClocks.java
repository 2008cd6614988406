package io.vedette.node.subsystem.drill;

import io.vedette.transport.FaultPoints;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Simulates the clocks of a suspended machine. The monotonic clock, and optionally the wall clock,
 * do not count the time during which the process was stopped. Thread-safe.
 */
final class SuspendedClocks implements FaultPoints.Clocks {
  static final SuspendedClocks OF_PROCESS =
      new SuspendedClocks(System::nanoTime, System::currentTimeMillis);

  /**
   * A gap between clock reads longer than this counts as suspended time. A running process reads
   * the clock more often.
   */
  static final long SUSPEND_THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private final LongSupplier machineNs;
  private final LongSupplier machineWallMs;
  private volatile boolean isSuspended;
  private volatile long missedNs;
  private volatile long missedWallMs;
  private boolean stopsWallClock;
  private long seenNs;

  SuspendedClocks(LongSupplier machineNs, LongSupplier machineWallMs) {
    this.machineNs = machineNs;
    this.machineWallMs = machineWallMs;
  }

  /**
   * Starts to count long gaps between clock reads as suspended time.
   *
   * @param includesWallClock whether the wall clock stops as well
   */
  synchronized void beginSuspend(boolean includesWallClock) {
    stopsWallClock = includesWallClock;
    seenNs = machineNs.getAsLong();
    isSuspended = true;
  }

  /** Ends the suspension. The clocks stay behind by the suspended time. */
  synchronized void wake() {
    look();
    isSuspended = false;
  }

  /** Reads the simulated monotonic clock. */
  private synchronized long look() {
    long nowNs = machineNs.getAsLong();
    long passedNs = nowNs - seenNs;
    seenNs = nowNs;
    if (passedNs > SUSPEND_THRESHOLD_NS) {
      missedNs += passedNs;
      if (stopsWallClock) {
        missedWallMs += TimeUnit.NANOSECONDS.toMillis(passedNs);
      }
    }
    return nowNs - missedNs;
  }

  @Override
  public long monotonicMs() {
    long nowNs = isSuspended ? look() : machineNs.getAsLong() - missedNs;
    return TimeUnit.NANOSECONDS.toMillis(nowNs);
  }

  @Override
  public long wallMs() {
    return isSuspended ? readWallClock() : machineWallMs.getAsLong() - missedWallMs;
  }

  private synchronized long readWallClock() {
    long missedMs;
    long nowMs;
    do {
      // Retry if the process was suspended between the two clock reads.
      look();
      missedMs = missedWallMs;
      nowMs = machineWallMs.getAsLong();
      look();
    } while (missedMs != missedWallMs);
    return nowMs - missedMs;
  }
}
