package io.vedette.node.subsystem.transaction.coordinator;

/** Measures how long a transaction has waited for its next event. */
final class StepTimer {
  /**
   * A longer gap between ticks means that this thread was busy, so the event may be waiting unread.
   */
  private static final long MAX_TICK_GAP_MS = 500;

  private long tickedAtMs;
  private long waitedMs;
  private long unexplainedMs;

  void restart(long nowMs) {
    tickedAtMs = nowMs;
    waitedMs = 0;
    unexplainedMs = 0;
  }

  void tick(long nowMs, boolean isParticipantBusy) {
    long gapMs = Math.min(nowMs - tickedAtMs, MAX_TICK_GAP_MS);
    tickedAtMs = nowMs;
    waitedMs += gapMs;
    unexplainedMs += isParticipantBusy ? 0 : gapMs;
  }

  long waitedMs() {
    return waitedMs;
  }

  /** Whether a timeout has passed, not counting the time in which a participant was busy. */
  boolean hasExceeded(long timeoutMs) {
    return unexplainedMs >= timeoutMs;
  }
}
