package io.vedette.node.subsystem.memory;

import io.vedette.node.log.ReplicationLog;
import io.vedette.runtime.memory.HeapCapacity;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides how much of its maximum heap size a process may use. That <em>budget</em> follows {@code
 * maxmemory}, and grows for data that a copy cannot refuse. Guarded by the lock of the {@link
 * MemoryShare}.
 */
final class HeapBudget {
  /** The budget changes in steps of this size, so that most writes leave it alone. */
  private static final long STEP_BYTES = 1 << 20;

  /** The data of one shard copy. */
  static final class CopyData {
    private long bytes;

    /** The part that the copy could not refuse. A master's writes never raise it. */
    private long heldBytes;

    /** The snapshot that is about to replace the data. */
    private long incomingBytes;
  }

  private final Set<CopyData> copies = new HashSet<>();
  private final long minHeapBytes;
  private final HeapCapacity maxHeap;
  private final HeapCapacity atStart;

  /** The budget without {@code maxmemory}. Removing a limit must never lower the capacity. */
  private HeapCapacity unlimited;

  private long maxMemoryBytes;
  private long totalBytes;

  private HeapBudget(
      long minHeapBytes, HeapCapacity unlimited, HeapCapacity maxHeap, long maxMemoryBytes) {
    this.minHeapBytes = minHeapBytes;
    this.unlimited = unlimited;
    this.maxHeap = maxHeap;
    setMaxMemory(maxMemoryBytes);
    this.atStart = configured();
  }

  /** Returns a budget that is always the whole heap. */
  static HeapBudget fixed(HeapCapacity heap) {
    return new HeapBudget(heap.heapBytes(), heap, heap, 0);
  }

  /**
   * Returns a budget that follows {@code maxmemory}, which is 0 for no limit.
   *
   * @param unlimited the budget without {@code maxmemory}
   */
  static HeapBudget following(long maxMemoryBytes, HeapCapacity unlimited, HeapCapacity maxHeap) {
    return new HeapBudget(0, unlimited, maxHeap, maxMemoryBytes);
  }

  void setMaxMemory(long bytes) {
    if (bytes != maxMemoryBytes) {
      maxMemoryBytes = bytes;
      unlimited = unlimited.max(new HeapCapacity(configured().heapBytes()));
      holdAll();
    }
  }

  private boolean hasMaxMemory() {
    return maxMemoryBytes > 0;
  }

  /** Keeps room for the present data of all copies, because their shares have changed. */
  void holdAll() {
    copies.forEach(copy -> copy.heldBytes = copy.bytes);
  }

  /** Records the size of a copy's data, and whether the copy had to accept its growth. */
  void setData(CopyData copy, long bytes, boolean mustHold) {
    copy.heldBytes = mustHold ? bytes : Math.min(copy.heldBytes, bytes);
    record(copy, bytes, copy.incomingBytes);
  }

  /** Records the size of the snapshot that will replace a copy's data; 0 for none. */
  void setIncoming(CopyData copy, long bytes) {
    record(copy, copy.bytes, bytes);
  }

  private void record(CopyData copy, long bytes, long incomingBytes) {
    totalBytes += Math.max(bytes, incomingBytes) - Math.max(copy.bytes, copy.incomingBytes);
    copy.bytes = bytes;
    copy.incomingBytes = incomingBytes;
    if (bytes + incomingBytes > 0) {
      copies.add(copy);
    } else {
      copies.remove(copy);
    }
  }

  /** Returns the budget of the start options, which is the least that commands may use. */
  HeapCapacity atStart() {
    return atStart;
  }

  /** Returns the budget for {@code maxmemory} alone. */
  HeapCapacity configured() {
    return hasMaxMemory()
        ? withinMaxHeap(HeapCapacity.forData(limitBytes()).heapBytes())
        : unlimited;
  }

  private long limitBytes() {
    return hasMaxMemory() ? Math.min(maxMemoryBytes, maxHeap.heapBytes()) : unlimited.dataBytes();
  }

  /**
   * Returns the current budget.
   *
   * @param loadingBytes the data that is being loaded from disk, which no copy counts yet
   * @param overheadBytes the logs, snapshots and other memory that is not data
   */
  HeapCapacity current(int copyCount, long loadingBytes, long overheadBytes) {
    long configuredBytes = configured().heapBytes();
    // Overhead that fitted at the start must not take the place of data under a lower maxmemory.
    long moreBytes =
        Math.clamp(
            overheadBytes - ReplicationLog.DEFAULT_BACKLOG_BYTES,
            0,
            Math.max(0, atStart.heapBytes() - configuredBytes));
    moreBytes += excessBytes(copyCount, loadingBytes) / 8 * 9;
    return moreBytes < STEP_BYTES
        ? configured()
        : withinMaxHeap(configuredBytes + moreBytes / STEP_BYTES * STEP_BYTES);
  }

  /** Returns the held data beyond the copies' shares, unless other copies leave room for it. */
  private long excessBytes(int copyCount, long loadingBytes) {
    long overBytes = MaxMemoryEnforcer.withOverhead(totalBytes + loadingBytes) - limitBytes();
    if (overBytes <= 0) {
      return 0;
    }
    long bytes = MaxMemoryEnforcer.withOverhead(loadingBytes);
    for (CopyData copy : copies) {
      long neededBytes = Math.max(copy.heldBytes, copy.incomingBytes);
      bytes += Math.max(0, MaxMemoryEnforcer.withOverhead(neededBytes) - limitBytes() / copyCount);
    }
    return Math.min(bytes, overBytes);
  }

  private HeapCapacity withinMaxHeap(long wantedBytes) {
    if (Math.max(wantedBytes, minHeapBytes) >= maxHeap.heapBytes()) {
      return maxHeap;
    }
    return new HeapCapacity(
        wantedBytes, Math.min(HeapCapacity.RESERVE_BYTES, maxHeap.heapBytes() - wantedBytes));
  }
}
