package io.vedette.node.process;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Published;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.WireMessage;
import io.vedette.node.engine.ShardClock;
import io.vedette.node.engine.ShardMessage;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.EndpointDirectory;
import io.vedette.node.subsystem.control.HeartbeatResponders;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.process.Watchdog;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The control plane actor of a node. It announces the node to the sentinels, starts the shard
 * copies that the topology assigns to it, and routes control messages to them.
 */
public final class NodeActor extends AbstractOnMessageBehavior<WireMessage> {
  private static final Duration ANNOUNCE_EVERY = Duration.ofSeconds(1);

  /** Short, because until a topology is known, shard placement may be waiting for this node. */
  private static final Duration ANNOUNCE_EVERY_AT_START = Duration.ofMillis(200);

  private static final Duration ASK_TO_LEAVE_EVERY = Duration.ofMillis(100);

  private enum Tick implements WireMessage {
    ANNOUNCE,
    LEAVE
  }

  /**
   * The node is about to end, and its masters shall go to others.
   *
   * @param timeoutMs how long others may take to be ready for them
   * @param reached sentinels that can be told something
   * @param mayGo run when no master is left here, or none can go
   */
  record Leave(long timeoutMs, Supplier<Set<Endpoint>> reached, Runnable mayGo)
      implements WireMessage {}

  /** What the database has decided about this very process. */
  interface Stay {
    /** Whether it shall leave the database. */
    boolean isOver();

    /** It has no copies any more: ends the process. */
    void end();
  }

  /** Starts the copy of a shard on this node. */
  @FunctionalInterface
  interface CopyStarter {
    /**
     * @param index which shard of the topology it is, from 0
     * @param role what the copy is to know before its port listens
     * @throws Exception if its port cannot be bound
     */
    HostedCopy start(ActorContext<WireMessage> context, Shard shard, int index, TopologyUpdate role)
        throws Exception;
  }

  private final NodeIdentity identity;
  private final List<Endpoint> sentinels;
  private final HeartbeatResponders outbox;
  private final CopyStarter starter;
  private final Stay stay;
  private final EndpointDirectory directory;
  private final Consumer<Topology> topologyListener;
  private final TimerScheduler<WireMessage> timers;
  private final Map<String, HostedCopy> copies = new HashMap<>();

  /** Those that the topology does not name any more. */
  private final Set<String> resting = new HashSet<>();

  private Topology topology = Topology.none();
  private TopologyUpdate newest;

  /** Why a copy that this node is to have is not here; empty if all are. */
  private String trouble = "";

  private String loggedAddressWarning = "";

  /** Null unless the node is about to end, like {@link #handOver}. */
  private Leave leave;

  private ShutdownHandover handOver;

  private NodeActor(
      ActorContext<WireMessage> context,
      TimerScheduler<WireMessage> timers,
      NodeIdentity identity,
      List<Endpoint> sentinels,
      HeartbeatResponders outbox,
      CopyStarter starter,
      Stay stay,
      EndpointDirectory directory,
      Consumer<Topology> topologyListener) {
    super(context);
    this.stay = stay;
    this.directory = directory;
    this.topologyListener = topologyListener;
    this.timers = timers;
    this.identity = identity;
    this.sentinels = List.copyOf(sentinels);
    this.outbox = outbox;
    this.starter = starter;
    timers.startTimerWithFixedDelay(Tick.ANNOUNCE, Duration.ZERO, ANNOUNCE_EVERY_AT_START);
    ActorRef<WireMessage> self = context.getSelf();
    directory.onOwnAddressChange(() -> self.tell(Tick.ANNOUNCE));
  }

  static Behavior<WireMessage> create(
      NodeIdentity identity,
      List<Endpoint> sentinels,
      HeartbeatResponders outbox,
      CopyStarter starter,
      Stay stay,
      EndpointDirectory directory,
      Consumer<Topology> topologyListener) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new NodeActor(
                        context,
                        timers,
                        identity,
                        sentinels,
                        outbox,
                        starter,
                        stay,
                        directory,
                        topologyListener)));
  }

  @Override
  public Behavior<WireMessage> onMessage(WireMessage message) throws Exception {
    switch (message) {
      case HealthCheck check -> {
        outbox.onCheck(check, ShardClock.SYSTEM.leaseMs());
        tell(check.shard(), check);
      }
      case Fence fence -> tell(fence.shard(), fence);
      case CatchUp asked -> tell(asked.shard(), asked);
      case Published published ->
          copies.keySet().stream()
              .filter(shard -> !published.isKnownTo(shard, identity.name()))
              .forEach(shard -> tell(shard, published));
      case ClusterStatus status -> directory.onStatus(status);
      case TopologyUpdate update -> onTopology(update);
      case Tick tick when tick == Tick.LEAVE -> askToLeave();
      case Tick _ -> {
        if (!trouble.isEmpty()) {
          startOrTell(newest, false);
        }
        announce();
        if (!topology.isNone() && topology.shardsOn(identity.name()).isEmpty() && stay.isOver()) {
          stay.end();
        }
      }
      case Leave asked -> {
        leave = asked;
        handOver =
            new ShutdownHandover(
                identity.name(),
                identity.control(),
                sentinels,
                asked.timeoutMs(),
                ShardClock.SYSTEM.monotonicMs());
        timers.startTimerWithFixedDelay(Tick.LEAVE, Duration.ZERO, ASK_TO_LEAVE_EVERY);
      }
      default -> {
        return Behaviors.unhandled();
      }
    }
    return this;
  }

  private void tell(String shard, ToMember message) {
    HostedCopy copy = copies.get(shard);
    if (copy != null) {
      copy.inbox().tell(toShardMessage(message));
    }
  }

  /** What a copy is told by a sentinel. */
  static ShardMessage toShardMessage(ToMember message) {
    return new ShardMessage.ToSubsystem<>(ControlSubsystem.class, control -> control.on(message));
  }

  private void onTopology(TopologyUpdate update) throws Exception {
    if (!update.topology().version().isNewerThan(topology.version())) {
      return;
    }
    if (topology.isNone()) {
      timers.startTimerWithFixedDelay(Tick.ANNOUNCE, ANNOUNCE_EVERY);
    }
    boolean isFirst = topology.isNone();
    topology = update.topology();
    newest = update;
    directory.onTopology(topology);
    topologyListener.accept(topology);
    startOrTell(update, isFirst);
    announce();
  }

  /**
   * @param mustStart whether this process is of no use where it cannot listen; who serves others
   *     already tells of that and tries again
   */
  private void startOrTell(TopologyUpdate update, boolean mustStart) throws IOException {
    trouble = "";
    for (int i = 0; i < topology.shards().size(); i++) {
      Shard shard = topology.shards().get(i);
      if (shard.copy(identity.name()).isPresent()) {
        if (!copies.containsKey(shard.name()) || resting.contains(shard.name())) {
          startLater(shard, i, update, mustStart);
        } else {
          tell(shard.name(), update);
        }
      }
    }
    for (Map.Entry<String, HostedCopy> copy : copies.entrySet()) {
      boolean isNamed =
          topology.shard(copy.getKey()).flatMap(shard -> shard.copy(identity.name())).isPresent();
      if (!isNamed && resting.add(copy.getKey())) {
        tell(copy.getKey(), update);
        copy.getValue().port().close();
      }
    }
  }

  private void startLater(Shard shard, int index, TopologyUpdate role, boolean mustStart)
      throws IOException {
    try {
      if (resting.contains(shard.name())) {
        copies.get(shard.name()).port().open();
        resting.remove(shard.name());
        tell(shard.name(), role);
      } else {
        copies.put(shard.name(), start(shard, index, role));
      }
    } catch (IOException e) {
      if (mustStart) {
        throw e;
      }
      trouble = e.getMessage();
      getContext().getLog().error("{}", trouble);
    }
  }

  private HostedCopy start(Shard shard, int index, TopologyUpdate role) throws IOException {
    try {
      return starter.start(getContext(), shard, index, role);
    } catch (Exception e) {
      throw new IOException(
          "cannot start the copy of "
              + shard.name()
              + " on "
              + identity.copy(index)
              + ": "
              + e.getMessage(),
          e);
    }
  }

  private void askToLeave() {
    Optional<Endpoint> sentinel =
        handOver.sentinelToAsk(topology, leave.reached().get(), ShardClock.SYSTEM.monotonicMs());
    if (sentinel.isPresent()) {
      outbox.send(sentinel.get(), announcement().withLeaving(true));
    } else {
      timers.cancel(Tick.LEAVE);
      leave.mayGo().run();
    }
  }

  private void announce() {
    String warning = directory.ownAddressWarning(topology);
    if (!warning.isEmpty() && !warning.equals(loggedAddressWarning)) {
      getContext().getLog().warn("{}", warning);
    }
    loggedAddressWarning = warning;
    Announce announce = announcement();
    sentinels.forEach(sentinel -> outbox.send(sentinel, announce));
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
        .withTrouble(trouble.isEmpty() ? Watchdog.ofProcess().trouble() : trouble)
        .withCapacity(NodeCapacity.bytes())
        .withClientAddress(directory.ownAddress());
  }
}
