package io.vedette.sentinel.failover;

import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.ClusterChange.Step;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.failover.FailoverStateMachine.Reason;
import io.vedette.sentinel.history.ChangeCauses;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Keeps the reasons for a leader's decisions until it proposes the resulting changes. */
final class LeaderCauses {
  /**
   * @param stoppedMs when the old master stopped serving, if that is known
   */
  private record MasterDecision(
      FailoverStateMachine machine, String cause, OptionalLong stoppedMs, long fencedMs) {}

  private final HealthMonitor monitor;
  private final Reconciler reconciler;
  private final Map<String, MasterDecision> decisions = new HashMap<>();

  LeaderCauses(HealthMonitor monitor, Reconciler reconciler) {
    this.monitor = monitor;
    this.reconciler = reconciler;
  }

  /** Notes why a change of master starts. The symptom may be gone when the change is proposed. */
  void onStart(FailoverStateMachine machine, Reason reason, long nowMs) {
    Shard shard = machine.shard();
    String cause =
        switch (reason) {
          case FAILOVER -> failure(shard);
          case HANDOVER -> reconciler.handoverCause(shard);
          case ISOLATION ->
              reconciler.operatorRequests().promotion(shard.name()).isPresent()
                  ? "an operator replaced " + shard.master()
                  : shard.master() + " was cut off from its replicas";
        };
    OptionalLong stoppedMs =
        reason == Reason.FAILOVER
            ? master(shard).map(it -> it.stoppedServingMs(shard)).orElse(OptionalLong.empty())
            : OptionalLong.of(nowMs);
    Optional<String> script =
        monitor
            .liveReport(shard, shard.master())
            .map(HealthReport::condition)
            .filter(CopyCondition::hasOverdueScript)
            .map(CopyCondition::overdueScript);
    decisions.put(
        shard.name(), new MasterDecision(machine, script.orElse(cause), stoppedMs, nowMs));
  }

  /** Returns the causes of the differences between the committed topology and a proposal. */
  ChangeCauses of(Topology base, Topology next, long nowMs) {
    return target ->
        switch (target) {
          case ChangeCauses.MasterOf(Shard before, Shard after) ->
              explainMaster(before, after, nowMs);
          case ChangeCauses.CopyOn(String shard, String node) ->
              explainCopy(base.shard(shard), next.shard(shard), node);
          case ChangeCauses.VotingSentinel(Endpoint control) ->
              Explanation.of(reconciler.groupChanges().cause(control));
          case ChangeCauses.SlotLayout _ ->
              Explanation.of(
                  base.site().role().isFollowing() || !base.site().equals(next.site())
                      ? "this site adopted the slots in the archive"
                      : base.moves().isEmpty()
                          ? reconciler.reshardRequests().cause()
                          : "a slot migration completed");
          case ChangeCauses.FirstTopology _ ->
              Explanation.of(
                  reconciler.topologyRecovery().isBehind()
                      ? "the sentinels recovered the topology from the nodes"
                      : "the database was created");
        };
  }

  private Explanation explainMaster(Shard before, Shard after, long nowMs) {
    MasterDecision decision = decisions.get(before.name());
    if (decision == null || !(decision.machine.state() instanceof FailoverState.Selected)) {
      // A shard without slots moves to another node without an election.
      return before.slots().isEmpty() ? Explanation.of(failure(before)) : Explanation.UNKNOWN;
    }
    List<Step> steps = new ArrayList<>();
    if (decision.stoppedMs.isPresent()) {
      long startMs = decision.stoppedMs.getAsLong();
      steps.add(new Step(0, decision.cause));
      steps.add(new Step(decision.fencedMs - startMs, "the elected sentinel fences the copies"));
      steps.add(new Step(nowMs - startMs, after.master() + " is proposed as master"));
    }
    return new Explanation(decision.cause, describeWrites(decision.machine, before, after), steps);
  }

  private String describeWrites(FailoverStateMachine machine, Shard before, Shard after) {
    if (machine.isPlanned()) {
      return "no write lost";
    }
    if (!after.dataLoss().isEmpty() && !after.dataLoss().equals(before.dataLoss())) {
      return "writes may be lost: " + after.dataLoss();
    }
    // Only the old master's own report shows how it acknowledged writes.
    CopyCondition master =
        master(before)
            .filter(it -> it.stoppedServingMs(before).isPresent())
            .flatMap(CopyFailureDetector::conditionAsMaster)
            .orElse(null);
    if (master == null) {
      // After a restart of the sentinels, a lossless quorum still covers the confirmed writes.
      return monitor
          .copy(after.name(), after.master())
          .flatMap(CopyFailureDetector::reportedCondition)
          .map(CopyCondition::policy)
          .filter(policy -> policy.countsCopies() && machine.hasLosslessQuorum())
          .map(policy -> "no write lost under confirm-writes " + policy.word())
          .orElse("the sentinels cannot tell whether writes were lost");
    }
    boolean isProven =
        machine.hasLosslessQuorum() && master.policy().countsCopies() && master.soloOffset() == 0;
    // The text names the policy, because a client can choose a weaker one for its own writes.
    return (isProven ? "no write lost" : "writes may be lost")
        + " under confirm-writes "
        + master.policy().word();
  }

  private Explanation explainCopy(Optional<Shard> former, Optional<Shard> next, String node) {
    if (former.isEmpty() || next.isEmpty()) {
      return Explanation.UNKNOWN;
    }
    Shard before = former.get();
    Shard after = next.get();
    if (after.isMaster(before.master(), before.masterIncarnation())) {
      return reconciler.copyCause(before.name(), node);
    }
    if (node.equals(after.master())) {
      return Explanation.of(node + " became master");
    }
    boolean isGivenUp =
        reconciler
            .operatorRequests()
            .promotion(before.name())
            .filter(it -> it.lostNodes().contains(node))
            .isPresent();
    return Explanation.of(isGivenUp ? "an operator gave up " + node : "the master was replaced");
  }

  private String failure(Shard shard) {
    return master(shard).map(it -> it.describeFailure(shard)).orElse(shard.master() + " was down");
  }

  private Optional<CopyFailureDetector> master(Shard shard) {
    return monitor.copy(shard.name(), shard.master());
  }
}
