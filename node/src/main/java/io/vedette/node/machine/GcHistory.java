package io.vedette.node.machine;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the memory that the shard copies count with the memory that survives garbage
 * collections. Guarded by the lock of the {@link ProcessMemory}.
 */
final class GcHistory {
  /** The live memory of a process without data, which the budget already allows for. */
  static final long PROGRAM_BYTES = 24L << 20;

  /**
   * One measurement includes buffers and recent garbage, so memory counts as uncounted only if
   * every measurement of this period has shown it.
   */
  static final long CONFIRMATION_MS = 30_000;

  private static final long LONG_AGO_MS = Long.MIN_VALUE / 2;
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /**
   * @param survivedBytes the heap's objects after the last collection
   * @param oldGenerationBytes the old generation after the last full collection
   * @param fullGcMs the duration of the last full collection
   * @param oldGarbageBytes estimates the garbage that only a full collection frees
   * @param excessBytes the uncounted memory that the budget does not allow for
   * @param keptBytes the uncounted memory that has survived the last forced collection
   * @param formerCountedBytes the counted memory at that collection
   */
  record Summary(
      long survivedBytes,
      long oldGenerationBytes,
      long fullGcMs,
      long sinceFullGcMs,
      long oldGarbageBytes,
      long excessBytes,
      long sinceForcedGcMs,
      long keptBytes,
      long formerCountedBytes) {}

  private long countedBytes;

  /** The highest count since the last full collection, which may find deleted data alive. */
  private long peakCountedBytes;

  /** The data that the copies have deleted or overwritten since the last full collection. */
  private long freedBytes;

  /** The part of such data that becomes old garbage. Slab cells and pages are reused instead. */
  private double garbageShare;

  private long survivedBytes = Long.MAX_VALUE / 2;
  private long oldGenerationBytes;
  private long fullGcMs;
  private long fullGcAtMs = LONG_AGO_MS;
  private long forcedGcAtMs = LONG_AGO_MS;
  private long keptBytes;
  private long formerCountedBytes;
  private int loadingCopies;
  private volatile long loadingBytes;
  private volatile long uncountedBytes;

  /** The lowest measurement of the current period; 0 if no period has started. */
  private long suspectedBytes;

  private long suspectedSinceMs;
  private long loggedBytes = 2 * PROGRAM_BYTES;

  void onCounted(long moreBytes) {
    countedBytes += moreBytes;
    peakCountedBytes = Math.max(peakCountedBytes, countedBytes);
  }

  void onFreed(long bytes) {
    freedBytes += bytes;
  }

  void onLoading(boolean isLoading) {
    loadingCopies += isLoading ? 1 : -1;
    loadingBytes = 0;
  }

  void onCollection(ManagedHeap.Collection collection, long nowMs) {
    long liveBytes = collection.liveBytes();
    survivedBytes = collection.oldBytes() + collection.youngBytes();
    if (loadingCopies > 0) {
      loadingBytes = Math.max(0, liveBytes - countedBytes - PROGRAM_BYTES);
    }
    if (collection.isFull()) {
      if (loadingCopies == 0) {
        onMeasured(Math.max(0, liveBytes - peakCountedBytes), nowMs);
      }
      peakCountedBytes = countedBytes;
      freedBytes = 0;
      oldGenerationBytes = collection.oldBytes();
      fullGcMs = collection.durationMs();
      fullGcAtMs = nowMs;
    } else {
      lowerTo(liveBytes - countedBytes);
      keptBytes = Math.min(keptBytes, liveBytes - countedBytes);
      long garbageBytes = liveBytes - countedBytes - PROGRAM_BYTES - excessBytes();
      garbageShare = Math.clamp((double) garbageBytes / Math.max(1, freedBytes), 0, 1);
    }
  }

  /**
   * @param usedBytes the heap's objects and the off-heap values after the collection
   * @param earlierCountedBytes the count at its start, because data deleted later may have survived
   */
  void onForcedCollection(long usedBytes, long earlierCountedBytes, long nowMs) {
    forcedGcAtMs = nowMs;
    freedBytes = 0;
    formerCountedBytes = Math.max(earlierCountedBytes, countedBytes);
    keptBytes = usedBytes - formerCountedBytes;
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

  Summary summarize(long nowMs) {
    return new Summary(
        survivedBytes,
        oldGenerationBytes,
        fullGcMs,
        nowMs - fullGcAtMs,
        (long) (garbageShare * freedBytes),
        excessBytes(),
        nowMs - forcedGcAtMs,
        keptBytes,
        formerCountedBytes);
  }

  long countedBytes() {
    return countedBytes;
  }

  /** Needs no lock. */
  long loadingBytes() {
    return loadingBytes;
  }

  /** Needs no lock. */
  long uncountedBytes() {
    return uncountedBytes;
  }

  /** Needs no lock. */
  long excessBytes() {
    return Math.max(0, uncountedBytes - PROGRAM_BYTES);
  }
}
