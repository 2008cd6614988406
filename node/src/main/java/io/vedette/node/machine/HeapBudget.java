package io.vedette.node.machine;

import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.function.Supplier;

/**
 * Keeps the heap and the off-heap values together within one size. Either may take most of it, but
 * gives unused memory back only after a second or two. Writes must wait for that when the data
 * shifts from one to the other, and when gaps between ZGC's pages have made the process larger than
 * operators are told to plan for. Thread-safe.
 */
public final class HeapBudget {
  /**
   * By how much unused heap may exceed the budget, because holding writes until it is released
   * takes a long time.
   */
  static final long SLACK_BYTES = 32L << 20;

  /**
   * If writes have waited this long, the memory is assumed not to shrink, and the excess is
   * tolerated.
   */
  public static final long MAX_HOLD_MS = 3_000;

  /** A size that is never exceeded. */
  public static final long UNLIMITED_BYTES = Long.MAX_VALUE / 2;

  /**
   * The memory that a process may have beside its heap and its values. The manual allows 200 MB,
   * which also cover mapped files and the writes in progress.
   */
  private static final long ALLOWANCE_BYTES = 160L << 20;

  /** The collector itself exceeds the budget by a few pages, which must never hold writes. */
  private static final long MIN_GAP_BYTES = 8L << 20;

  /** A large heap gets this fraction of its size instead. */
  private static final int GAP_DIVISOR = 32;

  private static final long NEVER = Long.MIN_VALUE;

  /**
   * A measurement of the process's memory.
   *
   * @param heapUsedBytes the part of the heap that holds objects, including garbage
   * @param residentBytes the result of {@link HeapBudget#residentBytes}; 0 if it cannot matter
   */
  public record Usage(long heapBytes, long heapUsedBytes, long offHeapBytes, long residentBytes) {
    /** The usage of a process whose off-heap values are too few to matter. */
    static final Usage NEGLIGIBLE = new Usage(0, 0, 0, 0);
  }

  private final Supplier<Usage> meter;
  private final Runnable collectGarbage;
  private long budgetBytes;
  private long exceededSinceMs = NEVER;
  private long toleratedBytes;

  public HeapBudget(long budgetBytes, Supplier<Usage> meter, Runnable collectGarbage) {
    this.budgetBytes = budgetBytes;
    this.meter = meter;
    this.collectGarbage = collectGarbage;
  }

  /** Returns a budget that is never exceeded. */
  public static HeapBudget none() {
    return new HeapBudget(UNLIMITED_BYTES, () -> Usage.NEGLIGIBLE, () -> {});
  }

  /** Returns the budget of this process, which has no size until {@link #resize}. */
  public static HeapBudget ofThisProcess(SoftHeapLimit heap) {
    return new HeapBudget(UNLIMITED_BYTES, new Meter(heap), heap::requestUrgentCollection);
  }

  /** Leaves out the pages of arriving commands, which holding writes would only keep longer. */
  private static final class Meter implements Supplier<Usage> {
    /** The pool keeps freed pages for less than this time. */
    private static final long PEAK_NS = 3_000_000_000L;

    private final SoftHeapLimit heap;
    private long peakInputBytes;
    private long peakAtNs;

    Meter(SoftHeapLimit heap) {
      this.heap = heap;
    }

    @Override
    public Usage get() {
      // Commands may use the budget of the start, and a memory limit replaces the plan.
      boolean isOverBudget =
          MemoryBudgets.LIMIT_BYTES == 0 && heap.exceeds(MemoryLedger.ofProcess().budgets().heap());
      if (heap.offHeapBytes() < SLACK_BYTES && !isOverBudget) {
        return Usage.NEGLIGIBLE;
      }
      long inputBytes = MemoryLedger.ofProcess().arrivedInputBytes();
      if (inputBytes >= peakInputBytes || System.nanoTime() - peakAtNs > PEAK_NS) {
        peakInputBytes = inputBytes;
        peakAtNs = System.nanoTime();
      }
      long offHeapBytes = Math.max(0, heap.offHeapBytes() - peakInputBytes);
      long residentBytes = 0;
      if (isOverBudget) {
        ResidentMemory resident = ResidentMemory.read();
        residentBytes =
            residentBytes(
                resident.sharedBytes(),
                offHeapBytes,
                resident.anonymousBytes() - heap.offHeapBytes());
      }
      long heapBytes = Runtime.getRuntime().totalMemory();
      return offHeapBytes < SLACK_BYTES
          ? new Usage(0, 0, 0, residentBytes)
          : new Usage(
              heapBytes,
              heapBytes - Runtime.getRuntime().freeMemory(),
              offHeapBytes,
              residentBytes);
    }
  }

  /**
   * Returns the resident memory that counts against the budget. The heap may take what the rest of
   * the process leaves of its allowance. Holding writes would not shrink that rest.
   */
  static long residentBytes(long heapBytes, long offHeapBytes, long otherBytes) {
    // Off-heap values take the place of the gap, because they grow before the heap can shrink.
    long gapBytes = Math.max(MIN_GAP_BYTES, heapBytes / GAP_DIVISOR) - offHeapBytes;
    return heapBytes
        + offHeapBytes
        - HeapCapacity.RESERVE_BYTES
        - Math.max(gapBytes, ALLOWANCE_BYTES - otherBytes);
  }

  /**
   * Returns how far garbage may grow the heap beyond its budget and reserve. It gets half of the
   * unused allowance. The other half is for the gaps between ZGC's pages, so that garbage alone
   * does not hold writes.
   */
  static long spareBytes(ResidentMemory resident, long offHeapBytes) {
    long otherBytes = resident.anonymousBytes() - offHeapBytes;
    // Only Linux reports the resident size.
    return otherBytes <= 0 ? 0 : Math.max(0, ALLOWANCE_BYTES - otherBytes) / 2;
  }

  /** Changes the size. Writes do not wait for memory that only the new size forbids. */
  public synchronized void resize(long bytes) {
    long lessBytes = budgetBytes - bytes;
    budgetBytes = bytes;
    long maxBytes = Math.max(0, excessBytes(meter.get()) + SLACK_BYTES);
    toleratedBytes = Math.clamp(toleratedBytes + lessBytes, 0, maxBytes);
  }

  private long excessBytes(Usage usage) {
    long heapBytes = Math.max(usage.heapUsedBytes, usage.heapBytes - SLACK_BYTES);
    return Math.max(heapBytes + usage.offHeapBytes, usage.residentBytes) - budgetBytes;
  }

  /** Measures the memory use, and returns whether writes must wait. */
  public synchronized boolean check(long nowMs) {
    Usage usage = budgetBytes == UNLIMITED_BYTES ? Usage.NEGLIGIBLE : meter.get();
    long usedExcessBytes = usage.heapUsedBytes + usage.offHeapBytes - budgetBytes;
    long excessBytes = excessBytes(usage);
    if (exceededSinceMs != NEVER && nowMs - exceededSinceMs >= MAX_HOLD_MS) {
      toleratedBytes = excessBytes + SLACK_BYTES;
    }
    if (excessBytes <= 0) {
      toleratedBytes = 0;
    }
    if (excessBytes <= toleratedBytes) {
      exceededSinceMs = NEVER;
      return false;
    }
    if (exceededSinceMs == NEVER || usedExcessBytes > toleratedBytes) {
      collectGarbage.run();
    }
    exceededSinceMs = exceededSinceMs == NEVER ? nowMs : exceededSinceMs;
    return true;
  }
}
