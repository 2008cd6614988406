package io.vedette.sentinel.monitor;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.InSyncReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Distinguishes failed replicas from slow ones. A master's wait for a replica does not prove a
 * failure, because the replica may be busy or receiving data. The sentinels or the replica itself
 * must confirm the failure. Likewise, a proxy's wait for a master does not prove that the master
 * has failed.
 */
public final class ReplicaFailureDetector {
  /** Why a replica cannot confirm writes. */
  public enum Failure {
    /** The replica confirms writes, perhaps slowly. */
    NONE,

    /** The replica's process has stopped, or a quorum of sentinels gets no answer from it. */
    DOWN,

    /** Its disk has failed, and cross-shard commits would wait for it. */
    DISK,

    /** It has restarted or missed a failover, and does not follow the master yet. */
    OUTDATED,

    /** The replica is running and idle, but its replication link carries no data. */
    DISCONNECTED
  }

  /**
   * How long a failure lasts before it counts. This outlasts outdated reports, a new master's
   * handshakes and several TCP retransmissions, and gives the proxies time to report.
   */
  public static final int CONFIRM_MS = 3_000;

  /**
   * The maximum time that one evaluation adds, so that a pause of this sentinel does not count as
   * failure time.
   */
  private static final int MAX_STEP_MS = 700;

  /** Identifies the link from a master to a replica, or to the proxies if the node is empty. */
  private record Link(String shard, long epoch, String node) {}

  private final HealthMonitor monitor;
  private Map<Link, Long> failedMs = Map.of();
  private Map<Link, Long> idleMs = Map.of();
  private long evaluatedMs;

  ReplicaFailureDetector(HealthMonitor monitor) {
    this.monitor = monitor;
  }

  /** Adds the elapsed time to each ongoing failure. Time does not count while a copy is busy. */
  public void evaluate(Topology topology, long nowMs) {
    long stepMs = Math.clamp(nowMs - evaluatedMs, 0, MAX_STEP_MS);
    evaluatedMs = nowMs;
    Map<Link, Long> lasting = new HashMap<>();
    Map<Link, Long> idle = new HashMap<>();
    for (Shard shard : topology.shards()) {
      long masterStepMs = isBusy(shard, shard.master()) ? 0 : stepMs;
      for (CopyLocation replica : shard.replicas()) {
        if (failure(shard, replica.node(), nowMs) != Failure.NONE) {
          Link link = link(shard, replica.node());
          long replicaStepMs = isBusy(shard, replica.node()) ? 0 : masterStepMs;
          lasting.put(link, extended(failedMs, link, replicaStepMs));
          if (monitor
              .liveReport(shard, replica.node())
              .filter(ReplicaFailureDetector::isIdle)
              .isPresent()) {
            idle.put(link, extended(idleMs, link, replicaStepMs));
          }
        }
      }

      if (monitor.servingMaster(shard).isPresent()
          && !proxiesWithoutMaster(shard, nowMs).isEmpty()) {
        lasting.put(link(shard, ""), extended(failedMs, link(shard, ""), masterStepMs));
      }
    }
    failedMs = lasting;
    idleMs = idle;
  }

  private static long extended(Map<Link, Long> durationsMs, Link link, long stepMs) {
    return durationsMs.containsKey(link) ? durationsMs.get(link) + stepMs : 0;
  }

  private static Link link(Shard shard, String node) {
    return new Link(shard.name(), shard.epoch(), node);
  }

  /** Returns what the latest reports say about a replica; no failure without a serving master. */
  public Failure failure(Shard shard, String node, long nowMs) {
    CopyCondition master = monitor.servingMaster(shard).map(HealthReport::condition).orElse(null);
    CopyFailureDetector copy = monitor.copy(shard.name(), node).orElse(null);
    if (master == null || copy == null) {
      return Failure.NONE;
    }
    Optional<CopyCondition> own = copy.liveReport().map(HealthReport::condition);
    if (own.filter(it -> it.disk() == DiskHealth.FAILED).isPresent()) {
      return Failure.DISK;
    }
    if (master.receivesAcksFrom(node)) {
      return Failure.NONE;
    }
    if (copy.isDown()) {
      return copy.isRefused() || isDownForQuorum(shard, node, nowMs)
          ? Failure.DOWN
          : Failure.DISCONNECTED;
    }
    HealthReport report = copy.report().orElse(null);
    if (report == null) {
      return Failure.NONE;
    }
    boolean hasRestarted = !shard.voters().isRecorded(node, report.incarnation());
    boolean isFirstSync = !report.progress().intact() && copy.fsynced().isEmpty();
    if (!report.progress().isSyncedWith(shard)
        && (hasRestarted || !report.linkUp() && !isFirstSync)) {
      return Failure.OUTDATED;
    }

    // A streaming replica acknowledges once a second, so its master must be receiving
    // acknowledgments.
    boolean isUnknownToMaster = report.linkUp() && !master.followers().contains(node);
    boolean isReplicating = own.filter(it -> it.activity() == CopyActivity.REPLICATING).isPresent();
    return isReplicating && !isUnknownToMaster ? Failure.NONE : Failure.DISCONNECTED;
  }

  private boolean isDownForQuorum(Shard shard, String node, long nowMs) {
    long others = monitor.peers().stream().filter(it -> it.reportsDown(shard, node, nowMs)).count();
    return 1 + others >= monitor.electorate().quorum();
  }

  private boolean isBusy(Shard shard, String node) {
    return monitor
        .liveReport(shard, node)
        .map(HealthReport::condition)
        .filter(it -> it.activity() == CopyActivity.BUSY)
        .isPresent();
  }

  /** Returns whether the replica has had a {@link Failure} for this long. */
  public boolean hasFailedFor(Shard shard, String node, long durationMs) {
    return failedMs.getOrDefault(link(shard, node), -1L) >= durationMs;
  }

  /** Like {@link #hasFailedFor}, but the replica has also received nothing in that time. */
  public boolean hasBeenIdleFor(Shard shard, String node, long durationMs) {
    return idleMs.getOrDefault(link(shard, node), -1L) >= durationMs;
  }

  /** Returns the reports of the running voters, without the master's. */
  public Stream<HealthReport> runningVoters(Shard shard) {
    return shard.replicas().stream()
        .filter(copy -> shard.voters().isStaying(copy.node()))
        .flatMap(copy -> monitor.liveReport(shard, copy.node()).stream());
  }

  /**
   * Returns the {@link #runningVoters} that have been disconnected from the master for this long. A
   * copy that loads its files or a snapshot is not disconnected.
   */
  public List<HealthReport> disconnectedVoters(Shard shard, long durationMs, long nowMs) {
    return runningVoters(shard)
        .filter(it -> it.progress().isSyncedWith(shard) || isIdle(it))
        .filter(it ->
            EnumSet.of(Failure.DISCONNECTED, Failure.OUTDATED)
                .contains(failure(shard, it.node(), nowMs)))
        .filter(it -> hasFailedFor(shard, it.node(), durationMs))
        .toList();
  }

  private static boolean isIdle(HealthReport report) {
    return !report.condition().loading() && report.condition().activity() == CopyActivity.IDLE;
  }

  /** Returns the names of the running proxies that get no answer from the shard's master. */
  public List<String> proxiesWithoutMaster(Shard shard, long nowMs) {
    return monitor.members().proxies().stream()
        .filter(proxy -> proxy.isFresh(nowMs))
        .map(Member::announce)
        .filter(proxy -> proxy.known().epoch() >= shard.epoch())
        .filter(proxy -> proxy.notices().unreachableShards().contains(shard.name()))
        .map(proxy -> proxy.name())
        .toList();
  }

  /** Returns whether most of the running proxies reach the shard's master. */
  public boolean isReachedByProxies(Shard shard, long nowMs) {
    long running = monitor.members().proxies().stream().filter(it -> it.isFresh(nowMs)).count();
    return 2L * proxiesWithoutMaster(shard, nowMs).size() < running;
  }

  /** Returns whether a proxy has had no answer for seconds from a master that is not busy. */
  public boolean isCutOffFromAProxy(Shard shard) {
    return hasFailedFor(shard, "", CONFIRM_MS);
  }

  /** Returns whether the master uses {@code in-sync}, and reports too few voters that keep up. */
  public boolean lacksInSyncMajority(Shard shard) {
    InSyncReport report =
        monitor
            .liveReport(shard, shard.master())
            .map(HealthReport::condition)
            .map(CopyCondition::inSync)
            .orElse(InSyncReport.NONE);
    return report.minCopies() > 0
        && report.caughtUp().stream()
                .filter(
                    node -> shard.voters().contains(node) && !report.creatingAof().contains(node))
                .count()
            < shard.voters().nodes().size() / 2;
  }

  /** Returns whether a replica could take over in a planned handover. */
  public boolean hasHandoverCandidate(Shard shard) {
    return handoverCandidates(shard).findAny().isPresent();
  }

  /** Returns whether the disk of a replica that could take over works. */
  public boolean hasCandidateWithWorkingDisk(Shard shard) {
    return handoverCandidates(shard).anyMatch(it -> it.condition().disk().isWorking());
  }

  private Stream<HealthReport> handoverCandidates(Shard shard) {
    return shard.replicas().stream()
        .filter(copy -> shard.voters().isStaying(copy.node()))
        .flatMap(copy -> monitor.liveReport(shard, copy.node()).stream())
        .filter(it -> it.linkUp() && it.progress().intact() && it.priority() != 0);
  }
}
