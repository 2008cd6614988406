package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.SnapshotMemory.Room;
import io.vedette.node.log.BacklogBudget;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.machine.ProcessMemoryLimit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Divides a process's memory equally among its shard copies. A master must not use memory that
 * other copies leave free, because its replicas run on nodes where that memory may be taken.
 * Thread-safe.
 */
public final class MemoryShare {
  /** The memory that an evicting copy leaves free for writes that its replicas have not read. */
  private static final long REPLICA_LAG_BYTES = 16L << 20;

  private final long capacityBytes;
  private final long maxLiveBytes;
  private final ProcessMemoryLimit processLimit;
  private final LongConsumer dataChanges;
  private final AtomicInteger copies = new AtomicInteger();
  private final AtomicLong liveBytes = new AtomicLong();
  private final AtomicLong reservedBytes = new AtomicLong();
  private final BacklogBudget backlogs =
      new BacklogBudget(
          ReplicationLog.DEFAULT_BACKLOG_BYTES, liveBytes::get, new AtomicLong()::addAndGet);
  private long snapshotBytes;

  /**
   * Creates the shares of one process.
   *
   * @param dataChanges receives each change in the bytes of data that a copy holds
   */
  MemoryShare(HeapCapacity heap, ProcessMemoryLimit processLimit, LongConsumer dataChanges) {
    this.capacityBytes = heap.dataBytes();
    this.maxLiveBytes = heap.liveBytes();
    this.processLimit = processLimit;
    this.dataChanges = dataChanges;
  }

  public BacklogBudget backlogs() {
    return backlogs;
  }

  ProcessMemoryLimit processLimit() {
    return processLimit;
  }

  /** Records by how much a copy's data and replication log have grown or shrunk. */
  void changed(long dataBytes, long logBytes) {
    dataChanges.accept(dataBytes);
    liveBytes.addAndGet(dataBytes + logBytes);
  }

  /** Returns whether the process has no memory for further writes, regardless of the shares. */
  boolean isExhausted() {
    return liveBytes.get() > maxLiveBytes || processLimit.isNear();
  }

  /**
   * Changes a copy's reservation for a snapshot. The lock ensures that a copy never mistakes
   * another copy's reservation for data.
   *
   * @param ownBytes the copy's data and log
   */
  synchronized Room reserve(long previousBytes, long bytes, long ownBytes) {
    changed(bytes - previousBytes, 0);
    snapshotBytes += bytes - previousBytes;
    long freeBytes = maxLiveBytes - liveBytes.get() + bytes;
    return new Room(
        freeBytes, ownBytes, maxLiveBytes / 9, snapshotBytes - bytes, processLimit.isNear());
  }

  /** Returns the memory that data and logs leave free. */
  long freeBytes() {
    return maxLiveBytes - liveBytes.get();
  }

  /** Reserves free memory for short-lived buffers. It does not count as data. */
  boolean tryReserve(long bytes) {
    if (reservedBytes.addAndGet(bytes) <= freeBytes() && !processLimit.isNear()) {
      return true;
    }
    release(bytes);
    return false;
  }

  void release(long bytes) {
    reservedBytes.addAndGet(-bytes);
  }

  public void joined() {
    copies.incrementAndGet();
  }

  public void left() {
    copies.decrementAndGet();
  }

  /**
   * Returns one copy's share of {@code maxmemory}. With 0 (no limit), one copy may use all
   * available memory.
   */
  long of(long limitBytes) {
    return limitBytes == 0 ? capacityBytes : Math.min(limitBytes, capacityBytes) / copyCount();
  }

  /**
   * Returns how much data a copy that evicts may hold beside its backlog. Eviction must start
   * before the process {@linkplain #isExhausted is exhausted}, or a cache would refuse writes.
   */
  long evictionThresholdBytes(long backlogBytes) {
    long share = maxLiveBytes / copyCount();
    long lagBytes = backlogBytes == 0 ? 0 : REPLICA_LAG_BYTES / copyCount();
    return Math.max(share / 4, share - share / 32 - backlogBytes - lagBytes);
  }

  private int copyCount() {
    return Math.max(1, copies.get());
  }
}
