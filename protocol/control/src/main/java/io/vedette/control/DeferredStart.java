package io.vedette.control;

/**
 * Delays non-urgent work that takes seconds of CPU time until the machine has an idle CPU, for at
 * most {@link #LATEST_MS} milliseconds. Right after startup the CPUs are busy loading data, syncing
 * replicas, accepting clients and starting other processes. Does no I/O; all times come from one
 * monotonic clock.
 */
final class DeferredStart {
  /** A machine that is always busy is not waited for any longer. */
  static final int LATEST_MS = 60_000;

  /** Of one processor, since the last look. */
  private static final int SPARE_PERCENT = 75;

  private final long latestMs;
  private long lookedMs;
  private long idleMs;

  /**
   * @param idleMs for how long the machine's processors have been idle so far, all together
   */
  DeferredStart(long idleMs, long nowMs) {
    this.latestMs = nowMs + LATEST_MS;
    this.lookedMs = nowMs;
    this.idleMs = idleMs;
  }

  /** Looks again, and judges the time since the last look. */
  boolean hasCome(long idleNowMs, long nowMs) {
    boolean isStable = (idleNowMs - idleMs) * 100 >= (nowMs - lookedMs) * SPARE_PERCENT;
    lookedMs = nowMs;
    idleMs = idleNowMs;
    return isStable || nowMs >= latestMs;
  }
}
