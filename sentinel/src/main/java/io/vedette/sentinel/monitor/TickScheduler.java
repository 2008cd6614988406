package io.vedette.sentinel.monitor;

/**
 * When a sentinel lets time pass next. While all is well there is nothing to do between two rounds
 * of checks, and to wake for nothing costs as much as a check; as soon as anything else happens, it
 * looks often.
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
