package io.vedette.node.engine.reply;

import io.vedette.store.client.WaitCause;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Remembers the recent periods in which a master held replies, and whether the disk or the replicas
 * ended them. A held reply also delays the commands behind it on a proxy's connection, so these
 * periods explain slow commands by time. Confined to the shard's thread.
 */
public final class ReplyDelays {
  private static final int MAX_PERIODS = 128;

  private final LongSupplier batchTimeMs;
  private final LongSupplier clockMs;

  // A ring of periods that do not overlap.
  private final long[] startsMs = new long[MAX_PERIODS];
  private final long[] endsMs = new long[MAX_PERIODS];
  private final WaitCause[] causes = new WaitCause[MAX_PERIODS];
  private int latest;

  private boolean isHandlingDiskResult;

  /**
   * @param batchTimeMs the reading of {@code clockMs} that the running commands already use
   */
  public ReplyDelays(LongSupplier batchTimeMs, LongSupplier clockMs) {
    this.batchTimeMs = batchTimeMs;
    this.clockMs = clockMs;
  }

  long batchTimeMs() {
    return batchTimeMs.getAsLong();
  }

  /** Attributes the replies that are released until {@link #endDiskResult} to the disk. */
  public void beginDiskResult() {
    isHandlingDiskResult = true;
  }

  public void endDiskResult() {
    isHandlingDiskResult = false;
  }

  /**
   * Records a write that has just blocked the shard's thread, and with it the replicas'
   * acknowledgments.
   */
  public void recordBlockedWrite(long durationMs) {
    record(clockMs.getAsLong() - durationMs, true);
  }

  /** Records the end of a reply's wait. */
  void record(long heldAtMs, boolean isKnownDiskWait) {
    WaitCause cause = isKnownDiskWait || isHandlingDiskResult ? WaitCause.DISK : WaitCause.REPLICAS;
    long nowMs = clockMs.getAsLong();
    if (nowMs < endsMs[latest]) {
      // The wall clock has been set back.
      Arrays.fill(endsMs, 0);
    }
    long startMs = Math.max(heldAtMs, endsMs[latest]);
    if (nowMs <= startMs) {
      return;
    }
    if (causes[latest] != cause || endsMs[latest] != startMs) {
      latest = (latest + 1) % MAX_PERIODS;
      startsMs[latest] = startMs;
      causes[latest] = cause;
    }
    endsMs[latest] = nowMs;
  }

  /** Returns how long replies waited for a cause between two Unix times. */
  public long waitedMs(WaitCause cause, long fromMs, long toMs) {
    long sumMs = 0;
    for (int i = 0; i < MAX_PERIODS; i++) {
      if (causes[i] == cause) {
        sumMs += Math.max(0, Math.min(toMs, endsMs[i]) - Math.max(fromMs, startsMs[i]));
      }
    }
    return sumMs;
  }
}
