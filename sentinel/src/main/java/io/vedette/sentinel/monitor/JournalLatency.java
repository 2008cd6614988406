package io.vedette.sentinel.monitor;

/** Measures the time that journal writes take, so that timeouts can allow for slow disks. */
public final class JournalLatency {
  /** The election's timeouts already allow for writes that are faster than this. */
  public static final int NEGLIGIBLE_MS = 20;

  private static final int MEMORY_MS = 30_000;

  private static final int SLOW_MS = 1_000;

  private long peakMs;
  private long peakAtMs;
  private long tickedMs;
  private long waitedMs;

  JournalLatency(long nowMs) {
    tickedMs = nowMs;
  }

  public void recordWrite(long durationMs, long nowMs) {
    if (durationMs < NEGLIGIBLE_MS) {
      peakMs = 0;
    } else if (durationMs >= recentPeakMs(nowMs)) {
      peakMs = durationMs;
      peakAtMs = nowMs;
    }
  }

  /** Returns the duration of the slowest recent write; 0 if the last write was fast. */
  public long recentPeakMs(long nowMs) {
    return nowMs - peakAtMs < MEMORY_MS ? peakMs : 0;
  }

  /** Returns whether a commit would keep a master fenced for too long to justify rebalancing. */
  public boolean isSlow(long nowMs) {
    return recentPeakMs(nowMs) >= SLOW_MS;
  }

  /**
   * @param isWaiting whether a decision is waiting for a sentinel's disk or another leader
   */
  public void tick(boolean isWaiting, long nowMs) {
    if (isWaiting) {
      waitedMs += Math.min(nowMs - tickedMs, 2L * TickScheduler.BUSY_MS);
    }
    tickedMs = nowMs;
  }

  /**
   * Reads the clock by which requests expire. It stops while a decision waits for a disk or another
   * leader.
   */
  public long requestClockMs(long nowMs) {
    return nowMs - waitedMs;
  }
}
