package io.vedette.node.warmup;

import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.process.QuietPeriod;

/** Decides when the synthetic load runs. Does no I/O; all times come from one monotonic clock. */
final class WarmUpPolicy {
  /**
   * The time after the start of the process at which the warm-up ends, even if it is incomplete.
   */
  static final long MAX_DURATION_MS = 300_000;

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
   * @param topology changes when a member fails or returns, and during most administrative commands
   * @param idleMs the total idle time of all CPUs so far
   * @param cpuMs the CPU time of this process so far, with that of the compilers
   */
  record Sample(
      long operations,
      long commandsPerSecond,
      boolean isSettled,
      TopologyVersion topology,
      boolean isShuttingDown,
      long freeBytes,
      long idleMs,
      long cpuMs) {}

  private final QuietPeriod quiet;
  private final long deadlineMs;
  private final long minFreeBytes;
  private final double quotaCpus;
  private long seenCpuMs;

  /** When the CPU time that was used so far is within the share of the quota. */
  private long withinQuotaMs;

  private long sampledMs;
  private long windowStartMs;
  private Sample windowStart;
  private boolean hasRun;
  private long servedOperations;

  WarmUpPolicy(QuietPeriod quiet, long minFreeBytes, double quotaCpus, long nowMs) {
    this.quiet = quiet;
    this.minFreeBytes = minFreeBytes;
    this.quotaCpus = quotaCpus;
    withinQuotaMs = nowMs;
    sampledMs = nowMs;
    deadlineMs = nowMs + MAX_DURATION_MS;
    windowStartMs = nowMs;
  }

  /** A busy node needs the scratch failover too, so real load postpones it for a limited time. */
  Decision decideFailover(Sample sample, long nowMs) {
    if (observe(sample, nowMs)) {
      quiet.markBusy(nowMs);
    }
    if (mustStop(sample, nowMs)) {
      return Decision.STOP;
    }
    return quiet.isOver(nowMs) ? Decision.RUN : Decision.WAIT;
  }

  /** Real load postpones a warm-up that has not started, and ends one that has. */
  Decision decide(Sample sample, long nowMs) {
    boolean hasLoad = observe(sample, nowMs);
    if (hasLoad && hasRun || servedOperations >= WARM_OPERATIONS || mustStop(sample, nowMs)) {
      return Decision.STOP;
    }
    if (hasLoad) {
      quiet.restart(nowMs);
    }
    chargeQuota(sample.cpuMs, nowMs);
    if (nowMs < withinQuotaMs || !quiet.isOver(nowMs)) {
      return Decision.WAIT;
    }
    hasRun = true;
    return Decision.RUN;
  }

  /** Records a sample, and returns whether it shows real load. */
  private boolean observe(Sample sample, long nowMs) {
    windowStart = windowStart == null ? sample : windowStart;
    long operations = Math.max(0, sample.operations - windowStart.operations);
    quiet.recordIdleTime(sample.idleMs, nowMs);
    if (!sample.isSettled || !sample.topology.equals(windowStart.topology)) {
      quiet.restart(nowMs);
    }
    if (!QuietPeriod.isSameWindow(windowStartMs, nowMs)) {
      servedOperations += windowStart.isSettled ? operations : 0;
      windowStartMs = nowMs;
      windowStart = sample;
    }
    return Math.max(operations, sample.commandsPerSecond) > MAX_IDLE_OPERATIONS;
  }

  private boolean mustStop(Sample sample, long nowMs) {
    return sample.isShuttingDown || sample.freeBytes < minFreeBytes || nowMs >= deadlineMs;
  }

  private void chargeQuota(long cpuMs, long nowMs) {
    long usedMs = hasRun ? cpuMs - seenCpuMs : 0;
    withinQuotaMs =
        Math.max(withinQuotaMs, sampledMs) + (long) (usedMs / (QUOTA_SHARE * quotaCpus));
    seenCpuMs = cpuMs;
    sampledMs = nowMs;
  }
}
