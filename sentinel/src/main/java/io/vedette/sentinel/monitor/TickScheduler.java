package io.vedette.sentinel.monitor;

import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Heartbeat;

/**
 * Schedules the sentinel's next timer tick. An idle sentinel needs one tick per health check
 * interval, and most of these ticks only send heartbeats. After any other activity, it is alert for
 * a while and ticks frequently.
 */
public final class TickScheduler {
  /** The tick interval of an alert sentinel. */
  public static final int BUSY_MS = 20;

  /** How long the sentinel stays alert after the last event. */
  static final int ALERT_MS = 2_000;

  /**
   * How often an idle sentinel looks for work and contacts its peers. Two intervals fit into {@link
   * PeerObservation#FRESH_MS}, so one message may be lost.
   */
  static final int REVIEW_MS = 600;

  private final int checkIntervalMs;
  private long alertUntilMs;
  private long dueMs;
  private long reviewDueMs;

  public TickScheduler(int checkIntervalMs, long nowMs) {
    this.checkIntervalMs = checkIntervalMs;
    alertUntilMs = nowMs + ALERT_MS;
    dueMs = nowMs;
  }

  static long nextReviewMs(long nowMs) {
    return nowMs + REVIEW_MS - Math.floorMod(nowMs, REVIEW_MS);
  }

  /** Returns whether a sentinel sends this message even when nothing has happened. */
  public static boolean isRoutine(ControlMessage message) {
    return message instanceof Heartbeat
        || message instanceof HealthCheck
        || message instanceof DownVotes
        || message instanceof ClusterStatus;
  }

  /** Records an event or a problem. */
  public void alert(long nowMs) {
    alertUntilMs = nowMs + ALERT_MS;
    dueMs = Math.min(dueMs, nowMs + BUSY_MS);
  }

  /** Makes a tick due now, and has it evaluate failures and look for work. */
  public void requestReview(long nowMs) {
    dueMs = Math.min(dueMs, nowMs);
    reviewDueMs = Math.min(reviewDueMs, nowMs);
  }

  public boolean isIdle(long nowMs) {
    return nowMs >= alertUntilMs;
  }

  /** Returns whether a tick must also evaluate failures and look for work. */
  public boolean isReviewDue(long nowMs) {
    return !isIdle(nowMs) || nowMs >= reviewDueMs;
  }

  public void ticked(long nowMs) {
    reviewDueMs = nextReviewMs(nowMs);
    dueMs =
        isIdle(nowMs)
            ? nowMs + checkIntervalMs - Math.floorMod(nowMs, checkIntervalMs)
            : nowMs + BUSY_MS;
  }

  /** Returns when the next tick is due. */
  public long dueMs() {
    return dueMs;
  }
}
