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

  private int checksUntilNextGc;

  /** The data size at the last collection. */
  private long formerDataBytes;

  /** The memory other than data that survived the last collection. */
  private long keptBytes;

  /**
   * Checks whether to collect now. Call it every second.
   *
   * @param rateBytes the recent allocation per check
   * @param usedBytes the memory in use, including garbage
   * @param dataBytes the size of the live data
   * @return true if the caller must collect and then call {@link #collected}
   */
  boolean isDue(long rateBytes, long usedBytes, long dataBytes) {
    boolean areMostGone = formerDataBytes - 2 * dataBytes > MIN_BYTES;
    checksUntilNextGc = areMostGone ? 0 : Math.max(0, checksUntilNextGc - 1);
    keptBytes = Math.min(keptBytes, usedBytes - dataBytes);
    long garbageBytes = usedBytes - dataBytes - keptBytes;
    return checksUntilNextGc == 0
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
