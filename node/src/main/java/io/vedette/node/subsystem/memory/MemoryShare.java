package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.SnapshotMemory.Room;
import io.vedette.node.log.BacklogBudget;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.machine.ProcessMemory;
import io.vedette.node.subsystem.memory.HeapBudget.CopyData;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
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

  private final HeapBudget heapBudget;
  private final ProcessMemory process;
  private final AtomicInteger copies = new AtomicInteger();
  private final MemoryLedger ledger;
  private final BacklogBudget backlogs;

  /** The heap that the process may use now. */
  private volatile HeapCapacity budget;

  /** The most data that a copy accepts from clients. Data that it must hold does not raise it. */
  private volatile long capacityBytes;

  MemoryShare(HeapCapacity heap, ProcessMemory process) {
    this(new MemoryLedger(MemoryBudgets.of(heap, 0)), process);
  }

  MemoryShare(MemoryLedger ledger, ProcessMemory process) {
    this(ledger, process, HeapBudget.fixed(ledger.budgets().heap()));
  }

  MemoryShare(MemoryLedger ledger, ProcessMemory process, HeapBudget heapBudget) {
    this.ledger = ledger;
    this.heapBudget = heapBudget;
    this.process = process;
    this.backlogs =
        new BacklogBudget(
            ReplicationLog.DEFAULT_BACKLOG_BYTES,
            this::liveBytes,
            new AtomicLong()::addAndGet,
            this::areLogsTooLarge);
    applyBudget();
  }

  /** Follows a change of {@code maxmemory}; 0 stands for no limit. */
  synchronized void setMaxMemory(long bytes) {
    heapBudget.setMaxMemory(bytes);
    applyBudget();
  }

  /** Records the size of a copy's data, and whether the copy had to accept its growth. */
  synchronized void setData(CopyData copy, long bytes, boolean mustHold) {
    heapBudget.setData(copy, bytes, mustHold);
    updateBudget();
  }

  /** Makes room for a snapshot that will replace a copy's data; 0 stands for none. */
  synchronized void setIncoming(CopyData copy, long bytes) {
    heapBudget.setIncoming(copy, bytes);
    updateBudget();
  }

  private void updateBudget() {
    if (!currentBudget().equals(budget)) {
      applyBudget();
    }
  }

  private HeapCapacity currentBudget() {
    long transientBytes =
        ledger.bytes(MemoryKind.RESYNC)
            + ledger.bytes(MemoryKind.SNAPSHOT)
            + ledger.bytes(MemoryKind.LAG);
    long overheadBytes =
        MaxMemoryEnforcer.withOverhead(transientBytes)
            + ledger.bytes(MemoryKind.BACKLOG)
            + ledger.bytes(MemoryKind.INTERNAL)
            + process.excessBytes();
    return heapBudget.current(copyCount(), process.loadingBytes(), overheadBytes);
  }

  private void applyBudget() {
    budget = currentBudget();
    capacityBytes = heapBudget.configured().dataBytes();
    HeapCapacity forCommands = heapBudget.atStart().max(budget);
    if (!forCommands.equals(ledger.budgets().heap())) {
      ledger.setBudgets(MemoryBudgets.of(forCommands, MemoryBudgets.LIMIT_BYTES));
    }
    process.setBudget(budget);
  }

  HeapCapacity budget() {
    return budget;
  }

  public MemoryLedger ledger() {
    return ledger;
  }

  public BacklogBudget backlogs() {
    return backlogs;
  }

  ProcessMemory process() {
    return process;
  }

  /** Records a positive or negative change in the memory of a copy. */
  void add(MemoryKind kind, long bytes) {
    ledger.add(kind, bytes);
    process.onCounted(bytes);
  }

  /** Whether optional backlog takes memory that data needs, or would soon cause eviction. */
  private boolean areLogsTooLarge() {
    return logBytes() > maxLiveBytes() / 4
        || freeBytes() - spareBytes() < 2 * REPLICA_LAG_BYTES + maxLiveBytes() / 32;
  }

  private long logBytes() {
    return ledger.bytes(MemoryKind.BACKLOG) + ledger.bytes(MemoryKind.LAG);
  }

  private long liveBytes() {
    return ledger.bytes(MemoryKind.DATA)
        + ledger.bytes(MemoryKind.CLIENT_STATE)
        + logBytes()
        + ledger.bytes(MemoryKind.RESYNC);
  }

  /**
   * Returns how much data and log the process can hold. Every limit derives from this one, so
   * memory that the copies fail to count costs capacity instead of filling the heap.
   */
  long maxLiveBytes() {
    return Math.max(
        0,
        budget.liveBytes()
            - ledger.bytes(MemoryKind.INTERNAL)
            - beyondReserve(process.excessBytes()));
  }

  /**
   * Returns the part of some uncounted memory, such as that of large commands, for which the heap
   * has no reserve.
   */
  long beyondReserve(long bytes) {
    return Math.max(0, bytes - budget.reserveBytes());
  }

  /** Returns whether the process has no memory for further writes, regardless of the shares. */
  boolean isExhausted() {
    return isOverCapacity() || process.verdict().isNearLimit();
  }

  boolean isOverCapacity() {
    return liveBytes() > maxLiveBytes();
  }

  /**
   * Returns by how much the process exceeds its capacity; negative if it is within it. Unlike
   * {@link #isOverCapacity}, this does not reduce the capacity by internal overhead and uncounted
   * memory.
   */
  long overflowBytes() {
    return liveBytes() - budget.liveBytes();
  }

  /**
   * Changes a copy's reservation for a snapshot. The lock ensures that a copy never mistakes
   * another copy's reservation for data.
   *
   * @param ownBytes the copy's data and log
   */
  synchronized Room reserve(long previousBytes, long bytes, long ownBytes) {
    add(MemoryKind.RESYNC, bytes - previousBytes);
    updateBudget();
    long maxLiveBytes = maxLiveBytes() + spareBytes();
    long freeBytes = maxLiveBytes - liveBytes() + bytes;
    return new Room(
        freeBytes,
        ownBytes,
        maxLiveBytes / 9,
        ledger.bytes(MemoryKind.RESYNC) - bytes,
        process.verdict().isNearLimit());
  }

  /** Returns the memory that data, logs and snapshots leave free. */
  long freeBytes() {
    return maxLiveBytes() + spareBytes() - liveBytes() - ledger.bytes(MemoryKind.SNAPSHOT);
  }

  /**
   * Returns the room that a lower {@code maxmemory} has taken from the budget since the start.
   * Snapshots, lagging replicas and commands may still use it.
   */
  private long spareBytes() {
    return Math.max(0, heapBudget.atStart().liveBytes() - budget.liveBytes());
  }

  /** Reserves free memory for short-lived buffers. It does not count as data. */
  boolean tryReserve(long bytes) {
    if (ledger.add(MemoryKind.TRANSACTIONS, bytes) <= freeBytes()
        && !process.verdict().isNearLimit()) {
      return true;
    }
    release(bytes);
    return false;
  }

  void release(long bytes) {
    ledger.add(MemoryKind.TRANSACTIONS, -bytes);
  }

  public synchronized void joined() {
    copies.incrementAndGet();
    heapBudget.holdAll();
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

  /** Returns how much data all copies can hold together; {@code maxBytes} is 0 for no limit. */
  long effectiveLimitBytes(long maxBytes) {
    return Math.min(
        maxBytes == 0 ? Long.MAX_VALUE : maxBytes, Math.min(capacityBytes, maxLiveBytes()));
  }

  /**
   * Returns how much data a copy that evicts may hold beside its share of all backlogs. Eviction
   * must start before the process {@linkplain #isExhausted is exhausted}, or a cache would refuse
   * writes.
   */
  long evictionThresholdBytes(boolean keepsBacklog) {
    long backlogBytes = keepsBacklog ? ledger.bytes(MemoryKind.BACKLOG) / copyCount() : 0;
    long share = maxLiveBytes() / copyCount();
    long lagBytes = backlogBytes == 0 ? 0 : REPLICA_LAG_BYTES / copyCount();
    return Math.max(share / 4, share - share / 32 - backlogBytes - lagBytes);
  }

  /** Returns whether the state of clients takes more than an eighth of the heap. */
  boolean hasLargeClientState() {
    return ledger.bytes(MemoryKind.CLIENT_STATE) > budget.liveBytes() / 8;
  }

  private int copyCount() {
    return Math.max(1, copies.get());
  }
}
