package io.vedette.node.subsystem.aof;

import io.vedette.control.message.DiskHealth;
import java.util.function.LongSupplier;

/**
 * Judges a disk by how long its operations take. Time is counted in ticks, so that the write path
 * reads no clock and a pause of the process is not blamed on the disk. Confined to the shard's
 * thread.
 */
final class DiskMonitor {

  /**
   * How long a disk stays marked as slow, so that the master role does not move back and forth
   * between copies with slow disks.
   */
  private static final long SLOW_MEMORY_MS = 30_000;

  /**
   * An operation that takes this long marks the disk as hung. By then, the sentinels have moved the
   * master role if any replica has a working disk.
   */
  private static final long HUNG_MS = 4_000;

  private static final long MAX_TICK_MS = 200;

  private long tickedMs;
  private long seenOperation;
  private long stalledMs;
  private long slowForMs;
  private long slowestMs;
  private boolean hasError;

  /**
   * @param runningOperation identifies the operation in flight; 0 if the disk is idle
   * @param isFailing whether the last operation has failed
   */
  void tick(long runningOperation, boolean isFailing, long nowMs) {
    long passedMs = Math.clamp(nowMs - tickedMs, 0, MAX_TICK_MS);
    tickedMs = nowMs;
    if (runningOperation != seenOperation && stalledMs < HUNG_MS) {
      slowestMs = Math.max(slowestMs, stalledMs);
    }
    stalledMs =
        runningOperation != 0 && runningOperation == seenOperation ? stalledMs + passedMs : 0;
    seenOperation = runningOperation;
    hasError = isFailing;
    slowForMs =
        isFailing || stalledMs >= DiskHealth.SLOW_MS
            ? SLOW_MEMORY_MS
            : Math.max(0, slowForMs - passedMs);
    slowestMs = slowForMs > 0 ? slowestMs : 0;
  }

  /** Records an operation that has blocked the shard's thread. */
  void onUntickedOperation(long durationMs) {
    if (durationMs >= DiskHealth.SLOW_MS) {
      slowestMs = durationMs < HUNG_MS ? Math.max(slowestMs, durationMs) : slowestMs;
      slowForMs = SLOW_MEMORY_MS;
    }
  }

  /** Returns the longest operation that has ended without hanging; 0 unless the disk is slow. */
  long slowestOperationMs() {
    return slowestMs;
  }

  DiskHealth health() {
    if (hasError || stalledMs >= DiskHealth.FAILED_MS) {
      return DiskHealth.FAILED;
    }
    if (stalledMs >= DiskHealth.STALLED_MS) {
      return DiskHealth.STALLED;
    }
    return slowForMs > 0 ? DiskHealth.SLOW : DiskHealth.OK;
  }

  /**
   * Returns whether the operation in flight has taken so long that clients should stop waiting.
   * This ends with that operation, not with the next tick.
   */
  boolean isHung(LongSupplier runningOperation) {
    return stalledMs >= HUNG_MS && runningOperation.getAsLong() == seenOperation;
  }
}
