package io.vedette.node.machine;

import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;

/**
 * Decides how large the heap should be, when to collect it, and whether writes may continue. The
 * budget is soft: a process that exceeds it slows its writes down. The limit of a container is
 * hard. Has no state and no side effects.
 */
public final class HeapGovernor {
  /** The longest wait of writes for the budget. Then each shard copy may write one more step. */
  public static final long MAX_BUDGET_WAIT_MS = 100;

  /** The size of such a step, and the least growth that is worth a measurement. */
  static final long STEP_BYTES = 1 << 20;

  /**
   * The limit must leave this much for mapped files and the kernel's socket buffers, and the same
   * again, within or outside the heap, for the values that are arriving when writes stop.
   */
  static final long LIMIT_MARGIN_BYTES = 16L << 20;

  /** A busy heap grows by about this much between a stall and the end of the next collection. */
  private static final long OVERSHOOT_BYTES = 40L << 20;

  /**
   * The memory that a process may have beside its heap and its values. The manual allows 200 MB,
   * which also cover mapped files and the writes in progress.
   */
  private static final long ALLOWANCE_BYTES = 160L << 20;

  /** The room for garbage in a process whose live memory alone exceeds its budget. */
  private static final long MIN_SLACK_BYTES = 32L << 20;

  /** The soft limit leaves room for one second of allocations, within these bounds. */
  private static final long MIN_HEADROOM_BYTES = 96L << 20;

  private static final long MAX_HEADROOM_BYTES = 256L << 20;

  /** The further room for each millisecond of a full collection, which small objects prolong. */
  private static final long HEADROOM_BYTES_PER_GC_MS = 256L << 10;

  /** The lowest soft limit, however much memory the off-heap values take. */
  private static final long MIN_HEAP_BYTES = 64L << 20;

  /** Less garbage than this does not justify a full collection. */
  private static final long MIN_GARBAGE_BYTES = 12L << 20;

  /** If young collections have not ended a wait by this time, the garbage is probably old. */
  private static final long YOUNG_COLLECTION_MS = 20;

  /** The time between the collections of a process that allocates too little to cause them. */
  private static final long IDLE_INTERVAL_SECONDS = 30;

  /** Writes in place allocate nothing, but a full collection would still delay them. */
  private static final double MAX_IDLE_CPU_SHARE = 0.1;

  private static final long NEVER = Long.MIN_VALUE;

  /**
   * @param limitBytes the memory limit of the process; 0 for none
   * @param countedBytes the memory that the shard copies count
   * @param isGrowthAwaited whether a large command is waiting for the process to shrink
   */
  record Sample(
      long nowMs,
      long limitBytes,
      HeapCapacity budget,
      long countedBytes,
      boolean isGrowthAwaited,
      ManagedHeap.Usage usage,
      GcHistory.Summary history) {}

  /** What happens to a client's write that needs memory. */
  public enum Writes {
    PROCEED,
    WAIT,
    FAIL
  }

  /** How soon a full collection should start. */
  enum Urgency {
    NONE,
    /** At the next measurement of the load, if the verdict is still the same. */
    PERIODIC,
    NOW
  }

  /**
   * @param freeBytes by how much the process can grow within its limit
   * @param mustStall whether garbage is about to grow the heap beyond the limit
   * @param maxObjectBytes the heap's objects and garbage at which writes wait
   * @param maxValueBytes the off-heap values at which writes wait
   */
  public record Verdict(
      long softMaxBytes,
      Urgency collection,
      Writes writes,
      long freeBytes,
      boolean mustStall,
      long maxObjectBytes,
      long maxValueBytes,
      long overBudgetSinceMs,
      long nearLimitSinceMs) {
    static final Verdict INITIAL =
        new Verdict(
            Long.MAX_VALUE,
            Urgency.NONE,
            Writes.PROCEED,
            Long.MAX_VALUE,
            false,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            NEVER,
            NEVER);

    public boolean isOverBudget() {
      return overBudgetSinceMs != NEVER;
    }

    public boolean isNearLimit() {
      return nearLimitSinceMs != NEVER;
    }
  }

  private HeapGovernor() {}

  static Verdict decide(Sample sample, Verdict last) {
    ManagedHeap.Usage usage = sample.usage;
    long nowMs = sample.nowMs;
    long freeBytes =
        sample.limitBytes == 0
            ? Long.MAX_VALUE / 2
            : sample.limitBytes - LIMIT_MARGIN_BYTES - usage.processBytes();
    // Holding writes would only keep the pages of arriving commands longer.
    long valueBytes = Math.max(0, usage.offHeapBytes() - usage.inputBytes());
    long budgetBytes = sample.budget.heapBytes() + sample.budget.reserveBytes();
    // Only Linux reports the other memory.
    long spareBytes =
        usage.otherBytes() <= 0 ? 0 : Math.max(0, ALLOWANCE_BYTES - usage.otherBytes());
    long unusedBytes =
        Math.min(
            budgetBytes + spareBytes - usage.heapBytes() - valueBytes,
            freeBytes - LIMIT_MARGIN_BYTES);
    // The spare memory is for the gaps between ZGC's pages. Larger gaps displace garbage.
    long objectRoomBytes =
        Math.max(sample.budget.heapBytes(), budgetBytes + Math.min(0, unusedBytes)) - valueBytes;

    // Waiting cannot free what has survived a full collection, nor shrink a heap that keeps gaps.
    long survivorBytes = withSlack(sample.history.oldGenerationBytes());
    boolean isOverdue = last.isOverBudget() && nowMs - last.overBudgetSinceMs >= MAX_BUDGET_WAIT_MS;
    long maxObjectBytes =
        allowedBytes(
            Math.max(objectRoomBytes, survivorBytes), usage.objectBytes(), last.maxObjectBytes);
    long maxValueBytes =
        allowedBytes(
            valueBytes + (isOverdue ? Math.max(unusedBytes, STEP_BYTES) : unusedBytes),
            valueBytes,
            last.maxValueBytes);
    boolean hasExcessGarbage = usage.canShrink() && usage.objectBytes() > maxObjectBytes;
    boolean isOverBudget = hasExcessGarbage || usage.canShrink() && valueBytes > maxValueBytes;
    long overBudgetSinceMs = sinceMs(isOverBudget, last.overBudgetSinceMs, nowMs);
    // Small objects can use the free heap, which the JVM may not return while replicas keep
    // writing. Off-heap values and large commands need their margin outside the heap.
    long freeForObjectsBytes = freeBytes + usage.heapBytes() - usage.objectBytes();
    long outsideMarginBytes =
        sample.isGrowthAwaited
            ? LIMIT_MARGIN_BYTES
            : Math.min(LIMIT_MARGIN_BYTES, usage.offHeapBytes());
    boolean isNearLimit =
        freeForObjectsBytes < LIMIT_MARGIN_BYTES || freeBytes < outsideMarginBytes;
    long nearLimitSinceMs = sinceMs(isNearLimit, last.nearLimitSinceMs, nowMs);

    Writes writes = isNearLimit || isOverBudget ? Writes.WAIT : Writes.PROCEED;
    if (isNearLimit && nowMs - nearLimitSinceMs >= MemoryBudgets.MAX_LIMIT_WAIT_MS) {
      writes = Writes.FAIL;
    }
    // Garbage beyond the budget stalls early, because a grown heap takes seconds to shrink. Live
    // memory near the limit must not slow down the commands that would free it.
    boolean mustStall =
        freeForObjectsBytes < LIMIT_MARGIN_BYTES + (hasExcessGarbage ? OVERSHOOT_BYTES : 0)
            && usage.objectBytes() > sample.history.oldGenerationBytes() + LIMIT_MARGIN_BYTES;
    Urgency collection = Urgency.NONE;
    if (isOverBudget && nowMs - overBudgetSinceMs >= YOUNG_COLLECTION_MS
        || usage.canShrink() && wouldFillUp(sample.history, maxObjectBytes - usage.objectBytes())) {
      collection = Urgency.NOW;
    } else if (isNearLimit || hasIdleGarbage(sample) || needsMeasurement(sample)) {
      collection = Urgency.PERIODIC;
    }
    return new Verdict(
        softMaxBytes(sample),
        collection,
        writes,
        freeBytes,
        mustStall,
        maxObjectBytes,
        maxValueBytes,
        overBudgetSinceMs,
        nearLimitSinceMs);
  }

  private static long sinceMs(boolean holds, long previousMs, long nowMs) {
    return !holds ? NEVER : previousMs == NEVER ? nowMs : previousMs;
  }

  /** Returns the size at which writes wait. A smaller room applies only as the memory shrinks. */
  private static long allowedBytes(long roomBytes, long bytes, long lastAllowedBytes) {
    return Math.max(roomBytes, Math.min(lastAllowedBytes, withSlack(bytes)));
  }

  private static long withSlack(long bytes) {
    return bytes + Math.max(MIN_SLACK_BYTES, bytes / 16);
  }

  /** Whether old garbage would fill the room before a collection that starts later has ended. */
  private static boolean wouldFillUp(GcHistory.Summary history, long roomBytes) {
    // A burst right after a collection must not start the next one.
    long periodMs = Math.max(1, history.sinceFullGcMs() + history.fullGcMs());
    double bytesPerMs = (double) history.oldGarbageBytes() / periodMs;
    return history.oldGarbageBytes() >= MIN_GARBAGE_BYTES
        && 2 * bytesPerMs * history.fullGcMs() >= roomBytes;
  }

  /** The collector runs only in response to allocation, so the garbage of a peak would stay. */
  private static boolean hasIdleGarbage(Sample sample) {
    ManagedHeap.Usage usage = sample.usage;
    long liveBytes = sample.countedBytes;
    long garbageBytes =
        usage.objectBytes() + usage.offHeapBytes() - liveBytes - sample.history.keptBytes();
    boolean hasDataHalved = sample.history.formerCountedBytes() - 2 * liveBytes > MIN_GARBAGE_BYTES;
    return (hasDataHalved || sample.history.sinceForcedGcMs() >= 1000 * IDLE_INTERVAL_SECONDS)
        && (usage.cpuShare() <= MAX_IDLE_CPU_SHARE || garbageBytes > 2 * liveBytes)
        && garbageBytes > usage.allocationBytesPerSecond() * IDLE_INTERVAL_SECONDS
        && garbageBytes > Math.max(MIN_GARBAGE_BYTES, liveBytes / 8);
  }

  /**
   * A process that refuses writes allocates little, so it would not notice that uncounted memory
   * has been freed. Such collections take at most a tenth of the time.
   */
  private static boolean needsMeasurement(Sample sample) {
    GcHistory.Summary history = sample.history;
    return history.excessBytes() > 0
        && sample.countedBytes + history.excessBytes() > sample.budget.liveBytes()
        && history.sinceFullGcMs() >= 10 * history.fullGcMs();
  }

  /** By default, ZGC lets garbage fill most of the maximum heap size. */
  private static long softMaxBytes(Sample sample) {
    long budgetBytes = sample.budget.heapBytes();
    long liveBytes = sample.history.survivedBytes();
    long headroomBytes =
        Math.clamp(sample.usage.allocationBytesPerSecond(), MIN_HEADROOM_BYTES, MAX_HEADROOM_BYTES)
            + Math.min(liveBytes / 2, sample.history.fullGcMs() * HEADROOM_BYTES_PER_GC_MS);
    return Math.min(
        Math.min(budgetBytes, liveBytes + headroomBytes),
        Math.max(MIN_HEAP_BYTES, budgetBytes - sample.usage.offHeapBytes()));
  }
}
