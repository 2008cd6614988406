package io.vedette.node.subsystem.control;

/**
 * Limits how many attempts of a handover or slot migration can fail because Pub/Sub messages await
 * confirmation. With a slow replica and a steady publisher, every attempt would otherwise time out.
 */
final class DelayedHandovers {
  static final int MAX_ATTEMPTS = 5;

  private int attempts;
  private long lastEpoch = -1;

  /**
   * Records a planned fence, and returns whether the master must not acknowledge it yet.
   *
   * @param epoch identifies the attempt, whose fence the sentinel repeats
   */
  boolean tryDelay(long epoch, boolean holdsMessages) {
    if (epoch != lastEpoch) {
      lastEpoch = epoch;
      attempts = attempts > MAX_ATTEMPTS ? 1 : attempts + 1;
    }
    if (!holdsMessages) {
      attempts = 0;
    }
    return holdsMessages && attempts <= MAX_ATTEMPTS;
  }
}
