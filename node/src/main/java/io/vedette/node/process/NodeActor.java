package io.vedette.node.process;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.vedette.control.ObsoleteLevelGuard;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.Notices;
import io.vedette.control.message.OverdueScript;
import io.vedette.control.message.Published;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.VerifyReport;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.control.CopyControlMessage;
import io.vedette.node.subsystem.control.HeartbeatResponders;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.StoredTopology;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.Watchdog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control plane actor of a node. It announces the node to the sentinels, starts the shard
 * copies that the topology assigns to it, and routes control messages to them.
 *
 * <p>Supervision: the actor stops on any failure, and its guardian then stops the process. A
 * restart would forget copies that are still running, whereas the sentinels handle a dead node.
 */
public final class NodeActor extends AbstractOnMessageBehavior<NodeActor.Command> {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private static final int ANNOUNCE_MS = 1_000;

  /**
   * The interval between announcements until a topology is known. It is short, because shard
   * placement may be waiting for this node.
   */
  private static final int ANNOUNCE_AT_START_MS = 200;

  /** A correction for Akka's scheduler, which rounds a timer up to its next tick: half a tick. */
  private static final int TIMER_ROUNDING_MS = 25;

  private static final String FOREIGN_DIRECTORY =
      "its data directory belongs to another database of the same name: restore that database's"
          + " sentinels, or move the directory away to join this one";

  private static final Duration LEAVE_REQUEST_INTERVAL = Duration.ofMillis(100);
  private static final Duration LEAVE_REPLY_MARGIN = Duration.ofSeconds(5);

  sealed interface Command {}

  /** A sentinel or another node has sent a message. */
  record Received(ToMember message) implements Command {}

  /**
   * The process is about to stop, so its masters should be handed over to other nodes.
   *
   * @param timeoutMs how long to wait for replicas that can take over
   * @param replyTo notified when no master is left here, or none can be handed over
   */
  record Leave(long timeoutMs, ActorRef<Done> replyTo) implements Command {}

  private enum Tick implements Command {
    ANNOUNCE,
    LEAVE
  }

  /** Handles the removal of this node from the database. */
  interface Stay {
    /** Whether the node must leave the database. */
    boolean mustLeave();

    /** Stops the process. Called when it has no copies left. */
    void end();
  }

  /** Starts the copy of a shard on this node. */
  @FunctionalInterface
  interface CopyStarter {
    /**
     * @param index the shard's index in the topology
     * @param role the topology that the copy receives before its port opens
     * @throws IOException if its port is in use, or its files cannot be used
     */
    HostedCopy start(ActorContext<Command> context, Shard shard, int index, TopologyUpdate role)
        throws IOException;
  }

  private final NodeIdentity identity;
  private final SentinelDirectory sentinels;
  private final Supplier<Set<Endpoint>> connectedPeers;
  private final HeartbeatResponders outbox;
  private final CopyStarter starter;
  private final Stay membershipPolicy;
  private final StoredTopology stored;
  private final EndpointDirectory directory;
  private final Consumer<Topology> topologyListener;
  private final TimerScheduler<Command> timers;
  private final ObsoleteLevelGuard levelGuard = new ObsoleteLevelGuard();
  private final NodeCapacity capacity = new NodeCapacity();
  private final Map<String, HostedCopy> copies = new HashMap<>();

  /** The idle copies, which are no longer in the topology. */
  private final Set<String> retiredCopies = new HashSet<>();

  private Topology topology = Topology.none();
  private TopologyUpdate newest;

  /** Why an assigned copy could not start; empty if all are running. */
  private String problemReason = "";

  private String loggedAddressWarning = "";
  private boolean isForeign;

  /**
   * The pending shutdown request. It and {@link #handOver} are null unless the node is stopping.
   */
  private Leave leave;

  private ShutdownHandover handOver;

  private NodeActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NodeIdentity identity,
      SentinelDirectory sentinels,
      Supplier<Set<Endpoint>> connectedPeers,
      HeartbeatResponders outbox,
      CopyStarter starter,
      Stay membershipPolicy,
      StoredTopology stored,
      EndpointDirectory directory,
      Consumer<Topology> topologyListener) {
    super(context);
    this.membershipPolicy = membershipPolicy;
    this.stored = stored;
    this.directory = directory;
    this.topologyListener = topologyListener;
    this.timers = timers;
    this.identity = identity;
    this.sentinels = sentinels;
    this.connectedPeers = connectedPeers;
    this.outbox = outbox;
    this.starter = starter;
    ActorRef<Command> self = context.getSelf();
    self.tell(Tick.ANNOUNCE);
    directory.onOwnAddressChange(() -> self.tell(Tick.ANNOUNCE));
  }

  static Behavior<Command> create(
      NodeIdentity identity,
      SentinelDirectory sentinels,
      Supplier<Set<Endpoint>> connectedPeers,
      HeartbeatResponders outbox,
      CopyStarter starter,
      Stay membershipPolicy,
      StoredTopology stored,
      EndpointDirectory directory,
      Consumer<Topology> topologyListener) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new NodeActor(
                context,
                timers,
                identity,
                sentinels,
                connectedPeers,
                outbox,
                starter,
                membershipPolicy,
                stored,
                directory,
                topologyListener)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) throws Exception {
    switch (command) {
      case Received(TopologyUpdate update) when isObsolete(update.topology()) -> {
        return onObsolete(update);
      }
      case Received(ToMember message) -> onReceived(message);
      case Tick.ANNOUNCE -> onAnnounceTick();
      case Tick.LEAVE -> sendLeaveRequest();
      case Leave asked -> {
        leave = asked;
        handOver =
            new ShutdownHandover(
                identity.name(),
                identity.control(),
                sentinels.voters(),
                asked.timeoutMs(),
                ShardClock.SYSTEM.monotonicMs());
        timers.startTimerWithFixedDelay(Tick.LEAVE, Duration.ZERO, LEAVE_REQUEST_INTERVAL);
      }
    }
    return this;
  }

  /**
   * Returns the receiver of the node's control messages. It answers heartbeats, and health checks
   * for busy copies, on the calling thread. All other messages go to the actor.
   */
  static Consumer<ControlMessage> receiver(ActorRef<Command> node, HeartbeatResponders responders) {
    return message -> {
      if (message instanceof ToMember forActor
          && !responders.tryAnswer(forActor, ShardClock.SYSTEM.leaseMs())) {
        node.tell(new Received(forActor));
      }
    };
  }

  /** Sends {@link Leave}. The result fails if the actor has not replied soon after the timeout. */
  static CompletionStage<Done> requestNodeHandover(
      ActorRef<Command> node, long timeoutMs, Scheduler scheduler) {
    return AskPattern.ask(
        node,
        replyTo -> new Leave(timeoutMs, replyTo),
        Duration.ofMillis(timeoutMs).plus(LEAVE_REPLY_MARGIN),
        scheduler);
  }

  private void onReceived(ToMember message) throws Exception {
    switch (message) {
      case Heartbeat _ -> throw new IllegalArgumentException("the receiver answers heartbeats");
      case HealthCheck check -> tell(check.shard(), check);
      case Fence fence -> tell(fence.shard(), fence);
      case CatchUp asked -> tell(asked.shard(), asked);
      case LeaseRequest request -> tell(request.appointment().shard(), request);
      case LeaseGrant grant -> tell(grant.appointment().shard(), grant);
      case VerifyReport report -> tell(report.shard(), report);
      case OverdueScript script -> tell(script.shard(), script);
      case Published published ->
          copies.keySet().stream()
              .filter(shard -> !published.isKnownTo(shard, identity.name()))
              .forEach(shard -> tell(shard, published));
      case ClusterStatus status -> directory.onStatus(status);
      case TopologyUpdate update -> onOffered(update);
    }
  }

  /** A sentinel that is behind this node gets the stored topology, whatever its level. */
  private boolean isObsolete(Topology offered) {
    return offered.hasObsoleteLevel() && !stored.stamp().supersedes(offered.stamp());
  }

  private Behavior<Command> onObsolete(TopologyUpdate update) {
    Optional<String> exit =
        topology.isNone()
            ? levelGuard.onTopology(update, ShardClock.SYSTEM.monotonicMs())
            : Optional.empty();
    exit.ifPresent(LOG::error);
    return exit.isPresent() ? Behaviors.stopped() : this;
  }

  private void onOffered(TopologyUpdate update) throws Exception {
    switch (stored.offer(update.topology())) {
      case APPLY -> {
        isForeign = false;
        onTopology(update);
      }
      case OUTDATED -> outbox.send(update.from(), stored.newest());
      case FOREIGN -> {
        if (!isForeign) {
          LOG.error("{} cannot join: {}", identity.name(), FOREIGN_DIRECTORY);
        }
        isForeign = true;
      }
    }
  }

  private void onAnnounceTick() throws IOException {
    // Aligned to the clock like heartbeats and ticks, so that processes on one host wake together.
    int intervalMs = topology.isNone() ? ANNOUNCE_AT_START_MS : ANNOUNCE_MS;
    long nowMs = MonotonicClock.nowMs();
    timers.startSingleTimer(
        Tick.ANNOUNCE,
        Duration.ofMillis(intervalMs - Math.floorMod(nowMs + TIMER_ROUNDING_MS, intervalMs)));
    if (!problemReason.isEmpty()) {
      startOrUpdate(newest, false);
    }
    announce();
    if (!topology.isNone()
        && topology.shardsOn(identity.name()).isEmpty()
        && membershipPolicy.mustLeave()) {
      membershipPolicy.end();
    }
  }

  private void tell(String shard, ToMember message) {
    HostedCopy copy = copies.get(shard);
    if (copy != null) {
      copy.inbox().tell(new CopyControlMessage.Received(message));
    }
  }

  private void onTopology(TopologyUpdate update) throws Exception {
    if (!update.topology().version().isNewerThan(topology.version())) {
      return;
    }
    boolean isFirst = topology.isNone();
    topology = update.topology();
    newest = update;
    sentinels.follow(topology);
    directory.onTopology(topology);
    topologyListener.accept(topology);
    startOrUpdate(update, isFirst);
    announce();
  }

  /**
   * Starts the copies that are new in the topology, and sends the topology to the others.
   *
   * @param mustStart whether a copy that cannot start stops the node. Otherwise the node reports
   *     the error and retries
   */
  private void startOrUpdate(TopologyUpdate update, boolean mustStart) throws IOException {
    problemReason = "";
    List<Integer> started = new ArrayList<>();
    for (int i = 0; i < topology.shards().size(); i++) {
      Shard shard = topology.shards().get(i);
      try {
        if (shard.copy(identity.name()).isPresent() && startOrUpdate(shard, i, update)) {
          started.add(i);
        }
      } catch (IOException | RuntimeException e) {
        onStartFailed(i, e, mustStart);
      }
    }
    // Waiting for each port in turn would take one iteration of a busy event loop per copy.
    for (int i : started) {
      String shard = topology.shards().get(i).name();
      try {
        copies.get(shard).port().awaitOpen();
      } catch (IOException e) {
        retiredCopies.add(shard);
        copies.get(shard).port().close();
        onStartFailed(i, e, mustStart);
      }
    }
    for (Map.Entry<String, HostedCopy> copy : copies.entrySet()) {
      boolean isNamed =
          topology.shard(copy.getKey()).flatMap(shard -> shard.copy(identity.name())).isPresent();
      if (!isNamed && retiredCopies.add(copy.getKey())) {
        tell(copy.getKey(), update);
        copy.getValue().port().close();
      }
    }
  }

  /** Returns whether it has started a new copy, whose port may not be open yet. */
  private boolean startOrUpdate(Shard shard, int index, TopologyUpdate update) throws IOException {
    if (!copies.containsKey(shard.name())) {
      copies.put(shard.name(), starter.start(getContext(), shard, index, update));
      return true;
    }
    if (retiredCopies.contains(shard.name())) {
      copies.get(shard.name()).port().open();
      retiredCopies.remove(shard.name());
    }
    tell(shard.name(), update);
    return false;
  }

  private void onStartFailed(int index, Exception cause, boolean isFatal) throws IOException {
    problemReason =
        "cannot start the copy of "
            + topology.shards().get(index).name()
            + " on "
            + identity.copy(index)
            + ": "
            + cause.getMessage();
    if (isFatal) {
      throw new IOException(problemReason, cause);
    }
    LOG.error("{}", problemReason);
  }

  private void sendLeaveRequest() {
    Optional<Endpoint> sentinel =
        handOver.nextHandoverSentinel(
            topology, connectedPeers.get(), ShardClock.SYSTEM.monotonicMs());
    if (sentinel.isPresent()) {
      outbox.send(sentinel.get(), announcement().withLeaving(true));
    } else {
      timers.cancel(Tick.LEAVE);
      leave.replyTo().tell(Done.getInstance());
    }
  }

  private void announce() {
    String warning = directory.ownAddressWarning(topology);
    if (!warning.isEmpty() && !warning.equals(loggedAddressWarning)) {
      LOG.warn("{}", warning);
    }
    loggedAddressWarning = warning;
    Announce announce = announcement();
    sentinels
        .recipients(identity.control(), connectedPeers.get())
        .forEach(sentinel -> outbox.send(sentinel, announce));
  }

  private Announce announcement() {
    return new Announce(
            identity.control(),
            identity.database(),
            Role.NODE,
            identity.name(),
            identity.incarnation(),
            identity.host(),
            identity.portBase(),
            ProcessHandle.current().pid(),
            topology.version())
        .withProblem(announcedProblem())
        .withCapacity(capacity.bytes(ShardClock.SYSTEM.monotonicMs()))
        .withClientAddress(directory.ownAddress())
        .withZone(identity.zone())
        .withStored(stored.stamp())
        .withNotices(Notices.ofProcess(directory.warnings()));
  }

  private String announcedProblem() {
    if (isForeign) {
      return FOREIGN_DIRECTORY;
    }
    return problemReason.isEmpty() ? Watchdog.ofMember().problemReason() : problemReason;
  }
}
