package io.vedette.sentinel.view;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ProcessProblem;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.RecoveryView.BlockedShard;
import io.vedette.protocol.health.RecoveryView.Holding;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.failover.FenceQuorum;
import io.vedette.sentinel.failover.TopologyRecovery;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members;
import io.vedette.sentinel.monitor.ReplicaFailureDetector;
import io.vedette.sentinel.monitor.ReplicaFailureDetector.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds a {@link RecoveryView}. One instance serves one report. */
final class RecoveryDiagnosis {
  private static final String RECOVER = "run 'vedette recover'";

  private final SentinelConfig config;
  private final HealthMonitor monitor;
  private final long nowMs;
  private final List<Problem> problems = new ArrayList<>();
  private final List<BlockedShard> blocked = new ArrayList<>();

  RecoveryDiagnosis(SentinelConfig config, HealthMonitor monitor, long nowMs) {
    this.config = config;
    this.monitor = monitor;
    this.nowMs = nowMs;
  }

  RecoveryView report(Topology topology, TopologyRecovery recovery) {
    List<String> losses = new ArrayList<>();
    for (Shard shard : topology.shards()) {
      if (monitor.downQuorum().isDown(shard)) {
        checkElection(shard);
      } else if (monitor.replicas().isCutOffFromAProxy(shard)
          && !monitor.replicas().proxiesWithoutMaster(shard, nowMs).isEmpty()) {
        reportCutOffMaster(shard);
      } else {
        checkVoters(shard);
      }
      checkMinCopies(shard);
      checkDisks(shard);
      if (!shard.dataLoss().isEmpty()) {
        losses.add(shard.name() + ": " + shard.dataLoss());
      }
    }
    checkNodes();
    checkEmptySentinels(topology);
    List<String> silent =
        recovery.offered().map(_ -> List.copyOf(recovery.silentNodes())).orElse(List.of());
    if (recovery.hasConflictingNodes()) {
      problems.add(
          ProblemCode.PROCESS_REFUSED.of(
              Problem.CLUSTER,
              "the sentinels have lost the topology, and the nodes have reported different databases: "
                  + describeDatabases(),
              "stop the nodes that have a wrong directory, and then restart the sentinels"));
    } else if (!silent.isEmpty()) {
      problems.add(
          ProblemCode.NO_TOPOLOGY.of(
              Problem.CLUSTER,
              "the sentinels have lost the topology, and wait for "
                  + String.join(", ", silent)
                  + ", which may have the newest one",
              "start the nodes, or " + RECOVER));
    } else if (recovery.isBehind()) {
      problems.add(
          ProblemCode.NO_TOPOLOGY.of(
              Problem.CLUSTER,
              "the sentinels change nothing until they have the topology that a node has reported",
              "start all nodes"));
    }
    String offered = recovery.offered().map(it -> it.version().toString()).orElse("");
    return new RecoveryView(Problem.ordered(problems), losses, blocked, offered, silent);
  }

  /**
   * Reports why no master can be elected, by evaluating the copies' last reports as a failover
   * would evaluate their fence replies.
   */
  private void checkElection(Shard shard) {
    List<HealthReport> ready =
        monitor
            .copies(shard)
            .filter(copy -> copy.isRunning() && !copy.isLoading())
            .flatMap(copy -> copy.report().stream())
            .toList();
    List<FenceQuorum.Answer> answers = FenceQuorum.Answer.allOf(ready);
    FenceQuorum quorum = new FenceQuorum(config, monitor, shard);
    List<CopyFailureDetector> absent = quorum.absent(answers, nowMs);
    if (ready.isEmpty()) {
      block(shard, false, "no copy is ready: " + describe(monitor.copies(shard).toList()), "");
    } else if (absent.isEmpty() && quorum.isExcludedCopyAhead(answers)) {
      block(
          shard,
          false,
          "the copy with the newest data is out of sync",
          "restore the directory of "
              + String.join(" or ", shard.voters().nodes())
              + ", or "
              + RECOVER);
    } else if (quorum.evaluateAnswers(answers, nowMs) == FenceQuorum.Verdict.WAIT) {
      boolean isLoading = absent.stream().allMatch(CopyFailureDetector::isRunning);
      int waitMs = quorum.majorityElectionAfterMs();
      String remedy =
          waitMs > 0
                  && quorum.hasMajorityRecovered(answers)
                  && absent.stream().noneMatch(CopyFailureDetector::isRunning)
              ? "it goes on without an operator when the others have been running for "
                  + waitMs
                  + " ms"
              : isLoading ? "" : "if that data is lost for good, " + RECOVER;
      block(
          shard,
          false,
          describeOlderDirectories(shard)
              + "the election waits for "
              + describe(absent)
              + ", which may hold newer data",
          remedy);
    } else if (ready.stream().allMatch(it -> it.priority() == 0 || isBehindAny(it, ready))) {
      block(
          shard,
          false,
          "the copy with the newest data has replica-priority 0, and no other copy has caught up from it",
          "if that lasts, raise the priority, or " + RECOVER);
    }
  }

  private String describeOlderDirectories(Shard shard) {
    return monitor
        .copies(shard)
        .filter(copy -> copy.lostBytes() > 0)
        .map(copy ->
            "the directory of "
                + copy.copy().node()
                + " lacks "
                + copy.lostBytes()
                + " bytes of writes that it had, so restore it if you can; ")
        .collect(Collectors.joining());
  }

  private static boolean isBehindAny(HealthReport copy, List<HealthReport> others) {
    return others.stream().anyMatch(other -> other.progress().isAheadOf(copy.progress()));
  }

  private void reportCutOffMaster(Shard shard) {
    add(
        ProblemCode.MASTER_CUT_OFF,
        shard,
        "the master on "
            + shard.master()
            + " does not answer "
            + String.join(", ", monitor.replicas().proxiesWithoutMaster(shard, nowMs)),
        "repair the network, or " + RECOVER);
    blocked.add(new BlockedShard(shard.name(), true, shard.master(), holdings(shard)));
  }

  private boolean isLost(Shard shard, CopyFailureDetector copy) {
    String node = copy.copy().node();
    return copy.isAbsent()
        || monitor.replicas().failure(shard, node, nowMs) != Failure.NONE
            && monitor.replicas().hasFailedFor(shard, node, ReplicaFailureDetector.CONFIRM_MS);
  }

  private static boolean isInFullResync(CopyFailureDetector copy) {
    return copy.liveReport()
        .filter(report -> !report.linkUp())
        .map(HealthReport::condition)
        .filter(condition -> condition.activity() == CopyActivity.REPLICATING)
        .isPresent();
  }

  private void checkVoters(Shard shard) {
    List<CopyFailureDetector> down =
        monitor
            .copies(shard)
            .filter(copy -> shard.voters().isMember(copy.copy().node()) && isLost(shard, copy))
            .toList();
    List<CopyFailureDetector> syncing =
        monitor
            .copies(shard)
            .filter(copy ->
                shard.voters().contains(copy.copy().node())
                    && !down.contains(copy)
                    && isInFullResync(copy))
            .toList();
    int voters = shard.voters().members().size();
    List<CopyFailureDetector> outOfSync =
        monitor
            .copies(shard)
            .filter(it -> shard.voters().outOfSync().contains(it.copy().node()))
            .toList();
    String exclusion =
        (shard.voters().isMasterAlone() ? "no redundancy: " : "")
            + "writes are confirmed without "
            + describe(outOfSync);
    if (2 * down.size() >= voters && monitor.servingMaster(shard).isPresent()) {
      String reason =
          outOfSync.containsAll(down)
              ? exclusion
              : "confirmed and cross-shard writes have no majority without " + describe(down);
      block(shard, true, reason, remedyForLostVoters(down));
    } else if (2 * (down.size() + syncing.size()) >= voters && !syncing.isEmpty()) {
      add(
          ProblemCode.REPLICA_SYNCING,
          shard,
          "confirmed writes wait for the full resync of " + describe(syncing),
          "");
    } else if (!outOfSync.isEmpty()) {
      add(ProblemCode.REPLICA_EXCLUDED, shard, exclusion, "");
    } else if (voters < shard.copies().size()
        && voters - down.size() <= monitor.desiredState().replicas()) {
      add(ProblemCode.REPLICA_SYNCING, shard, "a new copy does not vote yet", "");
    }
  }

  private static String remedyForLostVoters(List<CopyFailureDetector> lost) {
    if (lost.stream().anyMatch(CopyFailureDetector::isAbsent)) {
      return "if the copies are lost for good, " + RECOVER;
    }
    return lost.stream().anyMatch(RecoveryDiagnosis::hasFailedDisk)
        ? "free or repair their disks"
        : "the master gets no confirmations from them, so check their logs and the network";
  }

  private static boolean hasFailedDisk(CopyFailureDetector copy) {
    return copy.isRunning()
        && copy.reportedCondition().filter(now -> !now.disk().isWorking()).isPresent();
  }

  private void checkMinCopies(Shard shard) {
    int voters = shard.voters().nodes().size();
    monitor
        .servingMaster(shard)
        .map(HealthReport::condition)
        .filter(master ->
            master.policy() == ConfirmPolicy.IN_SYNC && master.inSync().minCopies() > voters)
        .ifPresent(master ->
            add(
                ProblemCode.TOO_FEW_COPIES,
                shard,
                "writes are refused, because min-in-sync-copies is "
                    + master.inSync().minCopies()
                    + " and the number of voters is "
                    + voters,
                "start or add replicas, or run CONFIG SET min-in-sync-copies " + voters));
  }

  private void checkDisks(Shard shard) {
    monitor
        .copies(shard)
        .filter(RecoveryDiagnosis::hasFailedDisk)
        .map(it -> it.copy().node())
        .map(node ->
            ProblemCode.DISK_FAILED.of(
                node, shard.name() + ": the disk of " + node + " hangs, fails or is full"))
        .forEach(problems::add);
  }

  /** Reports the running sentinels that lack the topology, if there is no majority without them. */
  private void checkEmptySentinels(Topology topology) {
    Map<Boolean, List<String>> byEmptiness =
        monitor.peers().stream()
            .filter(peer -> peer.isFresh(nowMs))
            .flatMap(peer -> peer.last().stream())
            .collect(
                Collectors.partitioningBy(
                    peer -> peer.accepted().equals(TopologyVersion.NONE),
                    Collectors.mapping(DownVotes::name, Collectors.toList())));
    if (!topology.isNone()
        && !byEmptiness.get(true).isEmpty()
        && 1 + byEmptiness.get(false).size() < monitor.electorate().majority()) {
      problems.add(
          ProblemCode.NO_TOPOLOGY.of(
              Problem.CLUSTER,
              "no majority of the sentinels can vote, because "
                  + String.join(", ", byEmptiness.get(true))
                  + " started empty and may have lost a newer topology",
              "start the other sentinels or all nodes, or " + RECOVER));
    }
  }

  private String describeDatabases() {
    return monitor.members().nodes().stream()
        .map(Members.Member::announce)
        .filter(it -> it.stored().databaseId() != Topology.NO_ID)
        .map(it -> it.name() + " has " + Long.toHexString(it.stored().databaseId()))
        .collect(Collectors.joining(", "));
  }

  private void checkNodes() {
    for (Members.Member node : monitor.members().nodes()) {
      if (node.isFresh(nowMs) && monitor.members().isForeign(node.announce())) {
        problems.add(
            ProblemCode.PROCESS_REFUSED.of(
                node.announce().name(),
                node.announce().name()
                    + " cannot join: "
                    + node.announce().problem().map(ProcessProblem::reason).orElse("")));
      }
    }
  }

  private void add(ProblemCode code, Shard shard, String cause, String remedy) {
    problems.add(code.of(shard.name(), shard.name() + ": " + cause, remedy));
  }

  private void block(Shard shard, boolean hasMaster, String cause, String remedy) {
    add(hasMaster ? ProblemCode.NO_MAJORITY : ProblemCode.ELECTION_BLOCKED, shard, cause, remedy);
    blocked.add(new BlockedShard(shard.name(), hasMaster, "", holdings(shard)));
  }

  private List<Holding> holdings(Shard shard) {
    return monitor
        .copies(shard)
        .map(copy ->
            new Holding(
                copy.copy().node(),
                state(copy),
                shard.voters().contains(copy.copy().node()),
                copy.report().map(it -> it.progress().dataEpoch()).orElse(-1L),
                copy.report().map(it -> it.progress().appliedOffset()).orElse(-1L),
                copy.lostBytes()))
        .toList();
  }

  private String describe(List<CopyFailureDetector> copies) {
    return copies.stream()
        .map(copy -> copy.copy().node() + " (" + state(copy) + ")")
        .collect(Collectors.joining(", "));
  }

  private String state(CopyFailureDetector copy) {
    if (copy.isRunning()) {
      return copy.isLoading() ? "loading" : "running";
    }
    if (copy.isRefused()) {
      return "stopped";
    }
    return copy.hasDamagedFiles(nowMs) ? "damaged files" : "unreachable";
  }
}
