package io.vedette.sentinel.failover;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.RequestVote;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.failover.FailoverState.Selected;
import io.vedette.sentinel.failover.FailoverStateMachine.Reason;
import io.vedette.sentinel.history.PendingChanges;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members;
import io.vedette.sentinel.placement.InitialPlacement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Does the work of an elected sentinel during its epoch. It first completes any change that a
 * previous leader left unfinished, then executes the {@link LeaderPlan} for several shards
 * concurrently.
 *
 * <p>Proposals are sequential, each based on the previous one. A shard changes at most once per
 * epoch; its next change needs a new epoch.
 */
public final class Leader {
  /** How often a waiting leader repeats a request to all voters, so that they start no election. */
  static final int KEEPALIVE_MS = 200;

  /** The time in which a majority must agree to a proposal. Their disk writes may take longer. */
  private static final int GIVE_UP_MS = 1_000;

  private static final int MAX_BATCH_WAIT_MS = 40;

  /** The longer wait for a failover that would need another election if it missed the batch. */
  private static final int MAX_ABORTABLE_BATCH_WAIT_MS =
      FailoverStateMachine.LATE_ACK_WAIT_MS + MAX_BATCH_WAIT_MS;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final TopologyAcceptor acceptor;
  private final Reconciler reconciler;
  private final PendingChanges changes;
  private final LeaderCauses causes;
  private final long epoch;
  private final List<String> votedShards;
  private final Map<String, FailoverStateMachine> machines = new LinkedHashMap<>();
  private final List<SlotHandover> slotHandovers = new ArrayList<>();

  private long revision;
  private Optional<TopologyProposal> proposal = Optional.empty();
  private boolean failed;
  private boolean adopted;
  private long keepaliveMs;

  /** When this leader was last waiting for a reply; initially, when it was elected. */
  private long workedMs;

  public Leader(
      SentinelConfig config,
      VoteLedger ledger,
      HealthMonitor monitor,
      TopologyAcceptor acceptor,
      Reconciler reconciler,
      PendingChanges changes,
      long epoch,
      List<String> votedShards,
      long nowMs) {
    this.workedMs = nowMs;
    this.keepaliveMs = nowMs;
    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.acceptor = acceptor;
    this.reconciler = reconciler;
    this.changes = changes;
    this.causes = new LeaderCauses(monitor, reconciler);
    this.epoch = epoch;
    this.votedShards = votedShards;
  }

  public long epoch() {
    return epoch;
  }

  public Optional<FailoverStateMachine> machine(String shard) {
    return Optional.ofNullable(machines.get(shard));
  }

  /** Returns whether this leader gave up. A new election is needed, which it may win again. */
  public boolean hasFailed() {
    return failed;
  }

  /** Returns whether no work is in progress and none can be started in this epoch. */
  public boolean isIdle(LeaderPlan plan) {
    return machines.values().stream().noneMatch(FailoverStateMachine::isActive)
        && hasNoPendingRequests()
        && !hasStartable(plan);
  }

  /** Returns whether to end this epoch now, because its votes do not cover a pending failover. */
  public boolean needsNewVotes(LeaderPlan plan, long nowMs) {
    return !failed
        && proposal.isEmpty()
        && !isCollectingFailovers(nowMs)
        && plan.failovers().stream()
            .anyMatch(shard ->
                !isMasterStopped(shard)
                    && (isStartable(shard)
                        || hasNoPendingRequests()
                        || machine(shard.name())
                            .filter(FailoverStateMachine::isAbortedByCommit)
                            .isPresent()));
  }

  /**
   * Returns whether the shard's master is dead, or the voters grant it no lease. They resume their
   * grants at this epoch's first commit.
   */
  private boolean isMasterStopped(Shard shard) {
    return monitor.isMasterDead(shard) || revision == 0 && votedShards.contains(shard.name());
  }

  private boolean hasNoPendingRequests() {
    boolean areStateMachinesIdle =
        machines.values().stream().noneMatch(FailoverStateMachine::isFencing);
    boolean areSlotHandoversIdle = slotHandovers.stream().noneMatch(SlotHandover::isActive);

    return proposal.isEmpty() && areStateMachinesIdle && areSlotHandoversIdle;
  }

  private boolean hasStartable(LeaderPlan plan) {
    return plan.placement()
        || isUncommitted()
        || plan.failovers().stream().anyMatch(this::isStartable)
        || plan.handovers().stream().anyMatch(this::isStartable)
        || plan.isolated().stream().anyMatch(this::isStartable)
        || plan.reappointments().stream().anyMatch(this::isStartable)
        || plan.reshaping()
        || mayChangeSite(plan)
        || plan.ready().stream().anyMatch(move -> isStartable(move, ledger.committed()))
        || !plan.updates().isEmpty()
        || plan.sentinels().isPresent();
  }

  /** A change of the site reappoints every master, so it precedes all other work of its epoch. */
  private boolean mayChangeSite(LeaderPlan plan) {
    return plan.siteChange()
        && slotHandovers.isEmpty()
        && ledger.committed().shards().stream().allMatch(this::isStartable);
  }

  private boolean isStartable(Shard shard) {
    return shard.epoch() < epoch && !machines.containsKey(shard.name());
  }

  private boolean isStartable(SlotMove move, Topology committed) {
    return isStartable(committed.shard(move.from()).orElseThrow())
        && isStartable(committed.shard(move.to()).orElseThrow())
        && slotHandovers.stream().noneMatch(other -> other.move().equals(move));
  }

  private boolean isHandingOverSlots(Shard shard) {
    return slotHandovers.stream()
        .anyMatch(it -> it.isActive() && it.move().from().equals(shard.name()));
  }

  private boolean isUncommitted() {
    return ledger.accepted().version().isNewerThan(ledger.committed().version());
  }

  public void onFenceAck(FenceAck ack, long nowMs, Outbox out) {
    // If the shard's master is being changed, the reply is for that fence. It does not prove that
    // the shard's slots are free of locks, so a slot handover must not use it.
    machine(ack.shard())
        .ifPresentOrElse(
            machine -> machine.onFenceAck(ack, nowMs, out),
            () -> slotHandovers.forEach(handover -> handover.onFenceAck(ack, nowMs, out)));
  }

  public void onCaughtUp(CaughtUp caughtUp) {
    slotHandovers.forEach(handover -> handover.onCaughtUp(caughtUp));
  }

  /** Advances all work as far as possible. Returns a topology if one has just been committed. */
  public Optional<Topology> advance(LeaderPlan plan, long nowMs, Outbox out) {
    // Give up when blocked for longer than any lease lasts. A new epoch can restart all the work.
    if (!hasNoPendingRequests()) {
      workedMs = nowMs;
    } else if (nowMs - workedMs >= config.downAfterMs() + 2L * GIVE_UP_MS) {
      failed = true;
    }
    if (proposal.isPresent()) {
      // The copies' timeouts keep running during a slow commit, so their requests must be repeated.
      machines.values().stream()
          .filter(FailoverStateMachine::isFencing)
          .forEach(machine -> tick(machine, nowMs, out));
      tickSlotHandovers(plan, nowMs, out);
      return awaitAcceptance(proposal.get(), nowMs, out);
    }
    if (reconciler.topologyRecovery().isBehind() && !ledger.accepted().isNone()) {
      failed = true;
      return Optional.empty();
    }
    if (!adopted
        && !ledger.accepted().isNone()
        && TopologyRecovery.isRecoveryEpoch(epoch, ledger.accepted().version())) {
      return propose(
          TopologyRecovery.distrustReplicas(ledger.accepted(), epoch), List.of(), nowMs, out);
    }
    if (!adopted && isUncommitted()) {
      return propose(ledger.accepted(), List.of(), nowMs, out);
    }
    adopted = true;
    Topology base = ledger.committed();
    Optional<Topology> changed =
        mayChangeSite(plan) ? reconciler.siteChanges().next(base, epoch, nowMs) : Optional.empty();
    if (changed.isPresent()) {
      return propose(
          identify(changed.get()), ReshardRequests.gone(base, changed.get()), nowMs, out);
    }
    for (Shard shard : plan.failovers()) {
      if (isMasterStopped(shard) && !monitor.isPromised(shard, nowMs)) {
        start(shard, Reason.FAILOVER, Optional.empty(), nowMs, out);
      }
    }
    for (Shard shard : plan.handovers()) {
      start(shard, Reason.HANDOVER, reconciler.successor(shard), nowMs, out);
    }
    for (Shard shard : plan.isolated()) {
      // The answer to a slot handover's fence would look as if the master had given up its lease.
      if (!isHandingOverSlots(shard)) {
        start(shard, Reason.ISOLATION, Optional.empty(), nowMs, out);
      }
    }
    for (FailoverStateMachine machine : machines.values()) {
      if (machine.isActive()) {
        tick(machine, nowMs, out);
      }
    }
    handOverSlots(plan, nowMs, out);
    keepLeadership(plan, nowMs, out);
    return proposeReadyChanges(plan, nowMs, out);
  }

  private void tick(FailoverStateMachine machine, long nowMs, Outbox out) {
    machine.setPromotion(reconciler.operatorRequests().promotion(machine.shard().name()));
    machine.tick(nowMs, out);
    forgetFailedHandover(machine);
  }

  /** Repeats the vote request while a handover waits for copies, unless a failover is waiting. */
  private void keepLeadership(LeaderPlan plan, long nowMs, Outbox out) {
    boolean isHandingOver =
        slotHandovers.stream().anyMatch(SlotHandover::isActive)
            || machines.values().stream().anyMatch(it -> it.isPlanned() && it.isFencing());
    if (isHandingOver && nowMs - keepaliveMs >= KEEPALIVE_MS && !canFailOver(plan, nowMs)) {
      keepaliveMs = nowMs;
      RequestVote request =
          new RequestVote(config.control(), epoch, ledger.accepted().version(), List.of());
      monitor.peers().forEach(peer -> out.toSentinel(peer.control(), request));
    }
  }

  /**
   * Returns whether a failed master could be replaced now. A shard that waits for its copies must
   * not cut short the handovers of the others, because that can last for hours.
   */
  private boolean canFailOver(LeaderPlan plan, long nowMs) {
    return plan.failovers().stream().anyMatch(shard -> hasEnoughCopies(shard, nowMs));
  }

  private boolean hasEnoughCopies(Shard shard, long nowMs) {
    List<FenceQuorum.Answer> answers =
        FenceQuorum.Answer.allOf(
            monitor
                .copies(shard)
                .flatMap(copy -> copy.report().stream().filter(_ -> !copy.isAbsent()))
                .toList());
    return reconciler.operatorRequests().promotion(shard.name()).isPresent()
        || new FenceQuorum(config, monitor, shard).evaluateAnswers(answers, nowMs)
            != FenceQuorum.Verdict.WAIT;
  }

  private void handOverSlots(LeaderPlan plan, long nowMs, Outbox out) {
    Topology committed = ledger.committed();
    for (SlotMove move : plan.ready()) {
      if (isStartable(move, committed)) {
        Shard from = committed.shard(move.from()).orElseThrow();
        Shard to = committed.shard(move.to()).orElseThrow();
        slotHandovers.add(new SlotHandover(config, move, from, to, epoch, nowMs, out));
      }
    }
    tickSlotHandovers(plan, nowMs, out);
  }

  private void tickSlotHandovers(LeaderPlan plan, long nowMs, Outbox out) {
    for (SlotHandover handover : slotHandovers) {
      boolean released = handover.isReleasing();
      int failures = reconciler.reshardRequests().failures(handover.move());
      handover.tick(
          canFailOver(plan, nowMs)
              ? SlotHandover.MIN_TIMEOUT_MS
              : handover.timeoutMs(monitor, failures),
          nowMs,
          out);
      if (handover.isReleasing() && !released) {
        reconciler.reshardRequests().onMoveFailed(handover.move(), nowMs);
      }
    }
  }

  private void start(
      Shard shard, Reason reason, Optional<CopyLocation> successor, long nowMs, Outbox out) {
    if (isStartable(shard)) {
      FailoverStateMachine machine =
          new FailoverStateMachine(config, monitor, shard, epoch, reason, successor, nowMs, out);
      machines.put(shard.name(), machine);
      causes.onStart(machine, reason, nowMs);
    }
  }

  private void forgetFailedHandover(FailoverStateMachine machine) {
    if (machine.isPlanned() && machine.state() instanceof FailoverState.Aborted) {
      reconciler.clearHandoverRequest(machine.shard().name());
    }
  }

  private Optional<Topology> proposeReadyChanges(LeaderPlan plan, long nowMs, Outbox out) {
    Topology base = ledger.committed();
    if (base.isNone()) {
      return plan.placement() ? propose(place(nowMs), List.of(), nowMs, out) : Optional.empty();
    }
    if (isCollectingFailovers(nowMs)) {
      return Optional.empty();
    }
    List<Shard> appointed = new ArrayList<>();
    List<String> released = new ArrayList<>();
    for (FailoverStateMachine machine : machines.values()) {
      if (machine.state() instanceof Selected selected) {
        String name = machine.shard().name();
        Shard changed = selected.appoint(base.shard(name).orElseThrow(), epoch);
        if (selected.released()) {
          if (machine.isPlanned()) {
            changed = changed.withLosslessSinceEpoch(machine.shard().earliestLosslessEpoch());
          }
          released.add(name);
        }
        if (!selected.released() && acceptor.isBlocked(changed, nowMs)) {
          machine.onBlocked(out);
        } else {
          appointed.add(changed);
        }
      }
    }
    for (Shard shard : plan.reappointments()) {
      if (isStartable(shard) && !isHandingOverSlots(shard)) {
        appointed.add(shard.withMaster(shard.master(), shard.masterIncarnation(), epoch));
      }
    }
    Topology next = appointed.isEmpty() ? base : base.with(appointed.toArray(Shard[]::new));
    next = relocateUnusedShards(update(next, plan), plan, nowMs);
    for (SlotHandover handover : slotHandovers) {
      if (handover.isDecided()) {
        next = handover.decide(next);
      }
    }

    // As in Raft, a leader commits in its own epoch before it changes the voters. Otherwise two
    // leaders could start from the same group and commit with majorities that do not overlap.
    if (plan.sentinels().isPresent() && base.version().epoch() == epoch) {
      next = next.withSentinels(plan.sentinels().get());
    }
    // This comes last, because a reshard can change a setting of the group.
    next = reconciler.reshardRequests().next(next, epoch, nowMs);
    released.addAll(ReshardRequests.gone(base, next));
    return next.equals(base)
            && plan.sentinels().isEmpty()
            && !needsSettlement()
            && !mayVotersNeedSettlement(plan)
        ? Optional.empty()
        : propose(identify(next), released, nowMs, out);
  }

  /**
   * Returns whether to commit for voters that restart, because they suspend all grants until this
   * epoch has a commit. A running master without a lease suggests that one has already restarted.
   */
  private boolean mayVotersNeedSettlement(LeaderPlan plan) {
    if (revision > 0
        || machines.values().stream().anyMatch(FailoverStateMachine::isAbortableByCommit)) {
      return false;
    }
    // A commit would also void the votes for a failover that has yet to start.
    return plan.failovers().stream().noneMatch(this::isStartable)
        && (plan.isEmpty() && isIdle(plan)
            || ledger.committed().shards().stream().anyMatch(this::lacksLease));
  }

  /** Returns whether a running master has no lease, although this leader has not fenced it. */
  private boolean lacksLease(Shard shard) {
    return isStartable(shard)
        && !isHandingOverSlots(shard)
        && monitor.liveReport(shard, shard.master()).filter(it -> !it.leaseHeld()).isPresent();
  }

  /** Returns whether a running master needs a commit, even one without changes, for its lease. */
  private boolean needsSettlement() {
    return ledger.committed().shards().stream()
        .filter(monitor::awaitsSettlement)
        .anyMatch(shard -> machine(shard.name()).filter(FailoverStateMachine::isActive).isEmpty());
  }

  /**
   * Records the identity of the database, and of the processes that hold the data of each shard
   * with a new epoch.
   */
  private Topology identify(Topology next) {
    List<Shard> shards = next.shards().stream().map(this::recordProcesses).toList();
    // Old files have no ID. Derive it from the configuration, so that any leader computes the same.
    long id = config.sentinels().stream().map(Endpoint::toString).sorted().toList().hashCode();
    return next.withShards(shards)
        .withDatabaseId(next.databaseId() == Topology.NO_ID ? id | 1 : next.databaseId());
  }

  /**
   * Records which process holds each voter's data. The voters then stay trusted until they have
   * caught up with the master of the new epoch.
   */
  private Shard recordProcesses(Shard shard) {
    if (shard.epoch() == epoch
        && shard.voters().equals(Voters.of(shard.copies()))
        && ledger.committed().shard(shard.name()).isEmpty()) {
      return withAnnouncedProcesses(shard);
    }
    Shard before = ledger.committed().shard(shard.name()).orElse(shard);
    boolean isRecovery =
        machine(shard.name())
            .filter(
                it -> it.state() instanceof Selected selected && selected.recovery().isPresent())
            .isPresent();
    if (before.epoch() == shard.epoch() || isRecovery) {
      return shard;
    }
    Voters voters = shard.voters();
    for (String node : shard.voters().nodes()) {
      Optional<HealthReport> trusted =
          monitor
              .copy(shard.name(), node)
              .flatMap(CopyFailureDetector::report)
              // A restarted copy that has not resynced keeps the incarnation recorded for its
              // previous process.
              .filter(report -> report.progress().intact())
              .filter(report -> report.progress().isTrusted(before, node, report.incarnation()));
      if (trusted.isPresent()) {
        voters = voters.with(node, trusted.get().incarnation());
      } else if (voters.current().get(node) == Voters.ANY_PROCESS) {
        voters = voters.with(node, Voters.NO_PROCESS);
      }
    }
    return shard.withVoters(voters);
  }

  /**
   * Records the incarnations of the running processes in a new shard. This avoids another topology
   * change once the copies are in sync.
   */
  private Shard withAnnouncedProcesses(Shard shard) {
    Voters voters = shard.voters();
    for (String node : shard.voters().nodes()) {
      Optional<Members.Member> member = monitor.members().node(node);
      voters =
          member.isPresent() ? voters.with(node, member.get().announce().incarnation()) : voters;
    }
    return shard.withVoters(voters);
  }

  /**
   * Returns whether a failover has only just sent its fence requests. Masters that fail together
   * are replaced in one commit, because otherwise all but the first would wait for two commits.
   */
  private boolean isCollectingFailovers(long nowMs) {
    return machines.values().stream()
        .anyMatch(machine ->
            !machine.isPlanned()
                && machine.state() instanceof FailoverState.Fencing fencing
                && nowMs - fencing.sinceMs() < batchWaitMs(machine));
  }

  private static int batchWaitMs(FailoverStateMachine machine) {
    return machine.isAbortableByCommit() && machine.awaitsRunningCopies()
        ? MAX_ABORTABLE_BATCH_WAIT_MS
        : MAX_BATCH_WAIT_MS;
  }

  /**
   * Applies the planned changes of shards that keep their masters. A shard's voters must not change
   * during its failover, which counts the voters that it started with.
   */
  private Topology update(Topology topology, LeaderPlan plan) {
    List<Shard> changed = new ArrayList<>();
    for (LeaderPlan.Update update : plan.updates()) {
      String name = update.before().name();
      boolean isElecting = machine(name).filter(FailoverStateMachine::isActive).isPresent();
      boolean keepsVoters =
          update.after().voters().equals(update.before().voters())
              && update.after().copies().size() == update.before().copies().size();
      if ((!isElecting || keepsVoters)
          && topology.shard(name).equals(Optional.of(update.before()))) {
        changed.add(update.after());
      }
    }
    return changed.isEmpty() ? topology : topology.with(changed.toArray(Shard[]::new));
  }

  private Topology place(long nowMs) {
    return reconciler
        .topologyRecovery()
        .recovered(nowMs)
        .map(topology -> TopologyRecovery.distrustReplicas(topology, epoch))
        .orElseGet(() -> create(nowMs));
  }

  private Topology create(long nowMs) {
    List<Announce> nodes = monitor.members().availableNodes(nowMs).subList(0, config.nodes());
    Topology created =
        InitialPlacement.place(
                new TopologyVersion(epoch, 0), nodes, config.shards(), config.replicas())
            .withSite(config.isStandby() ? SiteState.NEW_STANDBY : SiteState.INITIAL)
            .withPlacement(config.placement());

    // The incarnation is a random number, so it can serve as the database ID.
    return created
        .withDatabaseId(config.incarnation() | 1)
        .withSentinels(
            AgreedSetting.ofNewDatabase(reconciler.groupChanges().current(nowMs))
                .createdAt(monitor.releases().initialLevel()));
  }

  private Optional<Topology> propose(
      Topology topology, List<String> released, long nowMs, Outbox out) {
    if (acceptor.isBlocked(topology, released, nowMs)) {
      return Optional.empty();
    }
    revision++;
    SentinelGroup group =
        monitor.electorate().forced().orElse(topology.sentinels()).withServingLevel();
    Topology proposed = topology.withSentinels(group).at(new TopologyVersion(epoch, revision));
    TopologyProposal next =
        new TopologyProposal(
            config,
            proposed,
            changes.propose(proposed, causes.of(ledger.committed(), proposed, nowMs), nowMs),
            monitor.electorate().votersOf(group),
            released,
            nowMs);
    out.persist(ledger.accept(next.topology()));
    next.send(nowMs, out);
    proposal = Optional.of(next);
    return awaitAcceptance(next, nowMs, out);
  }

  public void onAccepted(Accepted answer, long nowMs) {
    if (proposal.isEmpty() || !proposal.get().topology().version().equals(answer.version())) {
      return;
    }
    if (answer.granted()) {
      proposal.get().grant(answer.from());
    } else {
      proposal.get().onRefusal(answer.from(), monitor.sentinels(), nowMs);
    }
  }

  /** Returns whether a majority has agreed to the pending proposal, and is still writing it. */
  public boolean awaitsDisks(long nowMs) {
    return proposal.isPresent() && proposal.get().awaitsDisks(monitor.sentinels(), nowMs);
  }

  private Optional<Topology> awaitAcceptance(TopologyProposal pending, long nowMs, Outbox out) {
    if (ledger.isAcceptanceDurable(pending.topology().version())) {
      pending.grant(config.control());
    }
    if (pending.isAccepted()) {
      proposal = Optional.empty();
      adopted = true;
      Topology committed = pending.topology();
      for (FailoverStateMachine machine : machines.values()) {
        Optional<Shard> shard = committed.shard(machine.shard().name());
        if (shard.isEmpty() || shard.get().epoch() == epoch) {
          machine.onCommitted(out);
          machine.abort("the shard was removed or placed on another node", out);
          reconciler.clearHandoverRequest(machine.shard().name());
        }
      }
      machines.values().forEach(machine -> machine.onOtherCommit(out));
      slotHandovers.forEach(handover -> handover.onCommitted(committed));

      reconciler.reshardRequests().committed(committed);
      return Optional.of(committed);
    }
    if (pending.ageMs(nowMs) >= GIVE_UP_MS && !awaitsDisks(nowMs)) {
      failed = true;
    } else {
      pending.tick(nowMs, out);
    }
    return Optional.empty();
  }

  /** Aborts all active failovers and handovers because the leadership has ended. */
  public void abortFailovers(Outbox out) {
    for (FailoverStateMachine machine : machines.values()) {
      machine.abort("leadership ended", out);
    }
  }

  /** Moves failed shards that own no slots yet to another node. They have no data to wait for. */
  private Topology relocateUnusedShards(Topology topology, LeaderPlan plan, long nowMs) {
    Topology next = topology;
    for (Shard shard : plan.failovers()) {
      if (shard.epoch() < epoch
          && topology.shard(shard.name()).equals(Optional.of(shard))
          && slotHandovers.stream().noneMatch(it -> it.move().involvesShard(shard.name()))) {
        Optional<Shard> moved = reconciler.resharding().relocate(next, shard, epoch, nowMs);
        next = moved.filter(it -> !acceptor.isBlocked(it, nowMs)).map(next::with).orElse(next);
      }
    }
    return next;
  }
}
