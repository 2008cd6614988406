package io.vedette.sentinel.failover;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.Voters;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.failover.FailoverStateMachine.Reason;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members.Member;
import io.vedette.sentinel.placement.CopyPlacement;
import io.vedette.sentinel.placement.InitialPlacement;
import io.vedette.sentinel.placement.Resharding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the observed state of the cluster with the desired state and computes the {@link
 * LeaderPlan}.
 */
public final class Reconciler {
  /** How long an unfinished change is left to the leader that began it. */
  private static final int UNFINISHED_MS = 1_000;

  /** The time for a commit to arrive from a peer, before an unsettled vote causes an election. */
  private static final int UNSETTLED_MS = 200;

  /** How often to look for changes of copies and voters. */
  private static final int PLACEMENT_INTERVAL_MS = 200;

  /**
   * Replaces {@code PLACEMENT_INTERVAL_MS} while writes may be waiting for the exclusion of a
   * voter.
   */
  private static final int URGENT_PLACEMENT_INTERVAL_MS = 40;

  /**
   * A requested handover.
   *
   * @param successor the node that is to take over; empty for any
   */
  private record Request(long untilMs, Optional<CopyLocation> successor, String cause) {
    /** Operators and stopping nodes name no successor. */
    boolean isRebalancing() {
      return successor.isPresent();
    }
  }

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final Map<String, Request> handovers = new HashMap<>();
  private final Map<String, Long> fencedSinceMs = new HashMap<>();
  private final Resharding resharding;
  private final ReshardRequests reshardRequests;
  private final SiteChanges siteChanges;
  private final CopyPlacement copyPlacement;

  private final GrayFailures grayFailures;
  private final TopologyRecovery topologyRecovery;
  private final OperatorRequests operatorRequests;
  private final GroupChanges groupChanges;
  private final UpgradeChanges upgradeChanges;

  private Optional<CopyPlacement.HandOver> placementHandover = Optional.empty();

  private long uncommittedSinceMs = -1;
  private long unsettledSinceMs = -1;
  private List<LeaderPlan.Update> updates = List.of();
  private Optional<SentinelGroup> nextGroup = Optional.empty();
  private Map<String, Map<String, String>> copyCauses = Map.of();
  private Topology placedIn;
  private long placedAtMs;

  public Reconciler(SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, long nowMs) {
    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.resharding = new Resharding(monitor);
    this.reshardRequests =
        new ReshardRequests(resharding, new PlacementChanges(monitor), monitor.journalLatency());
    this.siteChanges = new SiteChanges(resharding, monitor.journalLatency());
    this.copyPlacement = new CopyPlacement(monitor);
    this.grayFailures = new GrayFailures(config, monitor);
    this.topologyRecovery = new TopologyRecovery(config, ledger, monitor);
    this.groupChanges = new GroupChanges(config, ledger, monitor, nowMs);
    this.upgradeChanges = new UpgradeChanges(ledger, monitor);
    this.operatorRequests =
        new OperatorRequests(
            ledger, monitor, topologyRecovery, groupChanges, upgradeChanges, reshardRequests);
  }

  public TopologyRecovery topologyRecovery() {
    return topologyRecovery;
  }

  public GroupChanges groupChanges() {
    return groupChanges;
  }

  public OperatorRequests operatorRequests() {
    return operatorRequests;
  }

  public SiteChanges siteChanges() {
    return siteChanges;
  }

  public Resharding resharding() {
    return resharding;
  }

  public CopyPlacement copyPlacement() {
    return copyPlacement;
  }

  /** Returns whether an operator or a node has requested a change from this sentinel. */
  public boolean hasPendingRequest() {
    return !handovers.isEmpty()
        || reshardRequests.isRequested()
        || operatorRequests.hasPromotions()
        || groupChanges.isRequested()
        || upgradeChanges.isRequested()
        || siteChanges.isRequested();
  }

  public ReshardRequests reshardRequests() {
    return reshardRequests;
  }

  /**
   * Requests a handover from a live master.
   *
   * @param successor the node that is to take over; empty for any
   */
  public void requestHandover(
      String shard, Optional<CopyLocation> successor, String cause, long nowMs) {
    handovers.put(
        shard,
        new Request(
            monitor.journalLatency().requestClockMs(nowMs) + config.failoverTimeoutMs(),
            successor,
            cause));
  }

  /** Returns the node that is to take over in a handover; empty if any may. */
  Optional<CopyLocation> successor(Shard shard) {
    if (handovers.containsKey(shard.name())) {
      return handovers.get(shard.name()).successor();
    }
    return grayFailures.successor(shard).or(() -> placementSuccessor(shard));
  }

  /** Returns why the current plan hands this shard over. */
  String handoverCause(Shard shard) {
    if (handovers.containsKey(shard.name())) {
      return handovers.get(shard.name()).cause();
    }
    if (placementSuccessor(shard).isPresent()) {
      return "an operator asked " + shard.master() + " to leave";
    }
    return shard.master()
        + (monitor.hasSlowDisk(shard, shard.master())
            ? "'s disk stalled for 2 s"
            : "'s disk was full, failed, or hung");
  }

  /** Returns why the current plan changes this copy. */
  ClusterChange.Explanation copyCause(String shard, String node) {
    String cause = copyCauses.getOrDefault(shard, Map.of()).get(node);
    return cause == null ? ClusterChange.Explanation.UNKNOWN : ClusterChange.Explanation.of(cause);
  }

  private Optional<CopyLocation> placementSuccessor(Shard shard) {
    return placementHandover
        .filter(handover -> handover.shard().equals(shard.name()))
        .map(CopyPlacement.HandOver::successor);
  }

  public boolean isHandoverRequested(String shard) {
    return handovers.containsKey(shard);
  }

  /** Removes a handover request that has completed or was abandoned. */
  void clearHandoverRequest(String shard) {
    handovers.remove(shard);
  }

  public LeaderPlan assess(long nowMs) {
    Topology committed = ledger.committed();
    boolean isSettlementDue = checkSettlementDue(nowMs);
    boolean adoption = checkUnfinished(nowMs) || isSettlementDue || topologyRecovery.isUnfinished();
    handovers
        .values()
        .removeIf(request -> monitor.journalLatency().requestClockMs(nowMs) >= request.untilMs());
    if (monitor.journalLatency().isSlow(nowMs)) {
      handovers.values().removeIf(Request::isRebalancing);
    }
    operatorRequests.expire(committed, nowMs);
    groupChanges.expire(nowMs);
    upgradeChanges.expire(nowMs);
    siteChanges.expire(committed, nowMs);
    if (topologyRecovery.isBehind()) {
      boolean isRecovered = topologyRecovery.recovered(nowMs).isPresent();
      if (isRecovered) {
        ledger.observe(topologyRecovery.lastSkippedEpoch());
      }
      return LeaderPlan.withoutShards(isRecovered, false);
    }
    if (committed.isNone()) {
      return LeaderPlan.withoutShards(canPlace(nowMs), adoption);
    }
    planCopyChanges(committed, nowMs);
    List<Shard> failovers = new ArrayList<>();
    List<Shard> planned = new ArrayList<>();
    List<Shard> isolated = new ArrayList<>();
    List<Shard> reappointments = new ArrayList<>();
    for (Shard shard : committed.shards()) {
      Reason gray = grayFailures.assess(shard, nowMs).orElse(null);
      if (monitor.downQuorum().isDown(shard)) {
        failovers.add(shard);
        fencedSinceMs.remove(shard.name());
      } else if (gray == Reason.ISOLATION || operatorRequests.promotion(shard.name()).isPresent()) {
        isolated.add(shard);
      } else if (gray == Reason.HANDOVER
          || handovers.containsKey(shard.name())
          || placementSuccessor(shard).isPresent()) {
        planned.add(shard);
      } else if (checkStuckFenced(shard, nowMs)) {
        reappointments.add(shard);
      }
    }
    return new LeaderPlan(
        failovers,
        planned,
        isolated,
        reappointments,
        false,
        adoption,
        reshardRequests.checkDue(committed, nowMs),
        reshardRequests.ready(committed, nowMs),
        updates,
        monitor.electorate().forced().or(() -> nextGroup),
        siteChanges.isRequested());
  }

  /**
   * Plans changes of copies and voters at intervals. Planning reads the state of every copy, so it
   * does not run at every tick.
   */
  private void planCopyChanges(Topology committed, long nowMs) {
    long passedMs = nowMs - placedAtMs;
    if (committed == placedIn
        && passedMs < PLACEMENT_INTERVAL_MS
        && (passedMs < URGENT_PLACEMENT_INTERVAL_MS
            || committed.shards().stream().noneMatch(monitor.replicas()::lacksInSyncMajority))) {
      return;
    }
    monitor.replicas().evaluate(committed, nowMs);
    CopyPlacement.Plan plan =
        copyPlacement.next(committed, operatorRequests.forgottenNodes(), nowMs);
    placementHandover = plan.handover();
    copyCauses = plan.causes();
    updates = new ArrayList<>();
    for (int k = 0; k < committed.shards().size(); k++) {
      Shard before = committed.shards().get(k);
      Shard after = readdress(plan.shards().getOrDefault(before.name(), before), k, nowMs);
      after = recordRetention(recordProcesses(after));
      // The archive restores what an election on a standby has lost.
      boolean isRestored = committed.site().role().isFollowing() && !before.dataLoss().isEmpty();
      after =
          isRestored || operatorRequests.isAcknowledged(before) ? after.withDataLoss("") : after;
      if (after != before) {
        updates.add(new LeaderPlan.Update(before, after));
      }
    }
    nextGroup = groupChanges.next(nowMs).or(() -> upgradeChanges.next(nowMs));
    placedIn = committed;
    placedAtMs = nowMs;
  }

  /**
   * Records the new incarnations of voters that have restarted and caught up. Files from the clean
   * shutdown of an earlier incarnation are then no longer trusted, even if they are restored from a
   * backup.
   */
  private Shard recordProcesses(Shard shard) {
    if (shard.voters().isChanging() || monitor.servingMaster(shard).isEmpty()) {
      return shard;
    }
    Voters voters = shard.voters();
    for (String node : shard.voters().nodes()) {
      Optional<HealthReport> synced =
          monitor.liveReport(shard, node).filter(it -> it.progress().isSyncedWith(shard));
      if (synced.isPresent() && synced.get().incarnation() != voters.current().get(node)) {
        voters = voters.with(node, synced.get().incarnation());
      }
    }
    return voters == shard.voters() ? shard : shard.withVoters(voters);
  }

  /**
   * Updates the shard's retention level from its copies' reports. Any copy can raise it, but
   * lowering it takes all of them.
   */
  private Shard recordRetention(Shard shard) {
    Retention retention = Retention.CACHE;
    for (CopyLocation copy : shard.copies()) {
      Optional<CopyFailureDetector> seen = monitor.copy(shard.name(), copy.node());
      Optional<CopyCondition> condition = seen.flatMap(CopyFailureDetector::reportedCondition);
      retention = retention.max(condition.map(CopyCondition::retention).orElse(shard.retention()));
      if (seen.isEmpty() || seen.get().isDown()) {
        retention = retention.max(shard.retention());
      }
    }
    return retention == shard.retention() ? shard : shard.withRetention(retention);
  }

  /**
   * Returns the conditions that affect an election for this plan. While they stay equal, a retry
   * would have the same outcome.
   */
  public Object electionConditions(LeaderPlan plan, long nowMs) {
    if (plan.isEmpty()) {
      return plan;
    }
    List<Object> seen = new ArrayList<>();
    seen.add(plan);
    for (Shard shard : plan.failovers()) {
      FenceQuorum quorum = new FenceQuorum(config, monitor, shard);
      seen.add(quorum.isOverdue(nowMs));
      seen.add(quorum.isUncleanElectionDue(nowMs));
      for (CopyLocation copy : shard.copies()) {
        monitor.copy(shard.name(), copy.node()).ifPresent(c -> seen.add(c.presence()));
      }
    }
    monitor.peers().forEach(peer -> seen.add(peer.isFresh(nowMs)));
    return seen;
  }

  private boolean checkUnfinished(long nowMs) {
    if (!ledger.accepted().version().isNewerThan(ledger.committed().version())) {
      uncommittedSinceMs = -1;
      return false;
    }
    if (uncommittedSinceMs < 0) {
      uncommittedSinceMs = nowMs;
    }
    return nowMs - uncommittedSinceMs >= UNFINISHED_MS;
  }

  private boolean checkSettlementDue(long nowMs) {
    if (ledger.committed().shards().stream().noneMatch(monitor::awaitsSettlement)) {
      unsettledSinceMs = -1;
    } else if (unsettledSinceMs < 0) {
      unsettledSinceMs = nowMs;
    }
    return unsettledSinceMs >= 0 && nowMs - unsettledSinceMs >= UNSETTLED_MS;
  }

  private boolean canPlace(long nowMs) {
    return ledger.accepted().isNone()
        && monitor.members().availableNodes(nowMs).size() >= config.nodes();
  }

  private boolean checkStuckFenced(Shard shard, long nowMs) {
    boolean fenced = false;
    boolean masterUp = false;
    for (CopyLocation copy : shard.copies()) {
      Optional<CopyFailureDetector> seen = monitor.copy(shard.name(), copy.node());
      if (seen.isPresent() && seen.get().report().isPresent() && !seen.get().isDown()) {
        fenced |= seen.get().report().get().epoch() > shard.epoch();
        masterUp |= copy.node().equals(shard.master());
      }
    }
    if (!fenced || !masterUp) {
      fencedSinceMs.remove(shard.name());
      return false;
    }
    return nowMs - fencedSinceMs.computeIfAbsent(shard.name(), name -> nowMs) >= UNFINISHED_MS;
  }

  /** Returns the k-th shard with the addresses and zones that its nodes announce. */
  private Shard readdress(Shard shard, int k, long nowMs) {
    Shard next = shard;
    for (CopyLocation copy : shard.copies()) {
      Member member = monitor.members().node(copy.node()).orElse(null);
      if (member != null
          && member.isFresh(nowMs)
          && !monitor.members().isForeign(member.announce())) {
        CopyLocation current = InitialPlacement.copyOn(member.announce(), k);
        next = current.equals(copy) ? next : next.withCopy(current);
      }
    }
    return next;
  }
}
