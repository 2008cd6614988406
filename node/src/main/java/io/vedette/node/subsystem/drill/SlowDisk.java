package io.vedette.node.subsystem.drill;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Adds latency to every disk task of this process for a limited time. */
final class SlowDisk {
  private static volatile long untilNs = System.nanoTime();
  private static volatile long delayNs;

  private SlowDisk() {}

  static void begin(long ms, long delayMs) {
    delayNs = TimeUnit.MILLISECONDS.toNanos(delayMs);
    untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** Called on the disk's own thread. */
  static void delay() {
    long nowNs = System.nanoTime();
    if (untilNs - nowNs > 0) {
      LockSupport.parkNanos(Math.min(delayNs, untilNs - nowNs));
    }
  }
}
