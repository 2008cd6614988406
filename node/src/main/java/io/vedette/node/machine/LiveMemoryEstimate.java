package io.vedette.node.machine;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the memory that the shard copies count with the memory that survives garbage
 * collections. One measurement includes buffers and recent garbage, so only the lowest of several
 * counts. Thread-safe.
 */
public final class LiveMemoryEstimate {
  /** The live memory of a process without data, which the heap's size already allows for. */
  static final long PROGRAM_BYTES = 24L << 20;

  private static final long MIN_INTERVAL_MS = 2_000;

  /** Limits the garbage collections that run only to measure live memory to a tenth of the time. */
  private static final int INTERVAL_PER_GC_MS = 10;

  /** Uncounted memory reduces the capacity once every measurement of this period has shown it. */
  public static final long CONFIRMATION_MS = 30_000;

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final AtomicLong countedBytes = new AtomicLong();

  /**
   * The highest count since the last full collection. A collection can find data alive that was
   * deleted while it ran.
   */
  private final AtomicLong peakCountedBytes = new AtomicLong();

  private volatile long uncountedBytes;
  private volatile long loadingBytes;
  private volatile boolean isMeasurementWanted;
  private int loadingCopies;

  /** The lowest measurement of the current period; 0 if no period has started. */
  private long suspectedBytes;

  private long suspectedSinceMs;
  private long loggedBytes = 2 * PROGRAM_BYTES;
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
    loadingBytes = 0;
  }

  /** Returns the data that copies are loading from their files, as of the last collection. */
  public long loadingBytes() {
    return loadingBytes;
  }

  private void measureLoad(long usedBytes) {
    if (loadingCopies > 0) {
      loadingBytes = Math.max(0, usedBytes - countedBytes.get() - PROGRAM_BYTES);
    }
  }

  /** Records the memory in use after any collection. It includes garbage, so it is only a bound. */
  public synchronized void onCollection(long usedBytes) {
    lowerTo(usedBytes - countedBytes.get());
    measureLoad(usedBytes);
  }

  private void lowerTo(long bytes) {
    uncountedBytes = Math.clamp(bytes, 0, uncountedBytes);
    suspectedBytes = Math.clamp(bytes, 0, suspectedBytes);
  }

  private void onMeasured(long bytes, long nowMs) {
    lowerTo(bytes);
    if (suspectedBytes <= uncountedBytes || nowMs - suspectedSinceMs >= CONFIRMATION_MS) {
      uncountedBytes = Math.max(uncountedBytes, suspectedBytes);
      suspectedBytes = bytes;
      suspectedSinceMs = nowMs;
    }
    if (uncountedBytes > 2 * loggedBytes) {
      loggedBytes = uncountedBytes;
      LOG.warn(
          "{} MB of live memory are not counted, which reduces the capacity for data (see mem_uncounted in INFO memory)",
          uncountedBytes >> 20);
    }
  }

  /** Records the memory that has survived a full collection. */
  public synchronized void onFullCollection(long liveBytes, long durationMs, long nowMs) {
    measureLoad(liveBytes);
    long peakBytes = peakCountedBytes.getAndSet(countedBytes.get());
    if (loadingCopies == 0) {
      onMeasured(Math.max(0, liveBytes - peakBytes), nowMs);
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
