package io.vedette.sentinel;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Propose;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.Vote;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.api.FailoverResult;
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
import io.vedette.sentinel.failover.Acceptor;
import io.vedette.sentinel.failover.Leader;
import io.vedette.sentinel.failover.Plan;
import io.vedette.sentinel.failover.Reconciler;
import io.vedette.sentinel.failover.ReplicaResyncTracker;
import io.vedette.sentinel.failover.TopologyPublisher;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import io.vedette.sentinel.monitor.MemberNames;
import io.vedette.sentinel.monitor.TickScheduler;
import io.vedette.sentinel.monitor.Tilt;
import io.vedette.sentinel.placement.MasterRebalancer;
import io.vedette.sentinel.placement.Resharding;
import io.vedette.sentinel.placement.SlotRebalancer;
import io.vedette.sentinel.view.CoreViews;
import io.vedette.sentinel.view.SentinelViews;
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

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final Tilt tilt;
  private final TickScheduler tickScheduler;
  private final HealthMonitor monitor;
  private final Election election;
  private final Acceptor acceptor;
  private final Reconciler reconciler;
  private final MasterRebalancer masterRebalancer;
  private final SlotRebalancer slotRebalancer;
  private final ReplicaResyncTracker resyncTracker;
  private final TopologyPublisher publisher;
  private final Outbox out = new Outbox();
  private final WriteAhead writeAhead = new WriteAhead();
  private Optional<Leader> leader = Optional.empty();
  private boolean diskStalled;

  /**
   * @param recovered the sum of the journal
   * @param random spreads the candidacies of several sentinels
   */
  public SentinelCore(
      SentinelConfig config, RandomGenerator random, LedgerState recovered, long nowMs) {
    this.config = config;
    ledger = new VoteLedger(recovered);
    tilt = new Tilt(Math.max(config.downAfterMs(), MIN_TILT_MS), nowMs);
    tickScheduler = new TickScheduler(config.checkIntervalMs(), nowMs);
    LeaseGrants promises = new LeaseGrants(nowMs, config.downAfterMs());
    monitor = new HealthMonitor(config, ledger, promises, nowMs);
    election = new Election(config, ledger, monitor, promises, random);
    acceptor = new Acceptor(config, ledger, monitor, promises);
    reconciler = new Reconciler(config, ledger, monitor);
    masterRebalancer = new MasterRebalancer(config, ledger, monitor, nowMs);
    slotRebalancer = new SlotRebalancer(config, ledger, monitor, nowMs);
    resyncTracker = new ReplicaResyncTracker(config.failoverTimeoutMs());
    publisher = new TopologyPublisher(config, monitor);
    monitor.follow(ledger.committed(), nowMs, out);
  }

  public List<Effect> onMessage(ToSentinel message, long nowMs) {
    passTime(nowMs);
    switch (message) {
      case Announce m -> {
        monitor.onAnnounce(m, nowMs, out);
        if (m.leaving() && m.database().equals(config.database())) {
          relieve(m.name(), nowMs);
        }
      }
      case HealthReport m -> monitor.onReport(m, nowMs, out);
      case DownVotes m -> monitor.onDownVotes(m, nowMs, out);
      case RequestVote m -> election.onRequestVote(m, unfit(), nowMs, out);
      case Vote m -> election.onVote(m, nowMs, out);
      case Propose m -> {
        if (acceptor.onPropose(m, unfit(), nowMs, out)) {
          election.onLeaderAtWork(m.topology().version().epoch(), nowMs);
        }
      }
      case FenceAck m -> leader.ifPresent(l -> l.onFenceAck(m, nowMs, out));
      case CaughtUp m -> leader.ifPresent(l -> l.onCaughtUp(m));
      case Accepted m -> {
        ledger.observe(m.epoch());
        leader.ifPresent(l -> l.onAccepted(m));
      }
      case TopologyUpdate m -> learn(m.topology(), Optional.of(m.from()), nowMs);
    }
    // Of these there are thousands a second where there are many shards, and a tick is never far.
    return message instanceof HealthReport || message instanceof Announce
        ? effects(nowMs)
        : act(nowMs);
  }

  /** The connection to a copy's port is established. */
  public List<Effect> onLivenessConnectionOpened(Endpoint endpoint, long nowMs) {
    passTime(nowMs);
    monitor.onLivenessConnectionOpened(endpoint);
    return act(nowMs);
  }

  /** The connection closed; the actor is connecting again. */
  public List<Effect> onLivenessConnectionClosed(Endpoint endpoint, long nowMs) {
    passTime(nowMs);
    monitor.onLivenessConnectionClosed(endpoint, nowMs, out);
    return act(nowMs);
  }

  /** The host answered that nobody listens on that port: the process is gone. */
  public List<Effect> onLivenessConnectionRefused(Endpoint endpoint, long nowMs) {
    passTime(nowMs);
    // Each copy of a dead node is refused ten times a second, and to act looks at all shards.
    return monitor.onLivenessConnectionRefused(endpoint) ? act(nowMs) : effects(nowMs);
  }

  /** Lets time pass; the first call also starts the conversation. */
  public List<Effect> tick(long nowMs) {
    passTime(nowMs);
    writeAhead.tick(nowMs);
    if (!monitor.tick(nowMs, out)) {
      tickScheduler.alert(nowMs);
    }
    resyncTracker.tick(ledger.committed(), monitor, nowMs, out);
    List<Effect> effects = act(nowMs);
    tickScheduler.ticked(nowMs);
    monitor.expectSleep(tickScheduler.dueMs() - nowMs);
    return effects;
  }

  /** When {@link #tick} is to be called next; any input may make that sooner. */
  public long tickDueMs() {
    return tickScheduler.dueMs();
  }

  /**
   * The disk refuses what is to be persisted, and is asked again and again; or it takes it.
   *
   * @param reason what it says; empty when all is well
   */
  public List<Effect> onDiskTrouble(String reason, long nowMs) {
    writeAhead.onTrouble(reason);
    return tick(nowMs);
  }

  /** The events of the last {@link Effect.Persist} are on disk. */
  public List<Effect> onPersisted(long nowMs) {
    passTime(nowMs);
    ledger.onPersisted(writeAhead.onPersisted());
    List<Effect> free = writeAhead.release(nowMs);
    free.addAll(act(nowMs));
    return free;
  }

  /**
   * Begins a planned failover without loss, or says why not. The effects follow with {@link #tick}.
   */
  public FailoverResult requestFailover(String shardName, long nowMs) {
    Optional<Shard> shard = ledger.committed().shard(shardName);
    if (shard.isEmpty()) {
      return FailoverResult.UNKNOWN_SHARD;
    }
    boolean running =
        leader.flatMap(l -> l.machine(shardName)).map(m -> m.isActive()).orElse(false);
    if (running || reconciler.isHandoverRequested(shardName)) {
      return FailoverResult.IN_PROGRESS;
    }
    boolean good =
        shard.get().replicas().stream()
            .flatMap(copy -> monitor.copy(shardName, copy.node()).stream())
            .filter(copy -> !copy.isDown())
            .flatMap(copy -> copy.report().stream())
            .anyMatch(r -> r.linkUp() && r.progress().intact() && r.priority() != 0);
    if (!good) {
      return FailoverResult.NO_GOOD_REPLICA;
    }
    reconciler.requestHandover(shardName, Optional.empty(), nowMs);
    tickScheduler.alert(nowMs);
    return FailoverResult.STARTED;
  }

  /**
   * Has the database get another number of shards. What follows comes with {@link #tick}.
   *
   * @param shards or {@link Resharding#SAME}: as many, but better balanced
   * @return why it can't, code word first; empty if it begins
   */
  public Optional<String> requestReshard(int shards, long nowMs) {
    Optional<String> refusal =
        reconciler.resharding().rejectionReason(ledger.committed(), shards, nowMs);
    if (refusal.isEmpty()) {
      reconciler.reshardRequests().request(shards, nowMs);
    }
    return refusal;
  }

  /** Has copies spread over nodes that have joined, without waiting until all has been well. */
  public void spreadCopies(long nowMs) {
    reconciler.copyPlacement().spread(nowMs);
  }

  /** Has slots stay where they are; those that were being copied are copied no more. */
  public void cancelReshard(long nowMs) {
    if (!ledger.committed().moves().isEmpty()) {
      reconciler.reshardRequests().requestCancel(nowMs);
    }
  }

  /** These settings of the database hold, by the names of their directives. */
  public void onSettings(Map<String, String> settings) {
    monitor.desiredState().applySettings(settings);
  }

  /** A node is about to end: its masters go to others, as soon as there are good ones. */
  private void relieve(String node, long nowMs) {
    ledger.committed().shards().stream()
        .filter(shard -> shard.master().equals(node))
        .forEach(shard -> requestFailover(shard.name(), nowMs));
  }

  /** The durable state as of now, for snapshots. */
  public LedgerState ledger() {
    return ledger.state();
  }

  public SentinelViews views(long nowMs) {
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

  private void passTime(long nowMs) {
    boolean before = tilt.isActive();
    tilt.onInput(nowMs);
    if (!before && tilt.isActive()) {
      out.emit("+tilt", "#tilt mode entered");
    } else if (tilt.tryExit(nowMs)) {
      out.emit("-tilt", "#tilt mode exited");
    }
  }

  /** Why this sentinel may promise nothing now: neither vote nor stand nor accept. */
  private Optional<VoteRejection> unfit() {
    if (tilt.isActive()) {
      return Optional.of(VoteRejection.TILTED);
    }
    return writeAhead.isStalled() ? Optional.of(VoteRejection.DISK_STALLED) : Optional.empty();
  }

  private List<Effect> act(long nowMs) {
    monitor.evaluateHealth(tilt.isActive(), nowMs, out);
    reportDiskStall(nowMs);
    if (unfit().isPresent()) {
      endLeadership();
      election.stepDown(nowMs, 0);
    } else {
      standAndLead(nowMs);
    }
    if (unfit().isPresent()
        || !(election.state() instanceof ElectionState.Following)
        || ledger.committed().isNone()
        || !ledger.committed().moves().isEmpty()) {
      tickScheduler.alert(nowMs);
    }
    return effects(nowMs);
  }

  /** What an input has led to, as far as it may happen now. */
  private List<Effect> effects(long nowMs) {
    List<Effect> effects = out.drain();
    for (Effect effect : effects) {
      boolean isRoutine =
          effect instanceof Effect.Send send
              && (send.message() instanceof HealthCheck || send.message() instanceof DownVotes);
      if (!isRoutine) {
        tickScheduler.alert(nowMs);
      }
    }
    return writeAhead.pass(effects, nowMs);
  }

  private void reportDiskStall(long nowMs) {
    if (writeAhead.isStalled() != diskStalled) {
      diskStalled = !diskStalled;
      out.emit(
          diskStalled ? "+disk-stalled" : "-disk-stalled",
          diskStalled ? "#voting suspended: " + writeAhead.stallReason(nowMs) : "#voting resumed");
    }
  }

  private void standAndLead(long nowMs) {
    Plan plan = reconciler.assess(nowMs);
    if (!plan.isEmpty()) {
      tickScheduler.alert(nowMs);
    }
    spread(!plan.isEmpty(), nowMs);
    Object circumstances = reconciler.circumstances(plan, nowMs);
    election.consider(
        !plan.isEmpty(), plan.shardsToFailOver(), reconciler.isAsked(), circumstances, nowMs, out);
    if (election.leading().isEmpty()) {
      endLeadership();
    } else {
      lead(election.leading().getAsLong(), plan, nowMs);
    }
  }

  private void spread(boolean isBusy, long nowMs) {
    masterRebalancer
        .consider(isBusy, nowMs)
        .ifPresent(
            move -> {
              out.emit("+spread", MemberNames.replica(move.shard(), move.to()));
              reconciler.requestHandover(move.shard().name(), Optional.of(move.to().node()), nowMs);
            });
    if (slotRebalancer.isDue(isBusy, nowMs)) {
      Optional<String> refusal = requestReshard(Resharding.SAME, nowMs);
      out.emit(
          refusal.isEmpty() ? "+balance" : "-balance", "#" + refusal.orElse("rebalancing started"));
    }
  }

  private void lead(long epoch, Plan plan, long nowMs) {
    if (leader.isEmpty() || leader.get().epoch() != epoch) {
      endLeadership();
      leader = Optional.of(new Leader(config, ledger, monitor, acceptor, reconciler, epoch, nowMs));
    }
    Leader leading = leader.get();
    Plan now = plan;
    Optional<Topology> committed = leading.advance(now, nowMs, out);
    while (committed.isPresent()) {
      publisher.sendToAll(committed.get(), nowMs, out);
      learn(committed.get(), Optional.empty(), nowMs);
      now = reconciler.assess(nowMs);
      committed = leading.advance(now, nowMs, out);
    }
    if (leading.hasFailed() || leading.isIdle(now)) {
      endLeadership();
      boolean workLeft = leading.hasFailed() || !now.isEmpty();
      election.stepDown(nowMs, workLeft ? FAILED_LEADER_PAUSE_MS : 0);
    }
  }

  private void endLeadership() {
    leader.ifPresent(ended -> ended.abortFailovers(out));
    leader = Optional.empty();
  }

  /**
   * @param from the sentinel that told; empty when this one led the change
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
    out.persist(event);
  }
}
