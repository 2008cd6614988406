package io.vedette.sentinel.failover;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.FenceAck;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.failover.FailoverState.Selected;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.Members.Member;
import io.vedette.sentinel.placement.CopyPlacement;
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
  private static final int GIVE_UP_MS = 1_000;
  private static final int MAX_BATCH_WAIT_MS = 40;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final TopologyAcceptor acceptor;
  private final Reconciler reconciler;
  private final long epoch;
  private final Map<String, FailoverStateMachine> machines = new LinkedHashMap<>();
  private final List<SlotHandover> slotHandovers = new ArrayList<>();
  private final List<CopyRemoval> removals = new ArrayList<>();
  private long revision;
  private Optional<TopologyProposal> proposal = Optional.empty();
  private boolean failed;
  private boolean adopted;

  /** When this leader was last waiting for a reply; initially, when it was elected. */
  private long workedMs;

  public Leader(
      SentinelConfig config,
      VoteLedger ledger,
      HealthMonitor monitor,
      TopologyAcceptor acceptor,
      Reconciler reconciler,
      long epoch,
      long nowMs) {
    this.workedMs = nowMs;
    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.acceptor = acceptor;
    this.reconciler = reconciler;
    this.epoch = epoch;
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
        && awaitsNoAnswer()
        && !hasStartable(plan);
  }

  private boolean awaitsNoAnswer() {
    boolean machinesRest =
        machines.values().stream().noneMatch(each -> each.state() instanceof FailoverState.Fencing);
    boolean slotsRest = slotHandovers.stream().noneMatch(SlotHandover::isActive);
    boolean copiesRest = removals.stream().noneMatch(CopyRemoval::isActive);
    return proposal.isEmpty() && machinesRest && slotsRest && copiesRest;
  }

  private boolean hasStartable(LeaderPlan plan) {
    return plan.placement()
        || isUncommitted()
        || plan.failovers().stream().anyMatch(this::isStartable)
        || plan.handovers().stream().anyMatch(this::isStartable)
        || plan.reappointments().stream().anyMatch(this::isStartable)
        || plan.reshaping()
        || plan.ready().stream().anyMatch(move -> isStartable(move, ledger.committed()))
        || !plan.placed().isEmpty()
        || plan.dropped().filter(this::isStartable).isPresent();
  }

  private boolean isStartable(CopyPlacement.Drop drop) {
    return removals.stream().noneMatch(removal -> removal.concerns(drop));
  }

  private boolean isStartable(Shard shard) {
    return shard.epoch() < epoch && !machines.containsKey(shard.name());
  }

  private boolean isStartable(SlotMove move, Topology committed) {
    return isStartable(committed.shard(move.from()).orElseThrow())
        && isStartable(committed.shard(move.to()).orElseThrow())
        && slotHandovers.stream().noneMatch(other -> other.move().equals(move));
  }

  private boolean isUncommitted() {
    return ledger.accepted().version().isNewerThan(ledger.committed().version());
  }

  public void onFenceAck(FenceAck ack, long nowMs, Outbox out) {
    machine(ack.shard()).ifPresent(machine -> machine.onFenceAck(ack, nowMs, out));
    slotHandovers.forEach(handover -> handover.onFenceAck(ack, nowMs, out));
    removals.forEach(removal -> removal.onFenceAck(ack));
  }

  public void onCaughtUp(CaughtUp caughtUp) {
    slotHandovers.forEach(handover -> handover.onCaughtUp(caughtUp));
  }

  /** Advances all work as far as possible. Returns a topology if one has just been committed. */
  public Optional<Topology> advance(LeaderPlan plan, long nowMs, Outbox out) {
    // Give up when blocked for longer than any lease lasts. A new epoch can restart all the work.
    if (!awaitsNoAnswer()) {
      workedMs = nowMs;
    } else if (nowMs - workedMs >= config.downAfterMs() + 2L * GIVE_UP_MS) {
      failed = true;
    }
    if (proposal.isPresent()) {
      return awaitAcceptance(proposal.get(), nowMs, out);
    }
    if (!adopted && isUncommitted()) {
      return propose(ledger.accepted(), List.of(), nowMs, out);
    }
    adopted = true;
    for (Shard shard : plan.failovers()) {
      start(shard, false, nowMs, out);
    }
    for (Shard shard : plan.handovers()) {
      start(shard, true, nowMs, out);
    }
    for (FailoverStateMachine machine : machines.values()) {
      if (machine.isActive()) {
        machine.tick(nowMs, out);
        forgetFailedHandover(machine);
      }
    }
    handOverSlots(plan, nowMs, out);
    removeCopies(plan, nowMs, out);
    return proposeWhatIsReady(plan, nowMs, out);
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
    for (SlotHandover handover : slotHandovers) {
      boolean released = handover.isReleasing();
      handover.tick(nowMs, out);
      if (handover.isReleasing() && !released) {
        reconciler.reshardRequests().onMoveFailed(handover.move(), nowMs);
      }
    }
  }

  private void removeCopies(LeaderPlan plan, long nowMs, Outbox out) {
    plan.dropped()
        .filter(this::isStartable)
        .ifPresent(
            drop -> {
              Shard shard = ledger.committed().shard(drop.shard()).orElseThrow();
              removals.add(new CopyRemoval(config, monitor, shard, drop, epoch, nowMs, out));
            });
    for (CopyRemoval removal : removals) {
      if (removal.isActive()) {
        removal.tick(nowMs, out);
        if (removal.hasFailed()) {
          reconciler.copyPlacement().onRemovalFailed(nowMs);
        }
      }
    }
  }

  private void start(Shard shard, boolean planned, long nowMs, Outbox out) {
    if (isStartable(shard)) {
      machines.put(
          shard.name(),
          new FailoverStateMachine(
              config,
              monitor,
              shard,
              epoch,
              planned,
              planned ? reconciler.successor(shard.name()) : Optional.empty(),
              nowMs,
              out));
    }
  }

  private void forgetFailedHandover(FailoverStateMachine machine) {
    if (machine.isPlanned() && machine.state() instanceof FailoverState.Aborted) {
      reconciler.clearHandoverRequest(machine.shard().name());
    }
  }

  private Optional<Topology> proposeWhatIsReady(LeaderPlan plan, long nowMs, Outbox out) {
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
      if (machine.state() instanceof Selected(var node, var incarnation, boolean isReleased)) {
        String name = machine.shard().name();
        Shard changed = base.shard(name).orElseThrow().withMaster(node, incarnation, epoch);
        if (isReleased) {
          released.add(name);
        }
        if (!isReleased && acceptor.isBlocked(changed, nowMs)) {
          machine.onBlocked(out);
        } else {
          appointed.add(changed);
        }
      }
    }
    for (Shard shard : plan.reappointments()) {
      if (isStartable(shard)) {
        appointed.add(shard.withMaster(shard.master(), shard.masterIncarnation(), epoch));
      }
    }
    Topology next = appointed.isEmpty() ? base : base.with(appointed.toArray(Shard[]::new));
    next = place(next, plan);
    for (SlotHandover handover : slotHandovers) {
      if (handover.isDecided()) {
        next = handover.decide(next);
      }
    }
    for (CopyRemoval removal : removals) {
      next = removal.decide(next);
    }
    next = reconciler.reshardRequests().next(next, epoch, nowMs);
    released.addAll(ReshardRequests.gone(base, next));
    return next.equals(base) ? Optional.empty() : propose(next, released, nowMs, out);
  }

  /**
   * Returns whether a failover has only just sent its fences. Masters that fail together are
   * replaced in one commit, because all but the first would otherwise wait for two.
   */
  private boolean isCollectingFailovers(long nowMs) {
    return machines.values().stream()
        .anyMatch(
            machine ->
                !machine.isPlanned()
                    && machine.state() instanceof FailoverState.Fencing fencing
                    && nowMs - fencing.sinceMs() < MAX_BATCH_WAIT_MS);
  }

  private static Topology place(Topology topology, LeaderPlan plan) {
    Topology next = topology;
    for (Map.Entry<String, List<CopyLocation>> placed : plan.placed().entrySet()) {
      Shard shard = next.shard(placed.getKey()).orElseThrow();
      for (CopyLocation copy : placed.getValue()) {
        shard = shard.withCopy(copy);
      }
      next = next.with(shard);
    }
    return next;
  }

  private Topology place(long nowMs) {
    List<Announce> nodes =
        monitor.members().nodes().stream()
            .filter(node -> node.isFresh(nowMs))
            .map(Member::announce)
            .limit(config.nodes())
            .toList();
    return InitialPlacement.place(
        new TopologyVersion(epoch, 0), nodes, config.shards(), config.replicas());
  }

  private Optional<Topology> propose(
      Topology topology, List<String> released, long nowMs, Outbox out) {
    if (acceptor.isBlocked(topology, released, nowMs)) {
      return Optional.empty();
    }
    revision++;
    TopologyProposal next =
        new TopologyProposal(
            config, topology.at(new TopologyVersion(epoch, revision)), released, nowMs);
    out.persist(ledger.accept(next.topology()));
    next.send(nowMs, out);
    proposal = Optional.of(next);
    return awaitAcceptance(next, nowMs, out);
  }

  public void onAccepted(Accepted answer) {
    if (answer.granted()
        && proposal.isPresent()
        && proposal.get().topology().version().equals(answer.version())) {
      proposal.get().grant(answer.from());
    }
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
          reconciler.clearHandoverRequest(machine.shard().name());
        }
      }
      slotHandovers.forEach(handover -> handover.onCommitted(committed));
      removals.forEach(removal -> removal.onCommitted(committed, out));
      reconciler.reshardRequests().committed(committed);
      return Optional.of(committed);
    }
    if (pending.ageMs(nowMs) >= GIVE_UP_MS) {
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
}
