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

  /** Called on the thread that runs the task. */
  static void delay() {
    long endNs = System.nanoTime() + delayNs;
    // An event loop may have a permit left from its last wait for the disk thread.
    for (long nowNs = System.nanoTime();
        untilNs - nowNs > 0 && endNs - nowNs > 0;
        nowNs = System.nanoTime()) {
      LockSupport.parkNanos(Math.min(endNs - nowNs, untilNs - nowNs));
    }
  }
}
