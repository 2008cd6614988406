package io.vedette.node.subsystem.drill;

import io.vedette.transport.FaultPoints;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Simulates the clocks of a suspended machine. The monotonic clock, and optionally the wall clock,
 * do not count the time during which the process was stopped. Thread-safe.
 */
final class SuspendedClocks implements FaultPoints.Clocks {
  /** The process's. */
  static final SuspendedClocks OF_PROCESS =
      new SuspendedClocks(System::nanoTime, System::currentTimeMillis);

  /** A running process reads the clock more often than this. */
  static final long STILL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private final LongSupplier machineNs;
  private final LongSupplier machineWallMs;
  private volatile boolean isAsleep;
  private volatile long missedNs;
  private volatile long missedWallMs;
  private boolean stopsWallClock;
  private long seenNs;

  SuspendedClocks(LongSupplier machineNs, LongSupplier machineWallMs) {
    this.machineNs = machineNs;
    this.machineWallMs = machineWallMs;
  }

  /**
   * From now on time in which nobody looks at the clock counts as slept.
   *
   * @param wallClockToo whether nothing shows afterwards that the machine slept
   */
  synchronized void fallAsleep(boolean wallClockToo) {
    stopsWallClock = wallClockToo;
    seenNs = machineNs.getAsLong();
    isAsleep = true;
  }

  /** It does not sleep any more; what it has missed stays missed. */
  synchronized void wake() {
    look();
    isAsleep = false;
  }

  /** What the monotonic clock shows. */
  private synchronized long look() {
    long nowNs = machineNs.getAsLong();
    long passedNs = nowNs - seenNs;
    seenNs = nowNs;
    if (passedNs > STILL_NS) {
      missedNs += passedNs;
      if (stopsWallClock) {
        missedWallMs += TimeUnit.NANOSECONDS.toMillis(passedNs);
      }
    }
    return nowNs - missedNs;
  }

  @Override
  public long monotonicMs() {
    long nowNs = isAsleep ? look() : machineNs.getAsLong() - missedNs;
    return TimeUnit.NANOSECONDS.toMillis(nowNs);
  }

  @Override
  public long wallMs() {
    return isAsleep ? lookAtWall() : machineWallMs.getAsLong() - missedWallMs;
  }

  private synchronized long lookAtWall() {
    long missedMs;
    long nowMs;
    do {
      // The process may fall asleep between the two.
      look();
      missedMs = missedWallMs;
      nowMs = machineWallMs.getAsLong();
      look();
    } while (missedMs != missedWallMs);
    return nowMs - missedMs;
  }
}
