package io.vedette.cli.importer.connection;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.retry.Backoff;

/** Paces the retries of one operation with exponential backoff, and ends them after a timeout. */
public final class RetryTimer {
  public static final int DEFAULT_TIMEOUT_MS = 300_000;

  private static final Backoff BACKOFF = new Backoff(1, 500);

  private final int timeoutMs;
  private long firstFailureMs;
  private int failures;

  public RetryTimer() {
    this(DEFAULT_TIMEOUT_MS);
  }

  public RetryTimer(int timeoutMs) {
    this.timeoutMs = timeoutMs;
  }

  /**
   * Waits before the next attempt.
   *
   * @throws ClusterException with the description of the failure, once the timeout has passed
   */
  public void backOff(String failure) {
    if (failures == 0) {
      firstFailureMs = MonotonicClock.nowMs();
    } else if (MonotonicClock.nowMs() - firstFailureMs > timeoutMs) {
      throw new ClusterException(failure + " (retried for " + timeoutMs / 1000 + " s)");
    }
    PollSleep.ms(BACKOFF.delayMs(++failures));
  }
}
