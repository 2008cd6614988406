package io.vedette.node.subsystem.script;

import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.function.LongSupplier;

/**
 * Decides whether the running script has used up the memory that it may take. It measures the heap,
 * because no count covers the script's unreplicated writes, its rollback copies and the replies
 * that it keeps. Confined to the shard's thread.
 */
final class ScriptMemoryGuard {
  /** The heap of the process. */
  interface Heap {
    Heap OF_THIS_PROCESS =
        new Heap() {
          @Override
          public long usedBytes() {
            Runtime runtime = Runtime.getRuntime();
            return runtime.totalMemory() - runtime.freeMemory();
          }

          @Override
          public long maxBytes() {
            return Runtime.getRuntime().maxMemory();
          }

          @Override
          public void collectGarbage() {
            System.gc();
          }
        };

    /** Includes garbage. */
    long usedBytes();

    long maxBytes();

    void collectGarbage();
  }

  private static final long CHECK_EVERY_BYTES = 1 << 20;

  /** The room below the memory limit for saving and replicating the script's writes. */
  private static final long LIMIT_MARGIN_BYTES = 16L << 20;

  /** A suspended script waits this long before it looks for freed memory among the garbage. */
  private static final long COLLECT_AFTER_MS = 1_000;

  private static final long UNKNOWN = -1;

  private final MemoryLedger ledger;
  private final Heap heap;
  private final LongSupplier dataBytes;

  private long uncheckedBytes;

  /** The script's commands, and the data that it has added before others last ran. */
  private long loggedBytes;

  private long dataAtStartBytes;
  private long dataAtCheckBytes;

  /** The smallest heap that a check of this script has seen. */
  private long minUsedBytes;

  private boolean hasCollectedWhileWaiting;

  /** The heap after the first and the last collection that this script has caused. */
  private long firstLiveBytes;

  private long lastLiveBytes;

  /**
   * @param dataBytes the size of the shard copy's data, including values outside the heap
   */
  ScriptMemoryGuard(MemoryLedger ledger, Heap heap, LongSupplier dataBytes) {
    this.ledger = ledger;
    this.heap = heap;
    this.dataBytes = dataBytes;
  }

  void reset() {
    uncheckedBytes = 0;
    loggedBytes = 0;
    dataAtStartBytes = UNKNOWN;
    minUsedBytes = Long.MAX_VALUE;
    firstLiveBytes = UNKNOWN;
  }

  /** Returns the action that restores the state of the running script after others have run. */
  Runnable suspend() {
    long savedUncheckedBytes = uncheckedBytes;
    long savedWrittenBytes = writtenBytes();
    long savedMinUsedBytes = minUsedBytes;
    long savedFirstLiveBytes = firstLiveBytes;
    long savedLastLiveBytes = lastLiveBytes;
    return () -> {
      // The data that others have written meanwhile does not count against this script.
      dataAtStartBytes = UNKNOWN;
      uncheckedBytes = savedUncheckedBytes;
      loggedBytes = savedWrittenBytes;
      minUsedBytes = savedMinUsedBytes;
      firstLiveBytes = savedFirstLiveBytes;
      lastLiveBytes = savedLastLiveBytes;
    };
  }

  /** Counts a reply that the script may keep, and returns whether {@link #checkExceeded} is due. */
  boolean addReply(int bytes) {
    uncheckedBytes += bytes;
    return uncheckedBytes >= CHECK_EVERY_BYTES;
  }

  /**
   * Like {@link #addReply}, for a write that is about to run.
   *
   * @param isLogged whether the command stays in memory until the script ends
   */
  boolean addWrite(int bytes, boolean isLogged) {
    uncheckedBytes += bytes;
    // The buffer of the unreplicated commands grows by doubling.
    loggedBytes += isLogged ? 2L * bytes : 0;
    long currentBytes = dataBytes.getAsLong();
    if (dataAtStartBytes == UNKNOWN) {
      dataAtStartBytes = currentBytes;
      dataAtCheckBytes = currentBytes;
    }
    return uncheckedBytes + Math.max(0, currentBytes - dataAtCheckBytes) >= CHECK_EVERY_BYTES;
  }

  /**
   * Returns whether the script must not allocate so many bytes more. Only a script under which the
   * memory has grown is blamed, so that a full process still runs other scripts.
   */
  boolean checkExceeded(long bytes) {
    uncheckedBytes = 0;
    hasCollectedWhileWaiting = false;
    dataAtCheckBytes = dataBytes.getAsLong();
    if (checkDataExceeded(bytes)) {
      return true;
    }
    long usedBytes = heap.usedBytes();
    minUsedBytes = Math.min(minUsedBytes, usedBytes);
    long neededBytes = usedBytes + bytes;
    // A collection blocks the shard, so a full heap alone is no reason for one.
    if (neededBytes <= limitBytes()
        || neededBytes - minUsedBytes < stepBytes()
        || firstLiveBytes != UNKNOWN && neededBytes < lastLiveBytes + stepBytes()) {
      return false;
    }
    heap.collectGarbage();
    lastLiveBytes = heap.usedBytes();
    firstLiveBytes = firstLiveBytes == UNKNOWN ? lastLiveBytes : firstLiveBytes;
    neededBytes = lastLiveBytes + bytes;
    return neededBytes > limitBytes() && neededBytes - firstLiveBytes >= stepBytes();
  }

  /** Returns whether a script that {@link #checkExceeded} has stopped may continue. */
  boolean checkFreed(long bytes, long waitedMs) {
    if (waitedMs >= COLLECT_AFTER_MS && !hasCollectedWhileWaiting) {
      hasCollectedWhileWaiting = true;
      heap.collectGarbage();
    }
    return hasHeapFor(bytes) && !checkDataExceeded(bytes);
  }

  boolean hasHeapFor(long bytes) {
    return heap.usedBytes() + bytes <= limitBytes();
  }

  long writtenBytes() {
    return Math.max(0, grownBytes()) + loggedBytes;
  }

  private long grownBytes() {
    return dataAtStartBytes == UNKNOWN ? 0 : dataBytes.getAsLong() - dataAtStartBytes;
  }

  /** Large values lie outside the heap, where only the process's memory limit would stop them. */
  private boolean checkDataExceeded(long bytes) {
    long grownBytes = grownBytes();
    return grownBytes / 2 > limitBytes()
        || grownBytes >= stepBytes() && !ledger.checkLimit(bytes + LIMIT_MARGIN_BYTES);
  }

  /**
   * Returns a little more than the heap's budget, because a script that has written cannot fail.
   * The garbage collector and the other copies need the last part of the maximum heap size.
   */
  private long limitBytes() {
    HeapCapacity budget = ledger.budgets().heap();
    return Math.min(
        (budget.heapBytes() + budget.reserveBytes()) / 8 * 9, heap.maxBytes() / 16 * 15);
  }

  private long stepBytes() {
    return limitBytes() / 64;
  }
}
