package io.vedette.node.warmup;

/** Decides when the synthetic load runs. Does no I/O; all times come from one monotonic clock. */
final class WarmUpPolicy {
  /**
   * The time after the start of the process at which the warm-up ends, even if it is incomplete.
   */
  static final long MAX_DURATION_MS = 180_000;

  /** How long the process must be settled and idle before the load starts or resumes. */
  static final long QUIET_MS = 4_000;

  /** More operations within a second are real load. Fewer may come from health checks. */
  static final long MAX_IDLE_OPERATIONS = 50;

  /** This many real operations have warmed the process. Another kind of load would undo that. */
  static final long WARM_OPERATIONS = 100_000;

  /** The heap that must be free of data, so that the scratch copies never cause an eviction. */
  static final long MIN_FREE_BYTES = 128L << 20;

  /** The same for a process that is only a proxy, whose load stores nothing. */
  static final long MIN_PROXY_FREE_BYTES = 32L << 20;

  /**
   * The part of a CPU quota that the process may use. The kernel stops all its threads when the
   * quota is exhausted.
   */
  private static final double QUOTA_SHARE = 0.5;

  /** How long the start waits for an idle CPU, so that other new processes can finish starting. */
  static final long MAX_CPU_WAIT_MS = 15_000;

  private static final long MIN_IDLE_PERCENT = 25;
  private static final long WINDOW_MS = 1_000;

  enum Decision {
    WAIT,
    RUN,
    STOP
  }

  /**
   * The state of the real process.
   *
   * @param operations the operations of clients so far
   * @param commandsPerSecond the rate of the busiest copy, which includes commands without an
   *     effect
   * @param isSettled false while it loads or saves data, syncs, or lacks a master
   * @param idleMs the total idle time of all CPUs so far
   * @param cpuMs the CPU time of this process so far, with that of the compilers
   */
  record Sample(
      long operations,
      long commandsPerSecond,
      boolean isSettled,
      boolean isShuttingDown,
      long freeBytes,
      long idleMs,
      long cpuMs) {}

  private final long deadlineMs;
  private final long minFreeBytes;
  private final double quotaCpus;
  private long seenCpuMs;

  /** When the CPU time that was used so far is within the share of the quota. */
  private long withinQuotaMs;

  private long sampledMs;
  private long quietSinceMs;
  private long windowStartMs;
  private Sample windowStart;
  private boolean hasIdleCpu;
  private boolean hasRun;
  private long servedOperations;

  WarmUpPolicy(long minFreeBytes, double quotaCpus, long nowMs) {
    this.minFreeBytes = minFreeBytes;
    this.quotaCpus = quotaCpus;
    withinQuotaMs = nowMs;
    sampledMs = nowMs;
    deadlineMs = nowMs + MAX_DURATION_MS;
    quietSinceMs = nowMs;
    windowStartMs = nowMs;
  }

  /**
   * The scratch failover is short, and a busy node needs it too, so it does not wait for an idle
   * period.
   */
  Decision decideFailover(Sample sample, long nowMs) {
    if (mustStop(sample, nowMs)) {
      return Decision.STOP;
    }
    quietSinceMs = nowMs;
    return sample.isSettled ? Decision.RUN : Decision.WAIT;
  }

  private boolean mustStop(Sample sample, long nowMs) {
    return sample.isShuttingDown || sample.freeBytes < minFreeBytes || nowMs >= deadlineMs;
  }

  /** Real load postpones a warm-up that has not started, and ends one that has. */
  Decision decide(Sample sample, long nowMs) {
    windowStart = windowStart == null ? sample : windowStart;
    boolean hasLoad =
        sample.operations - windowStart.operations > MAX_IDLE_OPERATIONS
            || sample.commandsPerSecond > MAX_IDLE_OPERATIONS;
    if (nowMs - windowStartMs >= WINDOW_MS) {
      hasIdleCpu =
          (sample.idleMs - windowStart.idleMs) * 100 >= (nowMs - windowStartMs) * MIN_IDLE_PERCENT;
      servedOperations +=
          windowStart.isSettled ? Math.max(0, sample.operations - windowStart.operations) : 0;
      windowStartMs = nowMs;
      windowStart = sample;
    }
    if (hasLoad && hasRun || servedOperations >= WARM_OPERATIONS || mustStop(sample, nowMs)) {
      return Decision.STOP;
    }
    if (hasLoad || !sample.isSettled) {
      quietSinceMs = nowMs;
    }
    chargeQuota(sample.cpuMs, nowMs);
    if (nowMs < withinQuotaMs
        || nowMs - quietSinceMs < (hasRun || hasIdleCpu ? QUIET_MS : MAX_CPU_WAIT_MS)) {
      return Decision.WAIT;
    }
    hasRun = true;
    return Decision.RUN;
  }

  private void chargeQuota(long cpuMs, long nowMs) {
    long usedMs = hasRun ? cpuMs - seenCpuMs : 0;
    withinQuotaMs =
        Math.max(withinQuotaMs, sampledMs) + (long) (usedMs / (QUOTA_SHARE * quotaCpus));
    seenCpuMs = cpuMs;
    sampledMs = nowMs;
  }
}
