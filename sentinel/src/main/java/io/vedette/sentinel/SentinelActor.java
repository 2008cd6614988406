package io.vedette.sentinel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.control.MembershipEvent;
import io.vedette.control.message.Notices;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.sentinel.api.SentinelControl.RemovalPlan;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.journal.JournalDiskEvent;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.view.ClusterDiagnosis;
import io.vedette.sentinel.view.SentinelViews;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link SentinelCore}: delivers messages, timer ticks and connection events to it and
 * executes the effects that it returns.
 *
 * <p>This actor never waits for the disk. {@link LedgerActor} does the writing, and the core holds
 * back the messages that depend on a pending write.
 *
 * <p>Supervision: a failure stops the actor, and {@link SentinelGuardian} then exits the process. A
 * restart must begin from the journal, with a new incarnation.
 */
public final class SentinelActor extends AbstractOnMessageBehavior<SentinelActor.Command> {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");

  sealed interface Command permits Input, LedgerActor.Notice {}

  /** An input for the core. Ignored until the ledger has been recovered. */
  private sealed interface Input extends Command {}

  private record Received(ToSentinel message) implements Input {}

  private record Tick(long dueMs) implements Input {}

  /** A member event. It is not repeated, so it is kept until the ledger has been recovered. */
  record MembershipChanged(MembershipEvent event) implements Input {}

  record LivenessConnectionOpened(Endpoint endpoint) implements Input {}

  record LivenessConnectionClosed(Endpoint endpoint, LivenessEnd end, long atMs) implements Input {}

  record LivenessConnectionRefused(Endpoint endpoint, long atMs) implements Input {}

  /** Requests a snapshot of the views, limited to one master if a name is given. */
  record GetViews(Optional<String> master, ActorRef<SentinelViews> replyTo) implements Input {}

  /** Asks for the problems of this sentinel alone, which need no snapshot of the shards. */
  record GetOwnProblems(String name, Notices notices, ActorRef<List<Problem>> replyTo)
      implements Input {}

  record GetMasterAddress(String master, ActorRef<Optional<Endpoint>> replyTo) implements Input {}

  /** Asks which nodes would be leaving if this one were removed, or why it cannot be removed. */
  record PlanRemoval(String node, ActorRef<RemovalPlan> replyTo) implements Input {}

  private record DiskChanged(JournalDiskEvent event) implements Input {}

  record RequestFailover(String shard, ActorRef<FailoverResult> replyTo) implements Input {}

  /** Requests resharding. The reply is the reason for a rejection; empty if accepted. */
  record Reshard(int shards, ActorRef<Optional<Refusal>> replyTo) implements Input {}

  /**
   * Passes on an operator's request. The reply is the reason for a rejection; empty if accepted.
   */
  record Submit(OperatorRequest request, ActorRef<Optional<Refusal>> replyTo) implements Input {}

  record ChangeSite(SiteChange change) implements Input {}

  enum CancelReshard implements Input {
    INSTANCE
  }

  enum SpreadCopies implements Input {
    INSTANCE
  }

  /** The current database settings. */
  record Settings(Map<String, String> settings) implements Input {}

  /** Reopens the liveness connections to the copies of these shards. */
  record Reconnect(List<String> shards) implements Input {}

  /**
   * The environment in which the actor executes effects.
   *
   * @see SentinelEffectsAdapter
   */
  interface World {
    /** Executes one effect, which is never a {@code Persist}. */
    void perform(Effect effect);

    /**
     * Replaces the timer. It fires on the actor's thread, after that thread has read its sockets.
     */
    void setTimer(long delayMs, Runnable action);

    /** Closes the liveness connection to a copy, if there is one, and reconnects. */
    void reconnect(Endpoint copy);

    /** Called when the state has been recovered. The actor handles requests from now on. */
    void onRecovered(LedgerState state);

    /** Called when the state cannot be recovered. The actor then stops. */
    void onRecoveryFailed(Throwable cause);
  }

  private final SentinelConfig config;
  private final RandomGenerator random;
  private final LongSupplier clockMs;
  private final World world;

  private final ActorRef<LedgerActor.Write> ledger;
  private final List<MembershipChanged> earlyEvents = new ArrayList<>();
  private final List<Input> earlyQueries = new ArrayList<>();
  private SentinelCore core;

  /** The time for which the tick timer is set. */
  private long tickAtMs = Long.MAX_VALUE;

  private SentinelActor(
      ActorContext<Command> context,
      SentinelConfig config,
      RandomGenerator random,
      LongSupplier clockMs,
      World world) {
    super(context);

    this.config = config;
    this.random = random;
    this.clockMs = clockMs;
    this.world = world;
    // Terminated is not handled, so this actor stops with the ledger: it cannot vote without it.
    this.ledger = context.spawn(new LedgerActor(config.name(), context.getSelf()), "ledger");
    context.watch(ledger);
    context
        .getSystem()
        .eventStream()
        .tell(
            new EventStream.Subscribe<>(
                JournalDiskEvent.class,
                context.messageAdapter(JournalDiskEvent.class, DiskChanged::new)));
  }

  /**
   * @param clockMs a monotonic clock in milliseconds
   * @param world creates the environment from the actor's reference when the actor starts
   */
  static Behavior<ToSentinel> create(
      SentinelConfig config,
      RandomGenerator random,
      LongSupplier clockMs,
      Function<ActorRef<Command>, World> world) {
    Behavior<Command> behavior =
        Behaviors.setup(context ->
            new SentinelActor(context, config, random, clockMs, world.apply(context.getSelf())));
    return Behaviors.transformMessages(
        ToSentinel.class, behavior, match -> match.match(ToSentinel.class, Received::new));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Input input when core != null -> onInput(input, clockMs.getAsLong());
      case MembershipChanged early -> earlyEvents.add(early);
      case Input early ->
          LOG.debug("Ignoring a message received before startup completed: {}", early);
      case LedgerActor.Recovered(LedgerState state) -> {
        core = new SentinelCore(config, random, state, clockMs.getAsLong());
        world.onRecovered(state);
        earlyEvents.forEach(event -> onInput(event, clockMs.getAsLong()));
        earlyEvents.clear();
      }
      case LedgerActor.Written _ -> perform(core.onPersisted(clockMs.getAsLong()));
      case LedgerActor.Unrecoverable(Throwable cause) -> {
        world.onRecoveryFailed(cause);
        return Behaviors.stopped();
      }
    }
    if (core != null) {
      answerEarlyQueries();
      awaitTick();
    }
    return this;
  }

  private void answerEarlyQueries() {
    if (!earlyQueries.isEmpty() && !core.isDiscovering(config.database())) {
      earlyQueries.forEach(query -> onInput(query, clockMs.getAsLong()));
      earlyQueries.clear();
    }
  }

  private void onInput(Input input, long nowMs) {
    switch (input) {
      case Received(ToSentinel message) -> perform(core.onMessage(message, nowMs));
      case MembershipChanged(MembershipEvent event) -> perform(core.onMembership(event, nowMs));
      case Tick(long dueMs) -> {
        // A timer may have fired just before an earlier one replaced it.
        if (dueMs == tickAtMs) {
          tickAtMs = Long.MAX_VALUE;
          perform(core.tick(nowMs));
        }
      }
      case LivenessConnectionOpened(Endpoint copy) ->
          perform(core.onLivenessConnectionOpened(copy, nowMs));
      case LivenessConnectionClosed(Endpoint copy, LivenessEnd end, long atMs) ->
          perform(core.onLivenessConnectionClosed(copy, end, atMs, nowMs));
      case LivenessConnectionRefused(Endpoint copy, long atMs) ->
          perform(core.onLivenessConnectionRefused(copy, atMs, nowMs));
      case DiskChanged(JournalDiskEvent(String reason)) ->
          perform(core.onDiskHealthChanged(reason, nowMs));
      case GetViews query when query.master().filter(core::isDiscovering).isPresent() ->
          earlyQueries.add(query);
      case GetMasterAddress query when core.isDiscovering(query.master()) ->
          earlyQueries.add(query);
      case GetViews(Optional<String> master, ActorRef<SentinelViews> replyTo) ->
          replyTo.tell(
              master.isEmpty()
                  ? core.views(nowMs).snapshot()
                  : core.views(nowMs).snapshot(List.of(master.get())));
      case GetMasterAddress(String master, ActorRef<Optional<Endpoint>> replyTo) ->
          replyTo.tell(core.views(nowMs).masterAddress(master));
      case GetOwnProblems(String name, Notices notices, ActorRef<List<Problem>> replyTo) ->
          replyTo.tell(
              ClusterDiagnosis.ofSelf(core.views(nowMs).snapshot(List.of()), name, notices));
      case PlanRemoval(String node, ActorRef<RemovalPlan> replyTo) ->
          replyTo.tell(
              new RemovalPlan(
                  core.views(nowMs).removalRefusal(node), core.views(nowMs).leavingWith(node)));
      case RequestFailover(String shard, ActorRef<FailoverResult> replyTo) -> {
        replyTo.tell(core.requestFailover(shard, nowMs));
        perform(core.tick(nowMs));
      }
      case Reshard(int shards, ActorRef<Optional<Refusal>> replyTo) -> {
        replyTo.tell(core.requestReshard(shards, nowMs));
        perform(core.tick(nowMs));
      }
      case Submit(OperatorRequest request, ActorRef<Optional<Refusal>> replyTo) -> {
        replyTo.tell(core.submit(request, nowMs));
        perform(core.tick(nowMs));
      }
      case ChangeSite(SiteChange change) -> {
        core.requestSiteChange(change, nowMs);
        perform(core.tick(nowMs));
      }
      case CancelReshard _ -> {
        core.cancelReshard(nowMs);
        perform(core.tick(nowMs));
      }
      case SpreadCopies _ -> core.spreadCopies(nowMs);
      case Settings(Map<String, String> settings) -> core.onSettings(settings);
      case Reconnect(List<String> shards) -> reconnect(shards, nowMs);
    }
  }

  /**
   * Schedules the next tick. Only one is pending at a time, so earlier messages are processed
   * before it, and a report waiting in the mailbox is not mistaken for a missed heartbeat.
   */
  private void awaitTick() {
    if (core.tickDueMs() < tickAtMs) {
      tickAtMs = core.tickDueMs();
      long inMs = Math.max(0, tickAtMs - clockMs.getAsLong());
      ActorRef<Command> self = getContext().getSelf();
      Tick tick = new Tick(tickAtMs);
      world.setTimer(inMs, () -> self.tell(tick));
    }
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist(List<LedgerEvent> events)) {
        ledger.tell(new LedgerActor.Write(events));
      } else {
        world.perform(effect);
      }
    }
  }

  private void reconnect(List<String> shards, long nowMs) {
    core.ledger().committed().shards().stream()
        .filter(shard -> shards.contains(shard.name()))
        .flatMap(shard -> shard.copies().stream())
        .forEach(copy -> world.reconnect(copy.endpoint()));
  }
}
