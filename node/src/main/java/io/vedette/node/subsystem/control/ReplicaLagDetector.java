package io.vedette.node.subsystem.control;

/**
 * Decides whether one replica keeps up with its master, by timing the acknowledgment of one offset
 * at a time. Time is counted in ticks, so that a pause of the master is not taken for lag.
 */
final class ReplicaLagDetector {
  static final long DISCONNECTED = -1;

  /**
   * The longest wait for an acknowledgment before a replica counts as lagging. Including the two
   * topology commits that exclude it, writes resume about a second after a replica hangs.
   */
  static final long MAX_LAG_MS = 500;

  /** The minimum rate at which a connected replica is expected to receive and apply writes. */
  private static final long MIN_BYTES_PER_MS = 10_000;

  /**
   * The most extra time that a replica gets for a large transfer. It leaves time to exclude the
   * replica before the waiting replies time out.
   */
  private static final long MAX_TRANSFER_MS = 2_500;

  /** How long a replica must keep up after it has lagged, so that the voters do not flap. */
  static final long PROBATION_MS = 1_000;

  /**
   * The wait after which an acknowledgment is requested. Without a request, a replica acknowledges
   * only once per second.
   */
  private static final long REQUEST_AFTER_MS = 100;

  private long awaitedOffset;
  private long waitedMs;
  private long transferMs;
  private long probationMs;
  private boolean isConnected;

  /**
   * @param ackedOffset the replica's last acknowledgment, or {@link #DISCONNECTED}
   */
  void tick(long ackedOffset, long writtenOffset, long passedMs) {
    isConnected = ackedOffset != DISCONNECTED;
    transferMs =
        isConnected
            ? Math.clamp((writtenOffset - ackedOffset) / MIN_BYTES_PER_MS, 0, MAX_TRANSFER_MS)
            : 0;
    if (ackedOffset >= awaitedOffset) {
      awaitedOffset = writtenOffset;
      waitedMs = 0;
    } else {
      waitedMs += passedMs;
    }
    probationMs = isLagging() ? PROBATION_MS : Math.max(0, probationMs - passedMs);
  }

  boolean needsAckRequest() {
    return isConnected && waitedMs >= REQUEST_AFTER_MS && !isLagging();
  }

  boolean isLagging() {
    return waitedMs >= MAX_LAG_MS + transferMs;
  }

  /**
   * Whether the replica is connected and acknowledges in time. False during a long transfer, so
   * that the sentinels can exclude a replica that is down.
   */
  boolean isCaughtUp() {
    return isConnected && probationMs == 0 && waitedMs < MAX_LAG_MS;
  }
}
