package io.vedette.sentinel.monitor;

/**
 * A clock that advances only while this sentinel is able to receive messages; used to measure how
 * long other processes have been silent.
 *
 * <p>It advances with the sentinel's ticks. A late tick, caused by a suspended process, CPU
 * starvation or a long mailbox, counts no more than a punctual one.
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
  public void expectSleep(long ms) {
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
