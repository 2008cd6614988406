package io.vedette.sentinel.monitor;

/**
 * Schedules the sentinel's next timer tick. A healthy cluster needs one tick per health check
 * interval, and an idle wakeup costs as much CPU time as a check. After any other activity, ticks
 * are frequent for a while.
 */
public final class TickScheduler {
  /** Between two ticks while something goes on. */
  public static final int BUSY_MS = 20;

  /** For so long after the last thing that happened. */
  static final int ALERT_MS = 2_000;

  private final int checkIntervalMs;
  private long alertUntilMs;
  private long dueMs;

  public TickScheduler(int checkIntervalMs, long nowMs) {
    this.checkIntervalMs = checkIntervalMs;
    alertUntilMs = nowMs + ALERT_MS;
    dueMs = nowMs;
  }

  /** Something has happened, or is amiss. */
  public void alert(long nowMs) {
    alertUntilMs = nowMs + ALERT_MS;
    dueMs = Math.min(dueMs, nowMs + BUSY_MS);
  }

  public void ticked(long nowMs) {
    dueMs =
        nowMs < alertUntilMs
            ? nowMs + BUSY_MS
            : nowMs + checkIntervalMs - Math.floorMod(nowMs, checkIntervalMs);
  }

  /** When the next tick is wanted. */
  public long dueMs() {
    return dueMs;
  }
}
