package io.vedette.node.machine;

import io.vedette.node.machine.HeapGovernor.Verdict;
import io.vedette.offheap.PageMemory;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.memory.Reservation;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Samples the real memory of a process for the {@link HeapGovernor}, and publishes its verdict to
 * all shard copies. Thread-safe.
 */
public final class ProcessMemory {
  /** The longest stall of a shard's thread. It is well below the failure detection time. */
  private static final int MAX_STALL_MS = 100;

  private final long limitBytes;

  /** Null if the process is not measured. */
  private final ManagedHeap heap;

  private final LongSupplier clockMs;
  private final GcHistory history = new GcHistory();
  private volatile HeapCapacity budget = HeapCapacity.OF_THIS_PROCESS;
  private volatile Verdict verdict = Verdict.INITIAL;
  private volatile long sampledAtMs;
  private volatile long growthAwaitedUntilMs = Long.MIN_VALUE;

  /**
   * @param limitBytes the memory limit of the process; 0 for none
   */
  public ProcessMemory(long limitBytes, ManagedHeap heap, LongSupplier clockMs) {
    this.limitBytes = limitBytes;
    this.heap = heap;
    this.clockMs = clockMs;
  }

  /** Starts to measure this process and to manage its heap. */
  public static ProcessMemory start() {
    JvmHeap heap = new JvmHeap();
    ProcessMemory memory =
        new ProcessMemory(MemoryBudgets.LIMIT_BYTES, heap, MonotonicClock::nowMs);
    heap.start(memory);
    if (memory.limitBytes > 0) {
      PageMemory.setGrowthCheck(() -> memory.update(true));
    }
    MemoryLedger.ofProcess().setLimit(memory::checkGrowth);
    return memory;
  }

  /** Measures nothing. For an embedded server, whose application shares and manages the heap. */
  public static ProcessMemory unmeasured() {
    return new ProcessMemory(0, null, () -> 0);
  }

  /** Sets the size within which the heap and the off-heap values should stay. */
  public void setBudget(HeapCapacity next) {
    budget = next;
  }

  HeapCapacity budget() {
    return budget;
  }

  /** Records a positive or negative change of the memory that the copies count. */
  public synchronized void onCounted(long moreBytes) {
    history.onCounted(moreBytes);
  }

  /** Records that a copy has deleted or overwritten about this much data. */
  public synchronized void onFreed(long bytes) {
    history.onFreed(bytes);
  }

  /** Records that a copy starts or finishes loading its files. It counts that data at the end. */
  public synchronized void onLoading(boolean isLoading) {
    history.onLoading(isLoading);
  }

  public synchronized void onCollection(ManagedHeap.Collection collection) {
    history.onCollection(collection, clockMs.getAsLong());
  }

  /** Runs a full collection on the calling thread, and records what it leaves. */
  void collect(Runnable collection) {
    long countedBytes;
    synchronized (this) {
      countedBytes = history.countedBytes();
    }
    collection.run();
    ManagedHeap.Usage usage = heap.measure(false);
    synchronized (this) {
      history.onForcedCollection(
          usage.objectBytes() + usage.offHeapBytes(), countedBytes, clockMs.getAsLong());
    }
  }

  /** Returns the last verdict. */
  public Verdict verdict() {
    return verdict;
  }

  /** Takes a sample, and returns the new verdict. */
  public Verdict update() {
    return update(verdict.isNearLimit());
  }

  private Verdict update(boolean isExact) {
    if (heap == null) {
      return verdict;
    }
    // The measurement is slow, and takes the ledger's lock.
    Verdict next = decide(heap.measure(isExact));
    if (next.collection() == HeapGovernor.Urgency.NOW) {
      heap.requestCollection();
    }
    return next;
  }

  private synchronized Verdict decide(ManagedHeap.Usage usage) {
    long nowMs = clockMs.getAsLong();
    sampledAtMs = nowMs;
    verdict =
        HeapGovernor.decide(
            new HeapGovernor.Sample(
                nowMs,
                limitBytes,
                budget,
                history.countedBytes(),
                nowMs < growthAwaitedUntilMs,
                usage,
                history.summarize(nowMs)),
            verdict);
    return verdict;
  }

  /**
   * Stalls the caller briefly if garbage is about to grow the heap beyond the memory limit. The JVM
   * does that only at the maximum heap size, which does not allow for off-heap memory.
   */
  public void awaitRoom() {
    for (int ms = 0; limitBytes > 0 && ms < MAX_STALL_MS && update(true).mustStall(); ms++) {
      heap.requestCollection();
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Like {@link #awaitRoom}, but cheap enough for every message. Reads produce garbage too. */
  public void awaitRoomIfDue() {
    if (limitBytes > 0 && clockMs.getAsLong() != sampledAtMs && update(false).mustStall()) {
      awaitRoom();
    }
  }

  /** Returns whether the process can grow by so many bytes within its memory limit. */
  public boolean checkGrowth(long bytes) {
    boolean fits =
        limitBytes == 0
            || bytes < HeapGovernor.STEP_BYTES && !verdict.isNearLimit()
            || bytes <= update(true).freeBytes();
    if (!fits) {
      // A waiting command asks again at each tick.
      growthAwaitedUntilMs = clockMs.getAsLong() + 2 * Reservation.TICK_MS;
      // Garbage may take the room, and a process whose clients wait collects none.
      heap.requestCollection();
    }
    return fits;
  }

  /** Returns the data that copies are loading from their files, as of the last collection. */
  public long loadingBytes() {
    return history.loadingBytes();
  }

  /** Returns by how much the live memory exceeds the count, including the program itself. */
  public long uncountedBytes() {
    return history.uncountedBytes();
  }

  /** Returns the uncounted memory that the budget does not allow for. */
  public long excessBytes() {
    return history.excessBytes();
  }
}
