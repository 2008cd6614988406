package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.SnapshotMemory.Room;
import io.vedette.node.log.BacklogBudget;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.machine.ProcessMemory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides a process's memory equally among its shard copies. A master must not use memory that
 * other copies leave free, because its replicas run on nodes where that memory may be taken.
 * Thread-safe.
 */
public final class MemoryShare {
  /** The memory that an evicting copy leaves free for writes that its replicas have not read. */
  static final long REPLICA_LAG_BYTES = 16L << 20;

  private final long capacityBytes;
  private final long heapLiveBytes;
  private final ProcessMemory process;
  private final AtomicInteger copies = new AtomicInteger();
  private final AtomicLong liveBytes = new AtomicLong();
  private final AtomicLong logBytes = new AtomicLong();
  private final AtomicLong clientStateBytes = new AtomicLong();
  private final AtomicLong internalBytes = new AtomicLong();
  private final AtomicLong outgoingSnapshotBytes = new AtomicLong();
  private final AtomicLong reservedBytes = new AtomicLong();
  private final BacklogBudget backlogs =
      new BacklogBudget(
          ReplicationLog.DEFAULT_BACKLOG_BYTES,
          liveBytes::get,
          new AtomicLong()::addAndGet,
          () -> logBytes.get() > maxLiveBytes() / 4);
  private long snapshotBytes;

  MemoryShare(HeapCapacity heap, ProcessMemory process) {
    this.capacityBytes = heap.dataBytes();
    this.heapLiveBytes = heap.liveBytes();
    this.process = process;
  }

  public BacklogBudget backlogs() {
    return backlogs;
  }

  ProcessMemory process() {
    return process;
  }

  /** Records a change in the memory of a copy. */
  void changed(CopyMemory before, CopyMemory after) {
    process.dataChanges().accept(after.dataBytes() - before.dataBytes());
    process.estimate().onCounted(after.totalBytes() - before.totalBytes());
    liveBytes.addAndGet(
        after.dataBytes() + after.logBytes() - before.dataBytes() - before.logBytes());
    logBytes.addAndGet(after.logBytes() - before.logBytes());
    clientStateBytes.addAndGet(after.clientStateBytes() - before.clientStateBytes());
    internalBytes.addAndGet(after.internalBytes() - before.internalBytes());
    outgoingSnapshotBytes.addAndGet(after.snapshotBytes() - before.snapshotBytes());
  }

  /**
   * Returns how much data and log the process can hold. Every limit derives from this one, so
   * memory that the copies fail to count costs capacity instead of filling the heap.
   */
  long maxLiveBytes() {
    return Math.max(0, heapLiveBytes - internalBytes.get() - process.estimate().excessBytes());
  }

  /** Returns whether the process has no memory for further writes, regardless of the shares. */
  boolean isExhausted() {
    return liveBytes.get() > maxLiveBytes() || process.limit().isNear();
  }

  /**
   * Like {@link #isExhausted}, but does not reduce the capacity by internal overhead and uncounted
   * memory.
   */
  boolean isExhaustedByCount() {
    return liveBytes.get() > heapLiveBytes || process.limit().isNear();
  }

  /**
   * Measures the memory again while the process refuses writes, so that they resume once memory is
   * free.
   */
  void tick() {
    process.limit().tick();
    if (process.estimate().excessBytes() > 0 && isExhausted()) {
      process.estimate().requestMeasurement();
    }
  }

  /**
   * Changes a copy's reservation for a snapshot. The lock ensures that a copy never mistakes
   * another copy's reservation for data.
   *
   * @param ownBytes the copy's data and log
   */
  synchronized Room reserve(long previousBytes, long bytes, long ownBytes) {
    changed(CopyMemory.of(previousBytes, 0), CopyMemory.of(bytes, 0));
    snapshotBytes += bytes - previousBytes;
    long maxLiveBytes = maxLiveBytes();
    long freeBytes = maxLiveBytes - liveBytes.get() + bytes;
    return new Room(
        freeBytes, ownBytes, maxLiveBytes / 9, snapshotBytes - bytes, process.limit().isNear());
  }

  /** Returns the memory that data, logs and snapshots leave free. */
  long freeBytes() {
    return maxLiveBytes() - liveBytes.get() - outgoingSnapshotBytes.get();
  }

  /** Reserves free memory for short-lived buffers. It does not count as data. */
  boolean tryReserve(long bytes) {
    if (reservedBytes.addAndGet(bytes) <= freeBytes() && !process.limit().isNear()) {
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
    long share = maxLiveBytes() / copyCount();
    long lagBytes = backlogBytes == 0 ? 0 : REPLICA_LAG_BYTES / copyCount();
    return Math.max(share / 4, share - share / 32 - backlogBytes - lagBytes);
  }

  /** Returns whether the state of clients takes more than an eighth of the heap. */
  boolean hasLargeClientState() {
    return clientStateBytes.get() > heapLiveBytes / 8;
  }

  private int copyCount() {
    return Math.max(1, copies.get());
  }
}
