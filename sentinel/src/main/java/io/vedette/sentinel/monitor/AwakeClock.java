package io.vedette.sentinel.monitor;

/**
 * A clock that advances only while this sentinel is able to receive messages; used to measure how
 * long other processes have been silent.
 *
 * <p>It advances with the sentinel's ticks. A late tick, caused by a suspended process, CPU
 * starvation or a long mailbox, counts no more than a punctual one.
 */
public final class AwakeClock {
  /** The maximum delay of a tick that still counts as awake time. */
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

  /** Sets the expected delay until the next tick. */
  public void expectSleep(long ms) {
    sleepMs = ms;
  }

  /** Returns the clock's value if a tick happened at this time. */
  public long at(long nowMs) {
    return awakeMs + Math.clamp(nowMs - tickedMs, 0, sleepMs + LATE_MS);
  }

  /** Returns the awake time since startup, which is not comparable with other clocks. */
  public long ms() {
    return awakeMs;
  }
}
