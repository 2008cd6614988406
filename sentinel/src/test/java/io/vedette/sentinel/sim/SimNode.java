package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.lease.SuspendAwareClock;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.Notices;
import io.vedette.control.message.OverdueScript;
import io.vedette.control.message.ProcessRelease;
import io.vedette.control.message.Published;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.VerifyReport;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A model node. It announces itself, applies topologies and loses unsynced data in a crash. */
final class SimNode extends Process {
  static final String HOST = "node";
  private static final int TICK_MS = 100;

  final Cluster cluster;
  final String name;
  final int portBase;
  final Map<String, SimCopy> copies = new LinkedHashMap<>();

  final Map<String, SimCopy.Files> disk = new HashMap<>();
  Topology known = Topology.none();
  long incarnation;
  DiskHealth diskHealth = DiskHealth.OK;

  /** The duration of a sync; 0 if it completes at once. */
  int syncMs;

  /** The newest topology received, which survives a crash. */
  Topology stored = Topology.none();

  String zone = "";
  boolean missesTopologies;

  ProcessRelease release = ProcessRelease.OWN;

  /** {@code replica-announced} of its copies. */
  boolean announced = true;

  /** Connections that copies of this node have made so far. */
  long links;

  /** The numbers of heartbeats and of single health checks received so far. */
  int heartbeats;

  int checks;

  private final SuspendAwareClock leaseClock = new SuspendAwareClock(this::clockMs, world::nowMs);
  private final Map<String, HeartbeatResponder> responders = new HashMap<>();

  /** Whether the node's thread runs while it is busy. Otherwise it is blocked. */
  boolean isComputing;

  private final Deque<Runnable> queue = new ArrayDeque<>();
  private final SentinelDirectory sentinels;
  private boolean busy;

  SimNode(Cluster cluster, String name, Endpoint control, int portBase) {
    super(cluster.world, control, 1 + (cluster.world.random.nextDouble() - 0.5) * 0.04);
    this.cluster = cluster;
    this.name = name;
    this.portBase = portBase;
    this.sentinels = new SentinelDirectory(cluster.contacts);
  }

  /** Returns the lease clock. While suspended, returns what the node would read on resuming. */
  long leaseMs() {
    return asleepForMs() > 0 ? leaseClock.lastKnownMs() + asleepForMs() : leaseClock.nowMs();
  }

  @Override
  void onStart() {
    incarnation = world.random.nextLong();
    known = Topology.none();
    copies.clear();
    every(1_000, this::announce);
    every(TICK_MS, () -> whenFree(() -> copies.values().forEach(copy -> copy.publish(0))));
    every(SimCopy.PULL_MS, () -> whenFree(() -> copies.values().forEach(SimCopy::pull)));
    every(
        SimCopy.PULL_MS, () -> whenFree(() -> copies.values().forEach(copy -> copy.slots.work())));
    if (cluster.hasDisks) {
      every(1 + world.random.nextInt(50), () -> copies.values().forEach(SimCopy::sync));
    }
    announce();
  }

  /** Keeps the threads of all copies busy with a slow command for this long. */
  void beBusy(long durationMs) {
    busy = true;
    later(durationMs, this::beFree);
  }

  void beFree() {
    busy = false;
    while (!queue.isEmpty()) {
      queue.poll().run();
    }
  }

  boolean isBusy() {
    return busy;
  }

  private void whenFree(Runnable action) {
    if (busy) {
      queue.add(action);
    } else {
      action.run();
    }
  }

  HeartbeatResponder responder(String shard) {
    return responders.computeIfAbsent(shard, name -> new HeartbeatResponder(_ -> isComputing));
  }

  @Override
  void onCrash() {
    busy = false;
    queue.clear();
    responders.clear();
    copies.clear();
    known = Topology.none();
    cluster.sentinels.values().forEach(sentinel -> sentinel.onNodeCrash(this));
  }

  private void announce() {
    Set<Endpoint> connected = new HashSet<>(cluster.sentinels.keySet());
    connected.removeIf(it -> !cluster.sentinels.get(it).isUp() || !world.isReachable(control, it));
    sentinels
        .recipients(control, connected)
        .forEach(sentinel -> toSentinel(sentinel, announcement()));
  }

  private Announce announcement() {
    Announce announce =
        new Announce(
                control,
                Cluster.DATABASE,
                Role.NODE,
                name,
                incarnation,
                HOST,
                portBase,
                1,
                known.version())
            .withCapacity(cluster.roomBytes)
            .withZone(zone);
    return announce.withStored(stored.stamp()).withNotices(Notices.NONE.withRelease(release));
  }

  /** Asks one sentinel to have its masters handed over. */
  void announceLeaving() {
    toSentinel(cluster.sentinels.keySet().iterator().next(), announcement().withLeaving(true));
  }

  void toSentinel(Endpoint to, ToSentinel message) {
    SimSentinel sentinel = cluster.sentinels.get(to);
    world.send(control, to, () -> sentinel.receive(message));
  }

  void receive(ToMember message) {
    world.note(message);
    switch (message) {
      case TopologyUpdate(_, Topology topology)
          when !release.featureLevel().isAtLeast(topology.featureLevel()) -> {
        // The codec rejects the message.
      }
      case TopologyUpdate(Endpoint from, Topology topology) -> {
        assertThat(topology.hasObsoleteLevel() && !stored.stamp().supersedes(topology.stamp()))
            .as("a node would exit for the level of " + topology.version())
            .isFalse();
        if (topology.isNone() || stored.stamp().supersedes(topology.stamp())) {
          toSentinel(from, new TopologyUpdate(control, stored));
        } else if (!missesTopologies) {
          obey(topology);
        }
      }
      case Heartbeat heartbeat -> {
        heartbeats++;
        heartbeat
            .reply(check -> responder(check.shard()).onHeartbeat(check, leaseMs()))
            .ifPresent(reply -> toSentinel(heartbeat.from(), reply));
      }
      case HealthCheck check -> {
        checks++;
        responder(check.shard())
            .onCheck(check, leaseMs())
            .ifPresentOrElse(
                report -> toSentinel(check.from(), report),
                () ->
                    whenFree(() ->
                        Optional.ofNullable(copies.get(check.shard()))
                            .ifPresent(copy -> copy.onCheck(check))));
      }
      case CatchUp asked ->
          whenFree(() ->
              Optional.ofNullable(copies.get(asked.shard()))
                  .ifPresent(copy -> copy.slots.onCatchUp(asked)));
      case Fence fence ->
          whenFree(() ->
              Optional.ofNullable(copies.get(fence.shard()))
                  .ifPresent(copy -> copy.onFence(fence)));
      case Published _,
          OverdueScript _,
          ClusterStatus _,
          LeaseRequest _,
          LeaseGrant _,
          VerifyReport _ -> {
        // The model ignores these messages.
      }
    }
  }

  private boolean isGone(String shard, Topology topology) {
    return topology.shard(shard).flatMap(now -> now.copy(name)).isEmpty();
  }

  private SimCopy copyOf(String shard) {
    return new SimCopy(this, shard, disk.getOrDefault(shard, SimCopy.Files.NONE));
  }

  private void obey(Topology topology) {
    if (!topology.version().isNewerThan(known.version())) {
      return;
    }
    known = topology;
    stored = topology;
    sentinels.follow(topology);
    copies.keySet().removeIf(shard -> isGone(shard, topology));
    disk.keySet().removeIf(shard -> isGone(shard, topology));
    for (Shard shard : topology.shardsOn(name)) {
      whenFree(() -> copies.computeIfAbsent(shard.name(), this::copyOf).obey(shard, topology));
    }
    announce();
  }
}
