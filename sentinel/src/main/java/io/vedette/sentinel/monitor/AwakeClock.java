package io.vedette.sentinel.monitor;

/**
 * Measures the silence of others by the time for which this sentinel could have heard them. It runs
 * with the sentinel's own ticks: a tick that comes late, because the process was stopped or starved
 * or its messages waited in its own queue, counts for no more than a tick that is in time.
 */
public final class AwakeClock {
  /** A tick is in time if it comes no later than this. */
  static final int LATE_MS = 30;

  private long tickedMs;
  private long awakeMs;
  private long sleepMs = TickScheduler.BUSY_MS;

  public AwakeClock(long nowMs) {
    tickedMs = nowMs;
  }

  public void tick(long nowMs) {
    awakeMs = at(nowMs);
    tickedMs = nowMs;
  }

  /** The next tick is in time after so long. */
  public void sleeps(long ms) {
    sleepMs = ms;
  }

  /** What it would show after a tick at that time. */
  public long at(long nowMs) {
    return awakeMs + Math.clamp(nowMs - tickedMs, 0, sleepMs + LATE_MS);
  }

  /** Time awake since the start; compares only with itself. */
  public long ms() {
    return awakeMs;
  }
}
