package io.vedette.control;

/**
 * Delays non-urgent work that takes seconds of CPU time until the machine has an idle CPU, or until
 * it is overdue. Right after startup the CPUs are busy loading data, syncing replicas, accepting
 * clients and starting other processes. Does no I/O; all times come from one monotonic clock.
 */
final class DeferredStart {
  static final int OVERDUE_MS = 60_000;

  /** An idle CPU before this time is usually only the gap before the first clients arrive. */
  static final int MIN_DELAY_MS = 30_000;

  /** Bounds the wait for a permit, in a large cluster or while the first sentinel restarts. */
  static final int MAX_DELAY_MS = 300_000;

  /** The required idle time since the last poll, in percent of one CPU. */
  private static final int MIN_IDLE_PERCENT = 75;

  enum Decision {
    WAIT,
    START,
    /** No CPU is idle, so the work needs one of the {@link StartPermits}. */
    OVERDUE
  }

  private final long startMs;
  private long polledMs;
  private long idleMs;

  /**
   * @param idleMs the total idle time of all CPUs so far
   */
  DeferredStart(long idleMs, long nowMs) {
    this.startMs = nowMs;
    this.polledMs = nowMs;
    this.idleMs = idleMs;
  }

  /** Records a sample, and decides whether the work should start now. */
  Decision poll(long idleNowMs, long nowMs) {
    boolean isIdle = (idleNowMs - idleMs) * 100 >= (nowMs - polledMs) * MIN_IDLE_PERCENT;
    polledMs = nowMs;
    idleMs = idleNowMs;
    if (nowMs - startMs < (isIdle ? MIN_DELAY_MS : OVERDUE_MS)) {
      return Decision.WAIT;
    }
    return isIdle || nowMs - startMs >= MAX_DELAY_MS ? Decision.START : Decision.OVERDUE;
  }
}
