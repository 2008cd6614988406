package io.vedette.sentinel;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.MembershipEvent;
import io.vedette.control.ObsoleteLevelGuard;
import io.vedette.control.message.Accepted;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CancelMigrations;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.FilesDamaged;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.HeartbeatReply;
import io.vedette.control.message.Propose;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.Vote;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.consensus.VoteRejection;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.effect.WriteAhead;
import io.vedette.sentinel.election.Election;
import io.vedette.sentinel.election.ElectionState;
import io.vedette.sentinel.failover.Leader;
import io.vedette.sentinel.failover.LeaderPlan;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.failover.Reconciler;
import io.vedette.sentinel.failover.ReplicaResyncTracker;
import io.vedette.sentinel.failover.ReshardRequests;
import io.vedette.sentinel.failover.TopologyAcceptor;
import io.vedette.sentinel.failover.TopologyPublisher;
import io.vedette.sentinel.failover.TopologyRecovery;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.history.OutageRecorder;
import io.vedette.sentinel.history.PendingChanges;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.JournalLatency;
import io.vedette.sentinel.monitor.LeaseGrants;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.monitor.MemberNames;
import io.vedette.sentinel.monitor.TickScheduler;
import io.vedette.sentinel.monitor.Tilt;
import io.vedette.sentinel.placement.MasterRebalancer;
import io.vedette.sentinel.placement.Resharding;
import io.vedette.sentinel.placement.SlotRebalancer;
import io.vedette.sentinel.view.ClusterDiagnosis;
import io.vedette.sentinel.view.CoreViews;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The state machine that makes all decisions of one sentinel. Each input returns an ordered list of
 * effects; {@code nowMs} is the process's monotonic clock.
 *
 * <p>Each input is processed in two stages. First, {@link HealthMonitor} updates its observations
 * and detects failures. Then, unless the sentinel is in tilt mode, it runs for election if work is
 * pending and, as leader, carries out that work.
 *
 * <p>Not thread-safe: one actor owns it.
 */
public final class SentinelCore {
  private static final int MIN_TILT_MS = 1_000;
  private static final int FAILED_LEADER_PAUSE_MS = 200;

  /** The peers of a busy sentinel can be silent for a moment, which must not fail a request. */
  private static final int PEER_GRACE_MS = 2_000;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final Tilt tilt;
  private final TickScheduler tickScheduler;
  private final HealthMonitor monitor;
  private final Election election;
  private final TopologyAcceptor acceptor;
  private final Reconciler reconciler;
  private final TopologyRecovery recovery;
  private final MasterRebalancer masterRebalancer;
  private final SlotRebalancer slotRebalancer;
  private final ReplicaResyncTracker resyncTracker;
  private final TopologyPublisher publisher;
  private final PendingChanges changes;
  private final OutageRecorder outages = new OutageRecorder();
  private final ObsoleteLevelGuard levelGuard = new ObsoleteLevelGuard();
  private final Outbox out = new Outbox();
  private final WriteAhead writeAhead = new WriteAhead();
  private Optional<Leader> leader = Optional.empty();
  private boolean isRemoved;

  /**
   * @param recovered the state recovered from the journal
   * @param random the source of jitter, which keeps sentinels from becoming candidates at the same
   *     time
   */
  public SentinelCore(
      SentinelConfig config, RandomGenerator random, LedgerState recovered, long nowMs) {
    this.config = config;
    ledger = new VoteLedger(recovered);
    tilt = new Tilt(Math.max(config.downAfterMs(), MIN_TILT_MS), nowMs);
    tickScheduler = new TickScheduler(config.checkIntervalMs(), nowMs);
    // The previous process may have granted longer leases than this one is configured to.
    int agreedLeaseMs = AgreedSetting.DOWN_AFTER_MS.in(ledger.committed().sentinels(), config);
    LeaseGrants promises = new LeaseGrants(nowMs, Math.max(agreedLeaseMs, config.downAfterMs()));
    monitor = new HealthMonitor(config, ledger, promises, nowMs);
    election = new Election(config, ledger, monitor, random);
    acceptor = new TopologyAcceptor(config, ledger, monitor, promises);
    reconciler = new Reconciler(config, ledger, monitor, nowMs);
    recovery = reconciler.topologyRecovery();
    masterRebalancer = new MasterRebalancer(config, ledger, monitor, nowMs);
    slotRebalancer = new SlotRebalancer(config, ledger, monitor, nowMs);
    resyncTracker = new ReplicaResyncTracker(config.failoverTimeoutMs());
    publisher = new TopologyPublisher(config, monitor);
    changes = new PendingChanges(ledger);
    monitor.follow(ledger.committed(), nowMs, out);
    monitor.members().follow(ledger.committed(), nowMs);
  }

  public List<Effect> onMessage(ToSentinel message, long nowMs) {
    updateTilt(nowMs);
    boolean isAdmitted = monitor.releases().admits(message, nowMs, out);
    checkLevel(message.from(), nowMs);
    if (!isAdmitted) {
      return effects(nowMs);
    }
    switch (message) {
      case Announce m -> onAnnounce(m, nowMs);
      case HeartbeatReply m -> monitor.onHeartbeatReply(m, nowMs, out);
      case FilesDamaged m ->
          monitor.copy(m.shard(), m.node()).ifPresent(copy -> copy.onFilesDamaged(nowMs));
      case HealthReport m -> monitor.onReport(m, nowMs, out);
      case DownVotes m -> {
        monitor.onDownVotes(m, nowMs, out);
        catchUp(m.from(), nowMs);
      }
      case RequestVote m -> {
        forwardCancel();
        election.onRequestVote(m, unfit(nowMs).or(() -> recovery.rejection(m)), nowMs, out);
      }
      case Vote m -> election.onVote(m, nowMs, out);
      case Propose m -> {
        if (monitor.sentinels().isKnown(m.from())) {
          changes.onPropose(m, nowMs);
        }
        if (acceptor.onPropose(m, unfit(nowMs).or(() -> recovery.rejection(m)), nowMs, out)) {
          election.onLeaderActive(m.topology().version().epoch(), nowMs);
        }
      }
      case FenceAck m -> leader.ifPresent(l -> l.onFenceAck(m, nowMs, out));
      case CaughtUp m -> leader.ifPresent(l -> l.onCaughtUp(m));
      case Accepted m -> {
        ledger.observe(m.epoch());
        leader.ifPresent(l -> l.onAccepted(m, nowMs));
      }
      case TopologyUpdate m -> onTopologyUpdate(m, nowMs);
      case CancelMigrations m -> onCancelMigrations(m, nowMs);
    }
    return switch (message) {
      // With many shards, thousands of these arrive per second. The next tick acts on them soon.
      case HeartbeatReply _, HealthReport _, FilesDamaged _, Announce _ -> effects(nowMs);
      case DownVotes m when tickScheduler.isIdle(nowMs) && m.down().isEmpty() -> effects(nowMs);
      case DownVotes _, FenceAck _, CaughtUp _ -> actOnNextTick(nowMs);
      default -> act(nowMs);
    };
  }

  /**
   * Makes a tick due now, behind the inputs that are already queued. A failed node causes inputs
   * for each of its copies, and scanning all shards after each of them would take quadratic time.
   */
  private List<Effect> actOnNextTick(long nowMs) {
    tickScheduler.requestReview(nowMs);
    return effects(nowMs);
  }

  /**
   * Exits if an earlier release keeps running the cluster at an obsolete feature level. After a
   * stall, the raise may be among the queued messages.
   */
  private void checkLevel(Endpoint sender, long nowMs) {
    Topology known = knownTopology();
    if (known.hasObsoleteLevel()
        && !tilt.isActive()
        && monitor.releases().isOlderThan(FeatureLevel.SUPPORTED, sender)) {
      levelGuard
          .onMessage("the process at " + sender, known.featureLevel(), nowMs)
          .ifPresent(reason -> out.add(new Effect.Fail(reason)));
    }
  }

  private Topology knownTopology() {
    return recovery.offered().orElse(ledger.committed());
  }

  /**
   * Returns whether the journal must stay as it is. An obsolete level is raised only after a full
   * stop, because a hold has promised the running processes a rollback.
   */
  private boolean awaitsFullStop(Topology topology, long nowMs) {
    return topology.hasObsoleteLevel() && monitor.releases().mayEarlierReleaseRun(nowMs);
  }

  private void onTopologyUpdate(TopologyUpdate update, long nowMs) {
    if (!recovery.onOffered(update, nowMs)) {
      catchUp(update.from(), nowMs);
    } else if (!awaitsFullStop(update.topology(), nowMs)) {
      learn(update.topology(), Optional.of(update.from()), nowMs);
    }
  }

  private void catchUp(Endpoint peer, long nowMs) {
    if (!awaitsFullStop(knownTopology(), nowMs)) {
      recovery.catchUp(out).ifPresent(topology -> learn(topology, Optional.of(peer), nowMs));
    }
  }

  private void onAnnounce(Announce heartbeat, long nowMs) {
    if (!heartbeat.database().equals(config.database())) {
      return;
    }
    monitor.onAnnounce(heartbeat, nowMs, out);
    recovery.onAnnounce(heartbeat, nowMs, out);
    record(
        outages.onReport(
            heartbeat.notices().service().outages(),
            ledger.committed(),
            () -> diagnose(nowMs),
            nowMs));
    if (heartbeat.leaving()) {
      handOverMastersOf(heartbeat.name(), nowMs);
    } else if (heartbeat.role() == Role.NODE
        && monitor.members().isAwaitingAdmission(heartbeat.name(), nowMs)) {
      out.add(new Effect.InviteMember(heartbeat.from()));
    }
  }

  /** Returns the problems that this sentinel knows without asking another process. */
  public List<Problem> diagnose(long nowMs) {
    return ClusterDiagnosis.of(
        views(nowMs).snapshot(List.of()), BackupStatus.OFF, SiteStatus.NONE, List.of());
  }

  private void record(List<HistoryEntry> entries) {
    if (!entries.isEmpty()) {
      out.add(new Effect.RecordOutages(entries));
    }
  }

  /** Handles a member event, and updates the advertised proxy and the placement immediately. */
  public List<Effect> onMembership(MembershipEvent event, long nowMs) {
    monitor.members().onEvent(event, nowMs);
    List<Effect> effects = new ArrayList<>(tick(nowMs));
    // Look for work explicitly, because the tick of an idle sentinel may skip that.
    effects.addAll(act(nowMs));
    return effects;
  }

  /** Handles the opening of the liveness connection to a shard copy. */
  public List<Effect> onLivenessConnectionOpened(Endpoint endpoint, long nowMs) {
    updateTilt(nowMs);
    monitor.onLivenessConnectionOpened(endpoint);
    return actOnNextTick(nowMs);
  }

  /**
   * Handles the loss of a liveness connection. The actor is already reconnecting.
   *
   * @param atMs when the event loop saw it. A wait in the mailbox must not void the proof of a
   *     crash
   */
  public List<Effect> onLivenessConnectionClosed(
      Endpoint endpoint, LivenessEnd end, long atMs, long nowMs) {
    updateTilt(nowMs);
    monitor.onLivenessConnectionClosed(endpoint, end, atMs, nowMs, out);
    return actOnNextTick(nowMs);
  }

  /** Handles a refused connection: nothing listens on the port, or a firewall rejects it. */
  public List<Effect> onLivenessConnectionRefused(Endpoint endpoint, long atMs, long nowMs) {
    updateTilt(nowMs);
    return monitor.onLivenessConnectionRefused(endpoint, atMs)
        ? actOnNextTick(nowMs)
        : effects(nowMs);
  }

  /** Runs periodic work such as health checks. The first call sends the first messages. */
  public List<Effect> tick(long nowMs) {
    updateTilt(nowMs);
    trackDiskWaits(nowMs);
    monitor.members().forgetRemoved(nowMs);
    record(outages.endAllBut(() -> monitor.members().outages(nowMs)));
    if (!monitor.tick(tickScheduler.isIdle(nowMs), nowMs, out)) {
      tickScheduler.alert(nowMs);
    }
    resyncTracker.tick(ledger.committed(), monitor, nowMs, out);
    boolean mustAct =
        tickScheduler.isReviewDue(nowMs)
            || reconciler.hasPendingRequest()
            || unfit(nowMs).isPresent();
    List<Effect> effects = mustAct ? act(nowMs) : effects(nowMs);
    tickScheduler.ticked(nowMs);
    monitor.expectSleep(tickScheduler.dueMs() - nowMs);
    return effects;
  }

  private void trackDiskWaits(long nowMs) {
    writeAhead.tick(nowMs);
    if (writeAhead.isStalled()) {
      monitor.failoverVotes().withdrawUnsent();
    }
    boolean isWriting =
        writeAhead.pendingMs(nowMs) >= JournalLatency.NEGLIGIBLE_MS && !writeAhead.isStalled();
    if (isWriting) {
      monitor.reportPendingWrite();
      tickScheduler.alert(nowMs);
    }
    boolean awaitsPeers =
        election.awaitsDisks(nowMs) || leader.filter(it -> it.awaitsDisks(nowMs)).isPresent();
    monitor.journalLatency().tick(isWriting || awaitsPeers || election.awaitsLeader(nowMs), nowMs);
  }

  /**
   * Returns whether a query for this master name should wait. A sentinel that has just started
   * would report its own database as unknown, which clients such as Predis treat as fatal.
   */
  public boolean isDiscovering(String name) {
    return name.equals(config.database()) && monitor.advertisedProxy().isDiscovering();
  }

  /** Returns when {@link #tick} must be called next. Any input can make that time earlier. */
  public long tickDueMs() {
    return tickScheduler.dueMs();
  }

  /**
   * Handles a change in disk health: a write is failing and being retried, or has succeeded.
   *
   * @param reason the error message; empty if the disk works again
   */
  public List<Effect> onDiskHealthChanged(String reason, long nowMs) {
    writeAhead.setDiskError(reason);
    return tick(nowMs);
  }

  /** Handles the notice that the events of the last {@link Effect.Persist} are on disk. */
  public List<Effect> onPersisted(long nowMs) {
    updateTilt(nowMs);
    monitor.journalLatency().recordWrite(writeAhead.pendingMs(nowMs), nowMs);
    ledger.onPersisted(writeAhead.onPersisted());
    List<Effect> free = writeAhead.release(nowMs);
    free.addAll(act(nowMs));
    return free;
  }

  /**
   * Requests a handover (a planned, lossless master switch), or returns why it is rejected. The
   * effects are returned by the next {@link #tick}.
   *
   * @param name a shard, or the database for all shards; if one is rejected, none is handed over
   */
  public FailoverResult requestFailover(String name, long nowMs) {
    return lacksMajority(nowMs)
        ? FailoverResult.NO_QUORUM
        : requestHandover(name, "an operator requested a handover", nowMs);
  }

  private boolean lacksMajority(long nowMs) {
    return !reconciler.groupChanges().isStarting(nowMs)
        && !monitor
            .sentinels()
            .isMajorityRunning(monitor.electorate().voters(), nowMs - PEER_GRACE_MS);
  }

  private FailoverResult requestHandover(String name, String cause, long nowMs) {
    List<Shard> shards =
        name.equals(config.database())
            ? ledger.committed().shards()
            : ledger.committed().shard(name).stream().toList();
    if (shards.isEmpty()) {
      return FailoverResult.UNKNOWN_SHARD;
    }
    if (shards.stream().map(Shard::name).anyMatch(this::isChangingMaster)) {
      return FailoverResult.IN_PROGRESS;
    }
    if (!shards.stream().allMatch(this::hasSuccessor)) {
      return FailoverResult.NO_GOOD_REPLICA;
    }
    shards.forEach(
        shard -> reconciler.requestHandover(shard.name(), Optional.empty(), cause, nowMs));
    tickScheduler.alert(nowMs);
    return FailoverResult.STARTED;
  }

  /** A successor with a worse disk would hand back at once, unless the master is leaving. */
  private boolean hasSuccessor(Shard shard) {
    return monitor.hasWorkingDisk(shard, shard.master()) && !monitor.isLeaving(shard.master())
        ? monitor.replicas().hasCandidateWithWorkingDisk(shard)
        : monitor.replicas().hasHandoverCandidate(shard);
  }

  private boolean isChangingMaster(String shard) {
    return leader.flatMap(it -> it.machine(shard)).filter(it -> it.isActive()).isPresent()
        || reconciler.isHandoverRequested(shard);
  }

  /**
   * Requests resharding. The effects are returned by the next {@link #tick}.
   *
   * @param shards the new number of shards, or {@link Resharding#SAME} to rebalance slots only
   * @return empty if the request is accepted
   */
  public Optional<Refusal> requestReshard(int shards, long nowMs) {
    if (lacksMajority(nowMs)) {
      return Optional.of(Refusal.error("no majority of the voting sentinels is running"));
    }
    return reconciler
        .reshardRequests()
        .request(ledger.committed(), shards, ReshardRequests.Origin.OPERATOR, nowMs);
  }

  /**
   * Takes an operator's request. The effects are returned by the next {@link #tick}.
   *
   * @return empty if the request is accepted
   */
  public Optional<Refusal> submit(OperatorRequest request, long nowMs) {
    tickScheduler.alert(nowMs);
    return reconciler.operatorRequests().request(request, nowMs);
  }

  /** Requests a change of the site. The effects are returned by the next {@link #tick}. */
  public void requestSiteChange(SiteChange change, long nowMs) {
    reconciler.siteChanges().request(change, nowMs);
  }

  /** Rebalances shard copies onto new nodes without waiting for a period of stability. */
  public void spreadCopies(long nowMs) {
    reconciler.copyPlacement().spread(nowMs);
  }

  /** Whether an accepted reshard or cancellation has yet to reach the topology. */
  public boolean isReshardRequested() {
    return reconciler.reshardRequests().isRequested();
  }

  /** Requests that all slot migrations be canceled. Their slots stay with the current owners. */
  public void cancelReshard(long nowMs) {
    Topology topology = ledger.committed();
    reconciler
        .reshardRequests()
        .requestCancel(topology, topology.moves().stream().map(SlotMove::since).toList(), nowMs);
    forwardCancel();
  }

  /** Repeated for each election, because the next leader may have missed the message. */
  private void forwardCancel() {
    List<TopologyVersion> moves = reconciler.reshardRequests().pendingCancel();
    if (!moves.isEmpty()) {
      CancelMigrations cancel = new CancelMigrations(config.control(), moves);
      monitor.peers().forEach(peer -> out.toSentinel(peer.control(), cancel));
    }
  }

  private void onCancelMigrations(CancelMigrations cancel, long nowMs) {
    if (monitor.sentinels().isKnown(cancel.from())) {
      reconciler.reshardRequests().requestCancel(ledger.committed(), cancel.moves(), nowMs);
    }
  }

  /** Applies the current database settings, keyed by directive name. */
  public void onSettings(Map<String, String> settings) {
    monitor.desiredState().applySettings(settings);
  }

  /** Requests a handover of each master on a stopping node, if it has an eligible replica. */
  private void handOverMastersOf(String node, long nowMs) {
    ledger.committed().shards().stream()
        .filter(shard -> shard.master().equals(node))
        .forEach(shard -> requestHandover(shard.name(), node + " was shutting down", nowMs));
  }

  /** Returns the current ledger state, for snapshots. */
  public LedgerState ledger() {
    return ledger.state();
  }

  public CoreViews views(long nowMs) {
    return new CoreViews(
        config,
        ledger,
        monitor,
        tilt,
        writeAhead.stallReason(nowMs),
        leader,
        resyncTracker,
        reconciler,
        nowMs);
  }

  private void updateTilt(long nowMs) {
    boolean before = tilt.isActive();
    tilt.onInput(nowMs);
    if (!before && tilt.isActive()) {
      out.emit("+tilt", "#tilt mode entered");
    } else if (tilt.tryExit(nowMs)) {
      out.emit("-tilt", "#tilt mode exited");
      monitor.peers().forEach(peer -> peer.onTiltEnded(nowMs));
    }
  }

  /** Returns why this sentinel must not vote, run for election or accept proposals right now. */
  private Optional<VoteRejection> unfit(long nowMs) {
    if (awaitsFullStop(knownTopology(), nowMs)) {
      return Optional.of(VoteRejection.OBSOLETE_LEVEL);
    }
    if (tilt.isActive()) {
      return Optional.of(VoteRejection.TILTED);
    }
    return writeAhead.isStalled() ? Optional.of(VoteRejection.DISK_STALLED) : Optional.empty();
  }

  private List<Effect> act(long nowMs) {
    if (isRemoved) {
      // Send no more heartbeats: they would ask the others to add this sentinel again.
      return effects(nowMs);
    }
    monitor.evaluateHealth(tilt.isActive(), nowMs, out);
    writeAhead.reportStall(nowMs, out);
    if (unfit(nowMs).isPresent()) {
      endLeadership();
      election.stepDown(nowMs, 0);
    } else {
      runElectionAndLeader(nowMs);
    }
    if (unfit(nowMs).isPresent()
        || !(election.state() instanceof ElectionState.Following)
        || ledger.committed().isNone()
        || !ledger.committed().moves().isEmpty()) {
      tickScheduler.alert(nowMs);
    }
    return effects(nowMs);
  }

  /** Drains the pending effects and returns those that need not wait for a disk write. */
  private List<Effect> effects(long nowMs) {
    List<Effect> effects = out.drain();
    for (Effect effect : effects) {
      if (!(effect instanceof Effect.Send send && TickScheduler.isRoutine(send.message()))) {
        tickScheduler.alert(nowMs);
      }
    }
    return writeAhead.pass(effects, nowMs);
  }

  private void runElectionAndLeader(long nowMs) {
    LeaderPlan plan = reconciler.assess(nowMs);
    if (!plan.isEmpty()) {
      tickScheduler.alert(nowMs);
    }
    spread(!plan.isEmpty(), nowMs);
    Object electionConditions = reconciler.electionConditions(plan, nowMs);
    boolean isNeeded = !plan.isEmpty() && monitor.electorate().isMember();
    election.consider(
        isNeeded,
        plan.shardsToFailOver(),
        reconciler.hasPendingRequest(),
        electionConditions,
        nowMs,
        out);
    if (election.leading().isEmpty()) {
      endLeadership();
    } else {
      lead(election.leading().orElseThrow(), plan, nowMs);
    }
  }

  private void spread(boolean isBusy, long nowMs) {
    masterRebalancer
        .consider(isBusy, nowMs)
        .ifPresent(move -> {
          out.emit("+spread", MemberNames.replica(move.shard(), move.to()));
          reconciler.requestHandover(
              move.shard().name(), Optional.of(move.to()), "rebalancing of masters", nowMs);
        });
    if (slotRebalancer.checkDue(isBusy, nowMs)) {
      Optional<Refusal> refusal =
          reconciler
              .reshardRequests()
              .request(
                  ledger.committed(), Resharding.SAME, ReshardRequests.Origin.REBALANCER, nowMs);
      out.emit(
          refusal.isEmpty() ? "+balance" : "-balance",
          "#" + refusal.map(Refusal::reply).orElse("rebalancing started"));
    }
  }

  private void lead(ElectionState.Leading elected, LeaderPlan plan, long nowMs) {
    if (leader.isEmpty() || leader.get().epoch() != elected.epoch()) {
      endLeadership();
      leader =
          Optional.of(
              new Leader(
                  config,
                  ledger,
                  monitor,
                  acceptor,
                  reconciler,
                  changes,
                  elected.epoch(),
                  elected.shards(),
                  nowMs));
    }
    Leader leading = leader.get();
    LeaderPlan current = plan;
    Optional<Topology> committed = leading.advance(current, nowMs, out);
    while (committed.isPresent()) {
      publisher.sendToAll(committed.get(), nowMs, out);
      learn(committed.get(), Optional.empty(), nowMs);
      current = reconciler.assess(nowMs);
      committed = isRemoved ? Optional.empty() : leading.advance(current, nowMs, out);
    }
    if (leading.needsNewVotes(current, nowMs)) {
      endLeadership();
      election.stepDown(nowMs, 0);
    } else if (leading.hasFailed() || leading.isIdle(current)) {
      endLeadership();
      boolean workLeft = leading.hasFailed() || !current.isEmpty();
      election.stepDown(nowMs, workLeft ? FAILED_LEADER_PAUSE_MS : 0);
    }
  }

  private void endLeadership() {
    leader.ifPresent(ended -> ended.abortFailovers(out));
    leader = Optional.empty();
  }

  /**
   * @param from the sentinel that sent the topology; empty if this sentinel led the change
   */
  private void learn(Topology topology, Optional<Endpoint> from, long nowMs) {
    Topology before = ledger.committed();
    Optional<LedgerEvent> event = ledger.commit(topology);
    if (event.isEmpty()) {
      return;
    }
    for (Shard shard : topology.shards()) {
      Optional<Shard> former = before.shard(shard.name());
      if (from.isEmpty() && former.isPresent() && !former.get().master().equals(shard.master())) {
        out.emit("+promoted-slave", MemberNames.replica(former.get(), shard.masterCopy()));
        resyncTracker.begin(shard, former.get().master(), nowMs, out);
      }
    }
    publisher.emit(before, topology, from, out);
    monitor.follow(topology, nowMs, out);
    monitor.members().follow(topology, nowMs);
    out.persist(event);
    List<ClusterChange> completed = changes.commit(topology, nowMs);
    if (!completed.isEmpty()) {
      out.add(new Effect.RecordChanges(completed, from.isEmpty()));
    }
    SentinelGroup group = topology.sentinels();
    if (before.sentinels().contains(config.control())
        && !group.isNone()
        && !group.contains(config.control())) {
      isRemoved = true;
      out.add(new Effect.Stop());
    }
  }
}
