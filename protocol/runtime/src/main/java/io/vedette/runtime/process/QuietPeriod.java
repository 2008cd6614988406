package io.vedette.runtime.process;

/**
 * Delays the warm-up until half of the CPUs have been idle for some time. A starting member or a
 * working tool keeps them busy, but monitoring does not. On a machine that stays busy, the period
 * ends after four times its length. Does no I/O; all times come from one monotonic clock.
 */
public final class QuietPeriod {
  /** The length in a cluster. It outlasts the gap between two commands of an operator. */
  public static final long CLUSTER_MS = 15_000;

  /** The length for a standalone server, whose warm-up needs little CPU time. */
  public static final long SERVER_MS = 4_000;

  public static final int BUSY_FACTOR = 4;
  private static final long WINDOW_MS = 1_000;

  private final long lengthMs;
  private final int cpus;
  private long startMs;
  private long busyMs;
  private long sampledMs;
  private long idleMs;

  /**
   * @param idleMs the total idle time of all CPUs so far
   */
  public QuietPeriod(long lengthMs, int cpus, long idleMs, long nowMs) {
    this.lengthMs = lengthMs;
    this.cpus = cpus;
    this.idleMs = idleMs;
    sampledMs = nowMs;
    restart(nowMs);
  }

  public static QuietPeriod ofMachine(long lengthMs, long nowMs) {
    return new QuietPeriod(
        lengthMs, Runtime.getRuntime().availableProcessors(), CpuTimes.machineIdleMs(), nowMs);
  }

  /**
   * Returns the delay until the next sample. All processes of a machine sample at the same time, so
   * that the warm-up of one does not postpone that of the others.
   */
  public static long nextSampleDelayMs(long nowMs) {
    return WINDOW_MS - Math.floorMod(nowMs, WINDOW_MS);
  }

  public static boolean isSameWindow(long firstMs, long secondMs) {
    return Math.floorDiv(firstMs, WINDOW_MS) == Math.floorDiv(secondMs, WINDOW_MS);
  }

  public void restart(long nowMs) {
    startMs = nowMs;
    busyMs = nowMs;
  }

  /** Records activity, unless the period is over. */
  public void markBusy(long nowMs) {
    busyMs = isOver(nowMs) ? busyMs : nowMs;
  }

  public void recordIdleTime(long idleNowMs, long nowMs) {
    if (!isSameWindow(sampledMs, nowMs)) {
      if (2 * (idleNowMs - idleMs) < cpus * (nowMs - sampledMs)) {
        markBusy(nowMs);
      }
      sampledMs = nowMs;
      idleMs = idleNowMs;
    }
  }

  public boolean isOver(long nowMs) {
    return nowMs - busyMs >= lengthMs || nowMs - startMs >= BUSY_FACTOR * lengthMs;
  }
}
