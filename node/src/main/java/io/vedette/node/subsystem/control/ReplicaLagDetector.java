package io.vedette.node.subsystem.control;

/**
 * Times the acknowledgments of one replica. A master cannot tell whether a silent replica is busy
 * or gone, so it only reports what it sees, and the sentinels decide. Time is counted in ticks, so
 * that a pause of the master is not taken for lag.
 */
final class ReplicaLagDetector {
  static final long DISCONNECTED = -1;

  /** The time within which a replica is expected to acknowledge a write. */
  static final long MAX_LAG_MS = 500;

  /** How long a replica must keep up after it has lagged, so that the voters do not flap. */
  static final long PROBATION_MS = 1_000;

  /**
   * The wait after which an acknowledgment is requested. Without a request, a replica acknowledges
   * only once per second.
   */
  private static final long REQUEST_AFTER_MS = 100;

  private long awaitedOffset;
  private long lastAckedOffset = DISCONNECTED;
  private long waitedMs;
  private long stalledMs;
  private long probationMs;

  /**
   * @param ackedOffset the replica's last acknowledgment, or {@link #DISCONNECTED}
   */
  void tick(long ackedOffset, long writtenOffset, long passedMs) {
    if (ackedOffset >= awaitedOffset) {
      awaitedOffset = writtenOffset;
      waitedMs = 0;
      stalledMs = 0;
    } else {
      waitedMs += passedMs;
      stalledMs = ackedOffset > lastAckedOffset ? 0 : stalledMs + passedMs;
    }
    lastAckedOffset = ackedOffset;
    probationMs = waitedMs >= MAX_LAG_MS ? PROBATION_MS : Math.max(0, probationMs - passedMs);
  }

  boolean needsAckRequest() {
    return lastAckedOffset != DISCONNECTED && waitedMs >= REQUEST_AFTER_MS && waitedMs < MAX_LAG_MS;
  }

  /** Whether the replica owes an acknowledgment and has stopped making progress. */
  boolean isLagging() {
    return stalledMs >= MAX_LAG_MS;
  }

  /** Whether the replica is connected and acknowledges in time. */
  boolean isCaughtUp() {
    return lastAckedOffset != DISCONNECTED && probationMs == 0;
  }
}
