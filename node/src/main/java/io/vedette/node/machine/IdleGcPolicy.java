package io.vedette.node.machine;

/**
 * Decides when to force a garbage collection in a mostly idle process. The collector runs only in
 * response to allocation, so garbage from startup, a peak or {@code FLUSHALL} would otherwise stay.
 * Has no side effects.
 */
final class IdleGcPolicy {
  /** Less garbage than this does not justify a full collection. */
  static final long MIN_BYTES = 12L << 20;

  /**
   * The number of checks between forced collections. No collection is forced if the garbage would
   * build up again in that time, because a busy process collects anyway.
   */
  static final int MIN_CHECKS_BETWEEN_GCS = 30;

  /**
   * A process whose threads use more of a core than this is busy. Writes that overwrite in place
   * allocate nothing, but a full collection would still delay them for seconds.
   */
  static final double MAX_IDLE_CPU_SHARE = 0.1;

  private int checksUntilNextGc;

  /** The data size at the last collection. */
  private long formerDataBytes;

  /** The memory other than data that survived the last collection. */
  private long keptBytes;

  /**
   * Checks whether to collect now. Call it every second.
   *
   * @param cpuShare the recent CPU use in cores, without the collector and the compilers
   * @param rateBytes the recent allocation per check
   * @param usedBytes the memory in use, including garbage
   * @param dataBytes the size of the live data
   * @return true if the caller must collect and then call {@link #collected}
   */
  boolean checkDue(double cpuShare, long rateBytes, long usedBytes, long dataBytes) {
    boolean hasDatasetHalved = formerDataBytes - 2 * dataBytes > MIN_BYTES;
    checksUntilNextGc = hasDatasetHalved ? 0 : Math.max(0, checksUntilNextGc - 1);
    keptBytes = Math.min(keptBytes, usedBytes - dataBytes);
    long garbageBytes = usedBytes - dataBytes - keptBytes;
    return checksUntilNextGc == 0
        && (cpuShare <= MAX_IDLE_CPU_SHARE || garbageBytes > 2 * dataBytes)
        && garbageBytes > rateBytes * MIN_CHECKS_BETWEEN_GCS
        && garbageBytes > Math.max(MIN_BYTES, dataBytes / 8);
  }

  /** Records the memory in use after a collection. */
  void collected(long usedBytes, long dataBytes) {
    checksUntilNextGc = MIN_CHECKS_BETWEEN_GCS;
    formerDataBytes = dataBytes;
    keptBytes = usedBytes - dataBytes;
  }
}
