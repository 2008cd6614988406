package io.vedette.sentinel.redis.core;

import io.vedette.runtime.state.ProtocolState;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The failover state machine for one Redis master: leader election, replica selection and
 * promotion. {@link ReplicaReconfiguration} then points the other replicas to the new master.
 */
final class RedisFailover {
  /** The failover state, with the name that SENTINEL MASTER reports. */
  enum Step implements ProtocolState<Step> {
    NONE("none"),
    ELECTION("wait_start"),
    CHOICE("select_slave"),
    CATCH_UP("send_slaveof_noone"),
    PROMOTION("wait_promotion"),
    DEMOTION("wait_promotion"),
    REWIRING("reconf_slaves"),
    ROLLBACK("wait_promotion");

    final String text;

    Step(String text) {
      this.text = text;
    }

    @Override
    public boolean canTransitionTo(Step next) {
      // Only a planned handover has the steps CATCH_UP, DEMOTION and ROLLBACK.
      if (next == ROLLBACK) {
        return this == PROMOTION || this == DEMOTION;
      }
      return next == NONE
          || next.ordinal() == ordinal() + 1
          || this == CHOICE && next == PROMOTION
          || this == PROMOTION && next == REWIRING;
    }
  }

  /** What started a failover. */
  enum Trigger {
    MASTER_DOWN,
    /** SENTINEL FAILOVER, which continues if the master cannot be paused. */
    MANUAL,
    /** SENTINEL FAILOVER COORDINATED, which does not. */
    COORDINATED
  }

  /**
   * The minimum delay between candidacies, which are staggered to avoid split votes. It grows with
   * the round-trip time.
   */
  private static final long TURN_MS = 100;

  private static final int TURN_ROUND_TRIPS = 4;

  private static final long MAX_TURN_MS = 1_000;

  /** How many consecutive split votes are retried without waiting for the election timeout. */
  private static final int MAX_QUICK_REPEATS = 5;

  /** How long to wait for the replicas to report their offsets. */
  private static final long CHOICE_MS = 1_000;

  /** The retry delay after an attempt that found no eligible replica. */
  private static final long RETRY_DELAY_MS = 5_000;

  /**
   * The retry interval, in election timeouts, while this sentinel still knows no replica to
   * promote. Every attempt makes the voters wait for one timeout, and a voter may know a replica
   * that qualifies.
   */
  private static final int NO_CANDIDATE_TIMEOUTS = 3;

  private static final long QUERY_INTERVAL_MS = 100;
  private static final String NOT_ELECTED = "-failover-abort-not-elected";

  private final SentinelContext context;
  private final MonitoredMaster master;
  private final RedisElection election;
  private final InstanceCommands commands;
  private final ReplicaReconfiguration reconfiguration;

  private Step step = Step.NONE;
  private Trigger trigger = Trigger.MASTER_DOWN;
  private long epoch;
  private long stepMs;
  private int lostElections;
  private long notBeforeMs;
  private long needsCandidateUntilMs;
  private RedisInstance chosen;
  private boolean chosenHadData;
  private boolean isPromotionAccepted;

  /** Null unless a running master is being replaced. */
  private PlannedHandover handover;

  /** Null except in the step ROLLBACK. */
  private HandoverRollback rollback;

  RedisFailover(
      SentinelContext context,
      MonitoredMaster master,
      RedisElection election,
      InstanceCommands commands,
      ReplicaReconfiguration reconfiguration) {
    this.context = context;
    this.master = master;
    this.election = election;
    this.commands = commands;
    this.reconfiguration = reconfiguration;
  }

  Step step() {
    return step;
  }

  boolean isForced() {
    return trigger != Trigger.MASTER_DOWN && step != Step.NONE;
  }

  /** Whether clients wait for the remaining steps, which therefore continue in tilt mode. */
  boolean isUrgent() {
    return handover != null || step == Step.REWIRING || step == Step.ROLLBACK;
  }

  /** Whether a planned handover has begun to change roles, and must be completed or rolled back. */
  boolean isChangingRoles() {
    return handover != null && step != Step.CATCH_UP || step == Step.ROLLBACK;
  }

  RedisInstance chosen() {
    return chosen;
  }

  /** The epoch in which this sentinel asks for votes; -1 if it does not. */
  long electionEpoch() {
    return step == Step.ELECTION ? epoch : -1;
  }

  void onObjectivelyDown() {
    notBeforeMs = Math.max(notBeforeMs, candidacyStartMs(peer -> peer.link.isOpen(), TURN_MS));
  }

  /** Returns when this sentinel may run for election: after all matching peers with lower ids. */
  private long candidacyStartMs(Predicate<PeerSentinel> isCandidate, long minMs) {
    long turnMs = minMs;
    int before = 0;
    for (PeerSentinel peer : master.peers.values()) {
      if (isCandidate.test(peer) && !peer.isDown() && peer.runId().compareTo(context.id) < 0) {
        before++;
        turnMs = Math.max(turnMs, TURN_ROUND_TRIPS * peer.link.roundTripMs);
      }
    }
    return context.nowMs + before * Math.min(turnMs, MAX_TURN_MS);
  }

  /**
   * Delays a failover after a quorum change, so that a ping can show whether the master is back.
   */
  void requireRecheck() {
    notBeforeMs = Math.max(notBeforeMs, context.nowMs + context.ms(SentinelInterval.PING_PERIOD));
  }

  /** Called after this sentinel has voted for another candidate. */
  void yieldTo(long otherEpoch) {
    if (step != Step.NONE && step != Step.REWIRING && !isChangingRoles() && epoch < otherEpoch) {
      abort(NOT_ELECTED);
    }
    deferCandidacy();
  }

  private void deferCandidacy() {
    notBeforeMs =
        context.nowMs
            + context.ms(SentinelInterval.ELECTION_TIMEOUT)
            + context.random.nextLong(MAX_TURN_MS);
  }

  /**
   * Called when another sentinel has appointed a master. Clears the delay for the next failover.
   */
  void onSuperseded() {
    closeHandover();
    lostElections = 0;
    notBeforeMs = 0;
    enter(Step.NONE);
    chosen = null;
  }

  /** Starts a manual failover, without an election. */
  void force(Trigger command) {
    trigger = command;
    begin();
    choose();
  }

  private void begin() {
    context.raiseEpoch(context.epoch + 1, master);
    epoch = context.epoch;
    chosen = null;
    enter(Step.ELECTION);
    context.warn(master, "+try-failover", master.describe());
    election.vote(master, epoch, context.id);
  }

  private void enter(Step next) {
    step = step.transitionTo(next);
    stepMs = context.nowMs;
    rollback = null;
  }

  /** Advances the state machine. Called after each input and on each tick. */
  void advance() {
    if (context.isUnsaved && (step == Step.ELECTION || step == Step.CHOICE)) {
      abort(NOT_ELECTED);
    }
    if (step == Step.NONE
        && !context.isUnsaved
        && master.objectivelyDownSinceMs >= 0
        && context.nowMs >= notBeforeMs
        && (context.nowMs >= needsCandidateUntilMs
            || RedisReplicaSelector.best(master, context, false).isPresent())) {
      trigger = Trigger.MASTER_DOWN;
      begin();
    }
    if (step == Step.ELECTION) {
      elect();
    }
    if (step == Step.CHOICE) {
      pick();
    }
    if (step == Step.CATCH_UP) {
      catchUp();
    }
    if (step == Step.PROMOTION) {
      promote();
    }
    if (step == Step.DEMOTION) {
      demote();
    }
    // A rollback must not delay the replacement of a master that is down.
    if (step == Step.ROLLBACK
        && (master.objectivelyDownSinceMs >= 0 || isLate() || rollback.advance())) {
      enter(Step.NONE);
    }
    if (step == Step.REWIRING && master.objectivelyDownSinceMs >= 0) {
      // The new master is down too, so do not wait for the reconfiguration to time out.
      reconfiguration.cancel();
      enter(Step.NONE);
    } else if (step == Step.REWIRING && reconfiguration.advance(stepMs)) {
      enter(Step.NONE);
    }
  }

  private void elect() {
    if (!master.server.isDown()) {
      abort(NOT_ELECTED);
      return;
    }
    RedisElection.Outcome outcome = election.countVotes(master, epoch);
    if (outcome == RedisElection.Outcome.WON) {
      lostElections = 0;
      context.warn(master, "+elected-leader", master.describe());
      choose();
    } else if (outcome == RedisElection.Outcome.LOST) {
      // A new election would only interrupt the winner.
      abort(NOT_ELECTED);
      deferCandidacy();
    } else if (outcome == RedisElection.Outcome.SPLIT && lostElections < MAX_QUICK_REPEATS) {
      lostElections++;
      abort(NOT_ELECTED);
      // The candidates started too close together, so use the maximum delay between them. The first
      // one retries immediately.
      notBeforeMs =
          candidacyStartMs(
              peer -> peer.leaderEpoch == epoch && peer.runId().equals(peer.leader), MAX_TURN_MS);
    } else if (context.nowMs - stepMs >= context.ms(SentinelInterval.ELECTION_TIMEOUT)) {
      lostElections++;
      abort(NOT_ELECTED);
      notBeforeMs = context.nowMs + context.random.nextLong(MAX_TURN_MS);
    }
  }

  /** Requests fresh INFO, because offsets from before the master's failure are outdated. */
  private void choose() {
    enter(Step.CHOICE);
    context.warn(master, "+failover-state-select-slave", master.describe());
    master.replicas.values().forEach(commands::requestInfo);
  }

  private void pick() {
    context.checkCrashPoint(CrashPoint.AFTER_ELECTION);
    if (!isForced() && !master.server.isDown()) {
      abort("-failover-abort-master-is-back");
      return;
    }
    boolean allResponded =
        master.replicas.values().stream()
            .filter(replica -> replica.link.isOpen() && !replica.isDown())
            .allMatch(replica -> replica.hasInfoSince(stepMs));
    if (!allResponded && context.nowMs - stepMs < CHOICE_MS) {
      return;
    }
    Optional<RedisInstance> best = RedisReplicaSelector.best(master, context, isForced());
    if (best.isEmpty()) {
      abort("-failover-abort-no-good-slave");
      notBeforeMs = context.nowMs + RETRY_DELAY_MS;
      needsCandidateUntilMs =
          context.nowMs + NO_CANDIDATE_TIMEOUTS * context.ms(SentinelInterval.ELECTION_TIMEOUT);
      return;
    }
    chosen = best.get();
    chosenHadData = RedisReplicaSelector.hasData(chosen, master);
    isPromotionAccepted = false;
    context.warn(master, "+selected-slave", master.describe(chosen));
    if (isForced() && master.isServing()) {
      enter(Step.CATCH_UP);
      handover = new PlannedHandover(context, master, commands, chosen);
      handover.pauseWrites();
    } else {
      continueWithoutPause();
    }
  }

  private void catchUp() {
    switch (withTimeout(handover.catchUp())) {
      case WAITING -> {}
      case DONE -> startPromotion();
      case FAILED -> abort("-failover-abort-slave-behind");
      case CANNOT_PAUSE -> {
        reportPauseFailure();
        continueWithoutPause();
      }
    }
  }

  private void demote() {
    switch (withTimeout(handover.demote())) {
      case WAITING -> {}
      case DONE -> {
        handover.resumeWrites();
        promoted();
      }
      case FAILED -> abort("-failover-abort-master-not-demoted");
      case CANNOT_PAUSE -> {
        reportPauseFailure();
        if (trigger == Trigger.COORDINATED && !handover.mayBeDemoted()) {
          abort("-failover-abort-master-not-paused");
        } else {
          // The successor has caught up, and the master may already be its replica.
          promoted();
        }
      }
    }
  }

  private boolean isLate() {
    return context.nowMs - stepMs > master.settings.failoverTimeoutMs;
  }

  private PlannedHandover.Progress withTimeout(PlannedHandover.Progress progress) {
    return progress == PlannedHandover.Progress.WAITING && isLate()
        ? PlannedHandover.Progress.FAILED
        : progress;
  }

  private void reportPauseFailure() {
    context.warn(master, "-master-pause-failed", master.describe() + " " + handover.obstacle());
  }

  private void continueWithoutPause() {
    if (trigger == Trigger.COORDINATED) {
      abort("-failover-abort-master-not-paused");
    } else {
      closeHandover();
      startPromotion();
    }
  }

  private void closeHandover() {
    if (handover != null) {
      handover.close();
      handover = null;
    }
  }

  private void startPromotion() {
    context.publishEvent("+failover-state-send-slaveof-noone", master.describe(chosen));
    enter(Step.PROMOTION);
    context.publishEvent("+failover-state-wait-promotion", master.describe(chosen));
    command();
  }

  private void command() {
    RedisInstance server = chosen;
    server.reconfiguredMs = context.nowMs;
    commands.sendReplicaOf(
        server,
        null,
        reply -> {
          if (reply.isError() && server == chosen && step == Step.PROMOTION) {
            abort("-failover-abort-slave-timeout");
            notBeforeMs = context.nowMs + RETRY_DELAY_MS;
          } else {
            isPromotionAccepted = true;
            commands.requestInfo(server);
          }
        });
  }

  private void promote() {
    if (chosenHadData && !RedisReplicaSelector.hasData(chosen, master)) {
      // The chosen replica restarted, or a restarted master overwrote it. Another replica may still
      // have the data.
      abort("-failover-abort-no-good-slave");
    } else if (chosen.info.isMaster() && chosen.hasInfoSince(stepMs)) {
      if (handover == null) {
        promoted();
      } else {
        enter(Step.DEMOTION);
        handover.pauseWrites();
      }
    } else if (chosen.isDown() || isLate()) {
      abort("-failover-abort-slave-timeout");
    } else if (context.nowMs - chosen.reconfiguredMs
        >= QUERY_INTERVAL_MS * (isPromotionAccepted ? 1 : 10)) {
      // The connection may have been lost with the command or its reply.
      chosen.reconfiguredMs = context.nowMs;
      if (isPromotionAccepted) {
        commands.requestInfo(chosen);
      } else {
        command();
      }
    }
  }

  private void promoted() {
    closeHandover();
    RedisInstance promoted = chosen;
    RedisInstance former = master.server;
    boolean acceptsWrites = master.isServing();
    context.warn(master, "+promoted-slave", master.describe(promoted));
    context.warn(master, "+failover-state-reconf-slaves", master.describe());
    enter(Step.REWIRING);
    chosen = null;
    notBeforeMs = 0;
    reconfiguration.appoint(promoted, epoch, "leader");
    reconfiguration.begin();
    if (isForced() && acceptsWrites) {
      reconfiguration.demote(former);
    }
    context.checkCrashPoint(CrashPoint.AFTER_PROMOTION);
  }

  private void abort(String event) {
    HandoverRollback started = isChangingRoles() ? handover.undo() : null;
    if (handover != null) {
      handover.resumeWrites();
    }
    closeHandover();
    context.warn(master, event, master.describe());
    enter(started == null ? Step.NONE : Step.ROLLBACK);
    rollback = started;
    chosen = null;
  }
}
