package io.vedette.node.machine;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares the memory that the shard copies count with the memory that survives garbage
 * collections. Has no side effects. Thread-safe.
 */
public final class LiveMemoryEstimate {
  /** The live memory of a process without data, which the heap's size already allows for. */
  static final long PROGRAM_BYTES = 24L << 20;

  private static final long MIN_INTERVAL_MS = 2_000;

  /** Limits the garbage collections that run only to measure live memory to a tenth of the time. */
  private static final int INTERVAL_PER_GC_MS = 10;

  private final AtomicLong countedBytes = new AtomicLong();

  /**
   * The highest count since the last full collection. A collection can find data alive that was
   * deleted while it ran.
   */
  private final AtomicLong peakCountedBytes = new AtomicLong();

  private volatile long uncountedBytes;
  private volatile boolean isMeasurementWanted;
  private int loadingCopies;
  private long nextMeasurementMs = Long.MIN_VALUE;

  /** Records a positive or negative change of the memory that the copies count. */
  public void onCounted(long moreBytes) {
    peakCountedBytes.accumulateAndGet(countedBytes.addAndGet(moreBytes), Math::max);
  }

  /**
   * Records that a copy starts or finishes loading its files. The copy counts that data only at the
   * end, so no measurement is valid meanwhile.
   */
  public synchronized void onLoading(boolean isLoading) {
    loadingCopies += isLoading ? 1 : -1;
  }

  /** Records the memory in use after any collection. It includes garbage, so it is only a bound. */
  public synchronized void onCollection(long usedBytes) {
    uncountedBytes = Math.clamp(usedBytes - countedBytes.get(), 0, uncountedBytes);
  }

  /** Records the memory that has survived a full collection. */
  public synchronized void onFullCollection(long liveBytes, long durationMs, long nowMs) {
    long peakBytes = peakCountedBytes.getAndSet(countedBytes.get());
    if (loadingCopies == 0) {
      uncountedBytes = Math.max(0, liveBytes - peakBytes);
    }
    nextMeasurementMs = nowMs + Math.max(MIN_INTERVAL_MS, INTERVAL_PER_GC_MS * durationMs);
    isMeasurementWanted = false;
  }

  /**
   * Asks for a full collection. A process that refuses writes allocates little, so it would not
   * notice otherwise that the uncounted memory has been freed.
   */
  public void requestMeasurement() {
    isMeasurementWanted = true;
  }

  synchronized boolean isMeasurementDue(long nowMs) {
    return isMeasurementWanted && nowMs >= nextMeasurementMs;
  }

  /** Returns by how much the live memory last exceeded the count, including the program itself. */
  public long uncountedBytes() {
    return uncountedBytes;
  }

  /** Returns the uncounted memory that the heap's size does not allow for. */
  public long excessBytes() {
    return Math.max(0, uncountedBytes - PROGRAM_BYTES);
  }
}
