package io.vedette.node.machine;

/**
 * Decides when to force a garbage collection in a mostly idle process. The collector runs only in
 * response to allocation, so garbage from startup, a peak or {@code FLUSHALL} would otherwise stay.
 * Has no side effects.
 */
final class IdleGcPolicy {
  /** Less is not worth looking at everything that is alive. */
  static final long MIN_BYTES = 12L << 20;

  /**
   * Looks between two collections. Nor is garbage collected that would be there again within as
   * many: the collector comes by itself to a process that is at work.
   */
  static final int PAUSE_LOOKS = 30;

  private int looksToPause;

  /** The data at the last collection. */
  private long formerDataBytes;

  /** What is in use beside the data, as far as the last collection could not help. */
  private long keptBytes;

  /**
   * Looks once more; to be done every second.
   *
   * @param rateBytes allocated from one look to the next, of late
   * @param usedBytes garbage included
   * @param dataBytes that are known to be alive
   * @return whether to collect now; {@link #collected} is to follow
   */
  boolean isDue(long rateBytes, long usedBytes, long dataBytes) {
    boolean areMostGone = formerDataBytes - 2 * dataBytes > MIN_BYTES;
    looksToPause = areMostGone ? 0 : Math.max(0, looksToPause - 1);
    keptBytes = Math.min(keptBytes, usedBytes - dataBytes);
    long garbageBytes = usedBytes - dataBytes - keptBytes;
    return looksToPause == 0
        && garbageBytes > rateBytes * PAUSE_LOOKS
        && garbageBytes > Math.max(MIN_BYTES, dataBytes / 8);
  }

  /** A collection has ended with so much in use. */
  void collected(long usedBytes, long dataBytes) {
    looksToPause = PAUSE_LOOKS;
    formerDataBytes = dataBytes;
    keptBytes = usedBytes - dataBytes;
  }
}
