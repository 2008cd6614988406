package io.vedette.sentinel.failover;

import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.failover.FailoverState.Aborted;
import io.vedette.sentinel.failover.FailoverState.Fencing;
import io.vedette.sentinel.failover.FailoverState.Promoted;
import io.vedette.sentinel.failover.FailoverState.Selected;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.MemberNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the master of one shard in one epoch. Run by the leader of that epoch.
 *
 * <p>Copies are fenced before the new master is selected. A fenced copy accepts nothing more from
 * the old master, so no copy can overtake the selected one. In a handover (planned switch), the old
 * master fences itself first and the successor catches up with it, so no write is lost.
 *
 * <p>A replica forgets its fence when it restarts. Outside a handover, the replicas are therefore
 * fenced only after the old master has stopped confirming writes: it is dead, its lease has
 * expired, or it has answered its own fence. If it holds a lease from the replicas instead, they
 * delay their answers until that has expired.
 *
 * <table>
 *   <caption>Transitions</caption>
 *   <tr><th>From</th><th>Event</th><th>To</th></tr>
 *   <tr><td>Fencing</td><td>enough replies (see {@link FenceQuorum})</td><td>Selected: the copy
 *     with the most data</td></tr>
 *   <tr><td>Fencing</td><td>that copy has priority 0</td><td>Fencing: another copy catches up from
 *     it</td></tr>
 *   <tr><td>Fencing</td><td>the copy that an operator has named replies</td><td>Selected: that
 *     copy</td></tr>
 *   <tr><td>Fencing (isolated master)</td><td>master fenced, a quorum of replicas
 *     reply</td><td>Selected: the replica with the most data, lease released</td></tr>
 *   <tr><td>Fencing (handover)</td><td>master fenced, a replica has caught up</td><td>Selected:
 *     that replica, lease released</td></tr>
 *   <tr><td>Fencing</td><td>timeout, master alive</td><td>Selected: the same master, which lifts
 *     the fences</td></tr>
 *   <tr><td>Fencing</td><td>timeout, or no eligible copy</td><td>Aborted</td></tr>
 *   <tr><td>Selected</td><td>master is back and holds a lease</td><td>Selected: the same
 *     master</td></tr>
 *   <tr><td>Selected</td><td>topology committed</td><td>Promoted</td></tr>
 *   <tr><td>Selected</td><td>leadership lost, or votes settled</td><td>Aborted</td></tr>
 * </table>
 */
public final class FailoverStateMachine {
  /** Why the master is replaced. */
  public enum Reason {
    /** The master is objectively down. */
    FAILOVER,
    /** The master serves, and its successor can catch up with it. */
    HANDOVER,
    /** The master answers the sentinels, but its replicas cannot catch up with it. */
    ISOLATION
  }

  /** How long after the first reply to keep waiting for more copies, if enough have replied. */
  static final int LATE_ACK_WAIT_MS = 300;

  private static final int REFENCE_MS = 20;
  private static final int GIVE_UP_MS = 1_500;

  /** A master finishes its transactions before it hands over, which takes several fsyncs. */
  private static final int SLOW_DISK_HANDOVER_MS = 10_000;

  private static final Aborted OUTDATED = new Aborted("the fences are outdated");

  private final SentinelConfig config;
  private final HealthMonitor monitor;
  private final Shard shard;
  private final long epoch;
  private final Reason reason;
  private final boolean reliesOnVotes;
  private final Optional<CopyLocation> successor;
  private Optional<OperatorRequest.Promote> promotion = Optional.empty();
  private Optional<MasterSelection.CatchUp> catchUp = Optional.empty();
  private FailoverState state;
  private boolean hasLosslessQuorum;

  /**
   * @param shard the shard as committed before the change
   * @param successor the node that is to take over in a handover; empty for any
   */
  public FailoverStateMachine(
      SentinelConfig config,
      HealthMonitor monitor,
      Shard shard,
      long epoch,
      Reason reason,
      Optional<CopyLocation> successor,
      long nowMs,
      Outbox out) {
    this.config = config;
    this.monitor = monitor;
    this.shard = shard;
    this.epoch = epoch;
    this.reason = reason;
    this.reliesOnVotes = reason == Reason.FAILOVER && !monitor.isMasterDead(shard);
    this.successor = successor;
    this.state = new Fencing(nowMs, nowMs, -1, Map.of());
    out.emit("+failover-state-select-slave", MemberNames.master(shard));
    sendFences(out);
  }

  public Shard shard() {
    return shard;
  }

  public FailoverState state() {
    return state;
  }

  public boolean isPlanned() {
    return reason == Reason.HANDOVER;
  }

  /** Returns whether the election proves that the selected copy has every write of a majority. */
  boolean hasLosslessQuorum() {
    return hasLosslessQuorum;
  }

  boolean isFencing() {
    return state instanceof Fencing;
  }

  /** Returns whether the change is still in progress: neither committed nor aborted. */
  public boolean isActive() {
    return state instanceof Fencing || state instanceof Selected;
  }

  /**
   * Sets the operator's choice, which applies if the master is cut off, or no copy can be elected
   * safely.
   */
  void setPromotion(Optional<OperatorRequest.Promote> request) {
    promotion = request;
  }

  private void sendFences(Outbox out) {
    for (CopyLocation copy : shard.copies()) {
      if (shouldFence(copy)) {
        Optional<Fence.Source> source =
            catchUp
                .filter(it -> List.of(it.source().node(), it.follower()).contains(copy.node()))
                .map(it -> new Fence.Source(it.source().node(), it.source().incarnation()));
        out.toNode(
            copy.control(),
            new Fence(
                config.control(), shard.name(), epoch, isPlanned(), false, source, reliesOnVotes));
      }
    }
  }

  /** Returns whether to fence this copy now. The failed master process is left out. */
  private boolean shouldFence(CopyLocation copy) {
    if (awaitsIsolatedMaster()) {
      return copy.node().equals(shard.master());
    }
    if (reason != Reason.FAILOVER || !copy.node().equals(shard.master())) {
      return true;
    }
    return monitor
        .copy(shard.name(), copy.node())
        .map(seen -> seen.isRestartedMaster(shard))
        .orElse(false);
  }

  private boolean awaitsIsolatedMaster() {
    return reason == Reason.ISOLATION
        && state instanceof Fencing fencing
        && fencedMaster(fencing).isEmpty();
  }

  public void onFenceAck(FenceAck ack, long nowMs, Outbox out) {
    if (!(state instanceof Fencing fencing) || ack.asked() != epoch) {
      return;
    }
    if (ack.epoch() > epoch) {
      transitionTo(new Aborted("a shard copy is already fenced at epoch " + ack.epoch()), out);
      return;
    }
    if (shard.copy(ack.node()).isEmpty() || isReplacedProcess(ack)) {
      return;
    }
    Map<String, FenceAck> answers = new HashMap<>(fencing.answers());
    answers.put(ack.node(), ack);
    long first = fencing.firstAnswerMs() < 0 ? nowMs : fencing.firstAnswerMs();
    boolean awaitedMaster = awaitsIsolatedMaster();
    transitionTo(new Fencing(fencing.sinceMs(), fencing.sentMs(), first, answers), out);
    if (awaitedMaster && !awaitsIsolatedMaster()) {
      sendFences(out);
    }
    decide(nowMs, out);
  }

  private boolean isReplacedProcess(FenceAck ack) {
    return reason == Reason.FAILOVER && shard.isMaster(ack.node(), ack.incarnation());
  }

  public void tick(long nowMs, Outbox out) {

    decide(nowMs, out);
    if (!(state instanceof Fencing fencing)) {
      return;
    }
    if (nowMs - fencing.sinceMs() >= timeoutMs()) {
      giveUp(out);
    } else if (nowMs - fencing.sentMs() >= REFENCE_MS) {
      sendFences(out);
      transitionTo(
          new Fencing(fencing.sinceMs(), nowMs, fencing.firstAnswerMs(), fencing.answers()), out);
    }
  }

  private int timeoutMs() {
    return isPlanned()
            && monitor.hasSlowDisk(shard, shard.master())
            && monitor.replicas().hasHandoverCandidate(shard)
            && successor
                .flatMap(it -> monitor.copy(shard.name(), it.node()))
                .filter(CopyFailureDetector::isDown)
                .isEmpty()
        ? SLOW_DISK_HANDOVER_MS
        : GIVE_UP_MS;
  }

  /**
   * Ends a failover whose old master may be running. The commit lets the voters resume their lease
   * grants, so that master could confirm writes with a replica that has forgotten its fence.
   */
  void onOtherCommit(Outbox out) {
    if (isAbortableByCommit()) {
      transitionTo(OUTDATED, out);
    }
  }

  boolean isAbortableByCommit() {
    return reliesOnVotes && isActive();
  }

  boolean isAbortedByCommit() {
    return state.equals(OUTDATED);
  }

  /** Returns whether a copy that answers health checks has yet to answer the fence. */
  boolean awaitsRunningCopies() {
    return state instanceof Fencing fencing
        && expectedCopies(fencing).anyMatch(copy -> !copy.isDown());
  }

  private void decide(long nowMs, Outbox out) {
    if (state instanceof Fencing fencing) {
      switch (reason) {
        case FAILOVER -> decideFailover(fencing, nowMs, out);
        case HANDOVER -> fencedMaster(fencing).ifPresent(ack -> decideHandover(fencing, ack, out));
        case ISOLATION ->
            fencedMaster(fencing).ifPresent(_ -> decideIsolation(fencing, nowMs, out));
      }
    }
  }

  private void decideFailover(Fencing fencing, long nowMs, Outbox out) {
    MasterSelection selection = selection(fencing.answers().values(), nowMs);
    FenceQuorum.Verdict verdict = selection.verdict();
    if (verdict != FenceQuorum.Verdict.ALL_COPIES && awaitsLateFenceAcks(fencing, nowMs)) {
      return;
    }
    Optional<Selected> next =
        selection.select(verdict).or(() -> promotion.flatMap(selection::force));
    if (next.isPresent()) {
      hasLosslessQuorum = verdict.isLossless() && promotion.isEmpty();
      select(next.get(), out);
    } else if (verdict != FenceQuorum.Verdict.WAIT) {
      catchUp = selection.catchUp();
      // A copy without a vote may be the only one that can be promoted.
      if (catchUp.isEmpty() && expectedCopies(fencing).findAny().isEmpty()) {
        transitionTo(new Aborted("no good replica"), out);
      }
    }
  }

  /**
   * Selects a successor for an isolated master. The master's own reply is ignored, because the
   * replicas cannot catch up with it.
   */
  private void decideIsolation(Fencing fencing, long nowMs, Outbox out) {
    if (awaitsLateFenceAcks(fencing, nowMs)) {
      return;
    }
    MasterSelection selection = selection(replicaAnswers(fencing), nowMs);
    hasLosslessQuorum = selection.verdict().isLossless() && promotion.isEmpty();
    catchUp = selection.catchUp();
    selection
        .selectSuccessor()
        .filter(best -> promotion.stream().allMatch(choice -> choice.node().equals(best.node())))
        .or(() -> promotion.flatMap(selection(fencing.answers().values(), nowMs)::force))
        .ifPresent(next -> select(next.asReleased(), out));
  }

  private MasterSelection selection(Collection<FenceAck> answers, long nowMs) {
    return new MasterSelection(new FenceQuorum(config, monitor, shard), answers, epoch, nowMs);
  }

  /** Returns whether a running voter, which may have more unconfirmed writes, is about to reply. */
  private boolean awaitsLateFenceAcks(Fencing fencing, long nowMs) {
    return nowMs - fencing.firstAnswerMs() < LATE_ACK_WAIT_MS
        && expectedCopies(fencing)
            .filter(copy -> !copy.isDown())
            .anyMatch(copy -> shard.voters().contains(copy.copy().node()));
  }

  /** Returns the running copies that have yet to answer the fence. */
  private Stream<CopyFailureDetector> expectedCopies(Fencing fencing) {
    return monitor
        .copies(shard)
        .filter(copy -> shouldFence(copy.copy()) && !copy.isAbsent())
        .filter(copy -> !fencing.answers().containsKey(copy.copy().node()));
  }

  private Optional<FenceAck> fencedMaster(Fencing fencing) {
    return Optional.ofNullable(fencing.answers().get(shard.master()))
        .filter(ack -> ack.incarnation() == shard.masterIncarnation());
  }

  private List<FenceAck> replicaAnswers(Fencing fencing) {
    return fencing.answers().values().stream()
        .filter(answer -> !answer.node().equals(shard.master()))
        .toList();
  }

  private void decideHandover(Fencing fencing, FenceAck master, Outbox out) {
    List<FenceAck> caughtUp =
        replicaAnswers(fencing).stream()
            .filter(answer -> maySucceed(answer.node()))
            .filter(answer -> isWantedSuccessor(answer.node()))
            .filter(answer -> hasAllOf(master.progress(), answer.progress()))
            .toList();
    ReplicaSelector.select(caughtUp)
        .map(best -> new Selected(best.node(), best.incarnation(), true, Optional.empty()))
        .ifPresent(next -> select(next, out));
  }

  private boolean isWantedSuccessor(String node) {
    return successor.isPresent()
        ? successor.get().node().equals(node)
        : monitor.hasWorkingDisk(shard, node)
            || !monitor.replicas().hasCandidateWithWorkingDisk(shard);
  }

  /** An overdue script keeps its master from finishing or canceling a change of the voters. */
  private boolean maySucceed(String node) {
    return shard.voters().isStaying(node)
        || shard.voters().contains(node)
            && monitor
                .liveReport(shard, shard.master())
                .filter(it -> it.condition().hasOverdueScript())
                .isPresent();
  }

  static boolean hasAllOf(ReplicationProgress master, ReplicationProgress replica) {
    return replica.intact()
        && replica.dataEpoch() == master.dataEpoch()
        && replica.appliedOffset() >= master.appliedOffset();
  }

  private void select(Selected next, Outbox out) {

    CopyLocation copy = shard.copy(next.node()).orElseThrow();
    out.emit("+selected-slave", MemberNames.replica(shard, copy));
    out.emit("+failover-state-send-slaveof-noone", MemberNames.replica(shard, copy));
    transitionTo(next, out);
  }

  private void giveUp(Outbox out) {
    if (isMasterAlive()) {
      keepMaster(out);
    } else {
      transitionTo(new Aborted("too few shard copies responded"), out);
    }
  }

  /**
   * Handles a proposal that a lease grant to the old master blocks. The grant will expire unless
   * the master has recovered and renews it; in that case the master is kept.
   */
  void onBlocked(Outbox out) {
    if (isMasterAlive()) {
      keepMaster(out);
    }
  }

  private boolean isMasterAlive() {
    Optional<HealthReport> master =
        monitor.copy(shard.name(), shard.master()).flatMap(CopyFailureDetector::report);
    return master.isPresent()
        && master.get().incarnation() == shard.masterIncarnation()
        && !monitor.downQuorum().isDown(shard);
  }

  /** Reappoints the live master, which lifts the fences that are no longer needed. */
  private void keepMaster(Outbox out) {
    out.emit("-failover-abort-slave-timeout", MemberNames.master(shard));
    transitionTo(
        new Selected(shard.master(), shard.masterIncarnation(), false, Optional.empty()), out);
  }

  /** Completes the failover after the new topology has been committed. */
  public void onCommitted(Outbox out) {
    if (state instanceof Selected) {
      transitionTo(new Promoted(), out);
    }
  }

  public void abort(String why, Outbox out) {
    if (isActive()) {
      transitionTo(new Aborted(why), out);
    }
  }

  private void transitionTo(FailoverState next, Outbox out) {
    state = state.transitionTo(next);
    switch (next) {
      case Selected selected when !selected.node().equals(shard.master()) ->
          out.emit(
              "+failover-state-wait-promotion",
              MemberNames.replica(shard, shard.copy(selected.node()).orElseThrow()));
      case Aborted _ -> out.emit("-failover-abort-no-good-slave", MemberNames.master(shard));
      case Fencing _, Selected _, Promoted _ -> {}
    }
  }
}
