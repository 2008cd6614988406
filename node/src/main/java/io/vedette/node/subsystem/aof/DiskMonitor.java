package io.vedette.node.subsystem.aof;

import io.vedette.control.message.DiskHealth;

/**
 * Judges a disk by how long its tasks take. Time is counted in ticks, so that the write path reads
 * no clock and a pause of the process is not blamed on the disk. Confined to the shard's thread.
 */
final class DiskMonitor {
  /** A task that takes this long marks the disk as slow. */
  private static final long SLOW_MS = 500;

  /**
   * How long a disk stays marked as slow, so that the master role does not move back and forth
   * between copies with slow disks.
   */
  private static final long SLOW_MEMORY_MS = 30_000;

  /** A task that takes this long marks the disk as stalled. Writers are held from then on. */
  private static final long STALLED_MS = 2_000;

  /** A task that takes this long counts like an error. A blocked thread gets the same time. */
  private static final long FAILED_MS = 10_000;

  /**
   * A task that takes this long marks the disk as hung. By then, the sentinels have moved the
   * master role if any replica has a working disk.
   */
  private static final long HUNG_MS = 4_000;

  private static final long MAX_TICK_MS = 200;

  private long tickedMs;
  private long seenTask;
  private long stalledMs;
  private long slowForMs;
  private boolean hasError;

  /**
   * @param runningTask the number of the task in flight, counted from 1; 0 if the disk is idle
   * @param isFailing whether the last task has failed
   */
  void tick(long runningTask, boolean isFailing, long nowMs) {
    long passedMs = Math.clamp(nowMs - tickedMs, 0, MAX_TICK_MS);
    tickedMs = nowMs;
    stalledMs = runningTask != 0 && runningTask == seenTask ? stalledMs + passedMs : 0;
    seenTask = runningTask;
    hasError = isFailing;
    slowForMs =
        isFailing || stalledMs >= SLOW_MS ? SLOW_MEMORY_MS : Math.max(0, slowForMs - passedMs);
  }

  DiskHealth health() {
    if (hasError || stalledMs >= FAILED_MS) {
      return DiskHealth.FAILED;
    }
    if (stalledMs >= STALLED_MS) {
      return DiskHealth.STALLED;
    }
    return slowForMs > 0 ? DiskHealth.SLOW : DiskHealth.OK;
  }

  /**
   * Returns whether the task in flight has taken so long that clients should stop waiting. This
   * ends with that task, not with the next tick.
   */
  boolean isHung(long runningTask) {
    return stalledMs >= HUNG_MS && runningTask == seenTask;
  }
}
