package io.vedette.node.subsystem.control;

/**
 * Decides whether one replica keeps up with its master, by timing the acknowledgment of one offset
 * at a time. Time is counted in ticks, so that a pause of the master is not taken for lag.
 */
final class ReplicaLagDetector {
  static final long DISCONNECTED = -1;

  /** With the two commits that follow, writes resume about a second after a replica hangs. */
  static final long MAX_LAG_MS = 500;

  /** How long a replica must keep up after it has lagged, so that the voters do not flap. */
  static final long PROBATION_MS = 1_000;

  /** Without a request, a replica acknowledges only once per second. */
  private static final long REQUEST_AFTER_MS = 100;

  private long awaitedOffset;
  private long waitedMs;
  private long probationMs;
  private boolean isConnected;

  /**
   * @param ackedOffset the replica's last acknowledgment, or {@link #DISCONNECTED}
   */
  void tick(long ackedOffset, long writtenOffset, long passedMs) {
    isConnected = ackedOffset != DISCONNECTED;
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
    return waitedMs >= MAX_LAG_MS;
  }

  boolean isCaughtUp() {
    return isConnected && probationMs == 0;
  }
}
