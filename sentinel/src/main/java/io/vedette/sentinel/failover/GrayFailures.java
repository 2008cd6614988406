package io.vedette.sentinel.failover;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.failover.FailoverStateMachine.Reason;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the masters that answer the sentinels but cannot do their work. A master is replaced only
 * by a copy that is known not to have the same problem, so a fault that affects all copies causes
 * no failover.
 */
final class GrayFailures {
  /** How long isolation must last. Outlasts stale reports after a master or replica was paused. */
  private static final int ISOLATED_MS = 1_000;

  /** Lets a master name its overdue script to the replicas before a retry can reach one of them. */
  private static final int SCRIPT_NOTICE_MS = 1_000;

  /** The pause after a failed attempt, because each attempt blocks writes. */
  private static final int RETRY_MS = 5_000;

  /**
   * How long to wait for a replica that kept running during the last election but has never reached
   * the new master. It exceeds {@code ISOLATED_MS}, because a partition that separates all nodes
   * causes a failover at this interval.
   */
  private static final int NEVER_FOLLOWED_MS = 8_000;

  /**
   * A successor's disk must outlast the master's by this time, because equal disks fail together.
   */
  private static final int OUTLAST_MS = 200;

  /** How long a master's disk must stay stalled before a slow disk counts as better. */
  private static final int LONG_STALL_MS = 1_500;

  private static final int FSYNC_INTERVAL_MS = 1_000;
  private static final long LARGE_WRITE_BYTES = 8L << 20;

  /** An isolated master stays if its replicas lack more than this. */
  private static final long MAX_LOST_BYTES = 16L << 20;

  private record Suspicion(String master, long epoch, long sinceMs, long dueMs) {}

  private final SentinelConfig config;
  private final HealthMonitor monitor;
  private final Map<String, Suspicion> suspicions = new HashMap<>();

  GrayFailures(SentinelConfig config, HealthMonitor monitor) {
    this.config = config;
    this.monitor = monitor;
  }

  /** Returns how the shard's master is to be replaced now; empty if it stays. */
  Optional<Reason> assess(Shard shard, long nowMs) {
    Optional<HealthReport> master = monitor.liveReport(shard, shard.master());
    boolean hasScriptSuccessor = scriptSuccessor(shard).isPresent();
    boolean isIsolated =
        !hasScriptSuccessor
            && master.filter(report -> isIsolated(shard, report, nowMs)).isPresent();
    boolean hasFailedDisk =
        master.filter(report -> !report.condition().disk().isWorking()).isPresent();
    if (!isIsolated && !hasFailedDisk && !hasScriptSuccessor) {
      suspicions.remove(shard.name());
      return Optional.empty();
    }
    Suspicion known = suspicions.get(shard.name());
    if (known == null || known.epoch != shard.epoch()) {
      boolean isRetry = known != null && known.master.equals(shard.master());
      long firstDelayMs = isIsolated ? ISOLATED_MS : hasScriptSuccessor ? SCRIPT_NOTICE_MS : 0;
      long delayMs = isRetry ? RETRY_MS : firstDelayMs;
      known = new Suspicion(shard.master(), shard.epoch(), nowMs, nowMs + delayMs);
      suspicions.put(shard.name(), known);
    }
    if (!isIsolated && isStalledAheadOfReplicas(shard, master.orElseThrow())) {
      known =
          new Suspicion(
              known.master, known.epoch, nowMs, Math.max(known.dueMs, nowMs + LONG_STALL_MS));
      suspicions.put(shard.name(), known);
    }
    if (nowMs < known.dueMs) {
      return Optional.empty();
    }
    return isIsolated ? Optional.of(Reason.ISOLATION) : successor(shard).map(_ -> Reason.HANDOVER);
  }

  /**
   * Returns the replica that is to take over from a master that runs an overdue script, or whose
   * disk does not work. A disk that has been slow only ranks lower.
   */
  Optional<CopyLocation> successor(Shard shard) {
    return scriptSuccessor(shard).or(() -> diskSuccessor(shard));
  }

  /** A replica cannot reconnect during a script, so it must have all earlier writes already. */
  private Optional<CopyLocation> scriptSuccessor(Shard shard) {
    Optional<HealthReport> master =
        monitor.liveReport(shard, shard.master()).filter(it -> it.condition().hasOverdueScript());
    if (master.isEmpty()) {
      return Optional.empty();
    }
    ReplicationProgress written =
        master.get().progress().withAppliedOffset(master.get().condition().writtenOffset());
    return shard.replicas().stream()
        .filter(copy -> shard.voters().contains(copy.node()))
        .flatMap(copy -> monitor.liveReport(shard, copy.node()).stream())
        .filter(it -> it.priority() != 0 && FailoverStateMachine.hasAllOf(written, it.progress()))
        .min(
            Comparator.comparing((HealthReport it) -> it.condition().disk())
                .thenComparing(it -> !shard.voters().isStaying(it.node()))
                .thenComparing(HealthReport::priority))
        .flatMap(report -> shard.copy(report.node()));
  }

  private Optional<CopyLocation> diskSuccessor(Shard shard) {
    if (!suspicions.containsKey(shard.name())) {
      return Optional.empty();
    }
    return monitor
        .replicas()
        .runningVoters(shard)
        .filter(report -> report.progress().isSyncedWith(shard))
        .filter(report -> report.linkUp() && report.priority() != 0 && hasBetterDisk(shard, report))
        .min(
            Comparator.comparing((HealthReport it) -> it.condition().disk())
                .thenComparing(it -> it.progress().appliedOffset(), Comparator.reverseOrder()))
        .flatMap(report -> shard.copy(report.node()));
  }

  /**
   * Returns whether the master's disk is busy with a large write that no replica has yet. Their
   * idle disks prove nothing until they have had the same work.
   */
  private boolean isStalledAheadOfReplicas(Shard shard, HealthReport master) {
    long minOffset = master.progress().appliedOffset() - LARGE_WRITE_BYTES;
    return master.condition().disk() == DiskHealth.STALLED
        && monitor
            .replicas()
            .runningVoters(shard)
            .noneMatch(report -> report.progress().appliedOffset() >= minOffset);
  }

  private boolean hasBetterDisk(Shard shard, HealthReport replica) {
    CopyFailureDetector copy = monitor.copy(shard.name(), replica.node()).orElseThrow();
    long sinceMs = suspicions.get(shard.name()).sinceMs;
    long outlastedMs = copy.reportedMs() - sinceMs;
    if (isMasterBusy(shard) && !hasWorkingNode(replica, outlastedMs)) {
      return false;
    }
    boolean mayBeEquallySlow =
        monitor.hasSlowDisk(shard, shard.master())
            && !copy.hasFsyncedPromptlySince(sinceMs - FSYNC_INTERVAL_MS);
    return switch (replica.condition().disk()) {
      case OK -> outlastedMs >= OUTLAST_MS;
      // A busy replica with a slow disk may be blocked in a write itself.
      case SLOW ->
          replica.condition().activity() != CopyActivity.BUSY
              && outlastedMs >= (mayBeEquallySlow ? LONG_STALL_MS : OUTLAST_MS);
      case STALLED, FAILED -> false;
    };
  }

  private boolean isMasterBusy(Shard shard) {
    return monitor
        .liveReport(shard, shard.master())
        .filter(it -> it.condition().activity() == CopyActivity.BUSY)
        .isPresent();
  }

  /**
   * A master that is blocked in a write sends its replicas nothing, so only their nodes' other
   * copies test the disks.
   */
  private boolean hasWorkingNode(HealthReport replica, long outlastedMs) {
    return monitor
        .disksOf(replica.node())
        .allMatch(disk ->
            disk == DiskHealth.OK || disk == DiskHealth.SLOW && outlastedMs >= LONG_STALL_MS);
  }

  /**
   * Returns whether the master is cut off from replicas that could elect a new master. Returns
   * false if the proxies reach the master and it may continue without replicas.
   */
  private boolean isIsolated(Shard shard, HealthReport master, long nowMs) {
    CopyCondition condition = master.condition();
    if (!condition.isolated()
        || condition.hasOverdueScript() && !condition.policy().countsCopies()
        || condition.inSync().minCopies() == 1
            && monitor.replicas().isReachedByProxies(shard, nowMs)) {
      return false;
    }
    List<HealthReport> replicas =
        monitor.replicas().disconnectedVoters(shard, ISOLATED_MS, nowMs).stream()
            .filter(it ->
                it.progress().isSyncedWith(shard)
                    || !it.progress().intact()
                    || monitor.replicas().hasBeenIdleFor(shard, it.node(), NEVER_FOLLOWED_MS))
            .toList();

    long minOffset = master.progress().appliedOffset() - MAX_LOST_BYTES;
    return canElect(shard, replicas, nowMs)
        && replicas.stream().anyMatch(report -> report.priority() != 0)
        && replicas.stream().anyMatch(report -> report.progress().appliedOffset() >= minOffset);
  }

  private boolean canElect(Shard shard, List<HealthReport> replicas, long nowMs) {
    FenceQuorum quorum = new FenceQuorum(config, monitor, shard);
    if (quorum.evaluateAnswers(FenceQuorum.Answer.allOf(replicas), nowMs).isLossless()) {
      return true;
    }
    int waitMs = quorum.majorityElectionAfterMs();
    return waitMs > 0
        && quorum.hasMajorityRecovered(
            FenceQuorum.Answer.allOf(monitor.replicas().disconnectedVoters(shard, waitMs, nowMs)));
  }
}
