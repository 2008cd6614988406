package io.vedette.sentinel.sim;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.lease.Lease;
import io.vedette.control.message.Announce;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.InSyncReport;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.OverdueScript;
import io.vedette.control.message.Published;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.Role;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.VerifyReport;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.SentinelCore;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.monitor.TickScheduler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Runs real sentinel cores with many minimal shard copies, which accept roles, fences and leases
 * and are always in sync. Each node has its own host, and adjacent nodes are in different racks.
 */
final class LargeCluster {
  private static final ThreadMXBean THREAD = ManagementFactory.getThreadMXBean();
  private static final int SENTINELS = 3;
  private static final int DOWN_AFTER_MS = 1_000;
  private static final int COPY_SLOTS_MS = 500;
  private static final int RACKS = 10;
  private static final ReplicationProgress ALL =
      new ReplicationProgress("0".repeat(40), 0, 1, 0, true);

  final World world;
  final List<Sentinel> sentinels = new ArrayList<>();
  final List<Node> nodes = new ArrayList<>();
  private final Map<Endpoint, Sentinel> sentinelAt = new HashMap<>();
  private final Map<String, Node> nodeOn = new HashMap<>();

  /** The newest topology for which each node's shards are cached. */
  private Topology sorted = Topology.none();

  private Map<String, List<Shard>> shardsOf = Map.of();

  /** Control messages that were sent, both ways. */
  long messages;

  /** The messages with down votes. Each one lists all copies that are down. */
  long downVoteMessages;

  LargeCluster(long seed, int nodeCount, int shards, int replicas) {
    world = new World(seed);
    List<Endpoint> controls =
        IntStream.rangeClosed(1, SENTINELS).mapToObj(i -> new Endpoint("s" + i, 1)).toList();
    for (Endpoint control : controls) {
      SentinelConfig config =
          new SentinelConfig(
              control.host(),
              "large",
              control.host(),
              1,
              1,
              control,
              control,
              ExternalAddress.NONE,
              controls,
              2,
              nodeCount,
              shards,
              replicas,
              DOWN_AFTER_MS,
              10_000,
              0,
              0,
              0,
              0,
              0,
              "",
              false,
              KeyPlacement.DEFAULT);
      Sentinel sentinel = new Sentinel(config);
      sentinels.add(sentinel);
      sentinelAt.put(control, sentinel);
    }
    for (int i = 0; i < nodeCount; i++) {
      Node node = new Node(i);
      nodes.add(node);
      nodeOn.put(node.control.host(), node);
    }
    sentinels.forEach(Sentinel::start);
    nodes.forEach(Node::start);
  }

  Topology topology() {
    return sentinels.getFirst().core.ledger().committed();
  }

  /** How many shards have a master that takes writes. */
  long writable() {
    return topology().shards().stream()
        .filter(shard -> {
          Copy copy = nodeOn.get(shard.masterCopy().control().host()).copies.get(shard.name());
          return copy != null && copy.mayWrite();
        })
        .count();
  }

  /** Runs until all shards take writes; returns how long that took, or -1 after the limit. */
  long awaitMasters(int shards, long limitMs) {
    long start = world.nowMs();
    while (world.nowMs() - start < limitMs) {
      if (writable() == shards) {
        return world.nowMs() - start;
      }
      world.runFor(10);
    }
    return -1;
  }

  private List<Shard> shardsOn(String node, Topology topology) {
    if (topology != sorted) {
      Map<String, List<Shard>> byNode = new HashMap<>();
      for (Shard shard : topology.shards()) {
        shard
            .copies()
            .forEach(c -> byNode.computeIfAbsent(c.node(), n -> new ArrayList<>()).add(shard));
      }
      sorted = topology;
      shardsOf = byNode;
    }
    return shardsOf.getOrDefault(node, List.of());
  }

  /** Runs a {@link SentinelCore} and measures its CPU time. */
  final class Sentinel {
    final SentinelConfig config;
    final SentinelCore core;
    final List<String> events = new ArrayList<>();
    private final Map<String, Set<Endpoint>> livenessConnections = new HashMap<>();

    /** The CPU time spent on ticks and on other inputs. */
    long tickNs;

    long messageNs;
    long ticks;
    long heard;

    Sentinel(SentinelConfig config) {
      this.config = config;
      core =
          new SentinelCore(
              config, new Random(world.random.nextLong()), LedgerState.EMPTY, world.nowMs());
    }

    void start() {
      world.every(TickScheduler.BUSY_MS, this::tick);
    }

    private void tick() {
      if (world.nowMs() < core.tickDueMs()) {
        return;
      }
      long startNs = THREAD.getCurrentThreadCpuTime();
      List<Effect> effects = core.tick(world.nowMs());
      tickNs += THREAD.getCurrentThreadCpuTime() - startNs;
      ticks++;
      perform(effects);
    }

    void receive(ToSentinel message) {
      long startNs = THREAD.getCurrentThreadCpuTime();
      List<Effect> effects = core.onMessage(message, world.nowMs());
      messageNs += THREAD.getCurrentThreadCpuTime() - startNs;
      heard++;
      perform(effects);
    }

    private void perform(List<Effect> effects) {
      for (Effect effect : effects) {
        switch (effect) {
          case Effect.Persist _ -> world.after(1, () -> perform(core.onPersisted(world.nowMs())));
          case Effect.Send send -> send(send.to(), send.message());
          case Effect.OpenLivenessConnection(Endpoint copy) ->
              livenessConnections.computeIfAbsent(copy.host(), host -> new HashSet<>()).add(copy);
          case Effect.CloseLivenessConnection(Endpoint copy) ->
              livenessConnections.getOrDefault(copy.host(), new HashSet<>()).remove(copy);
          case Effect.Emit(var event) -> events.add(event.toString());
          case Effect.Publish _,
              Effect.RecordChanges _,
              Effect.RecordOutages _,
              Effect.Explain _,
              Effect.Stop _,
              Effect.Fail _,
              Effect.DownMember _,
              Effect.InviteMember _ -> {}
        }
      }
    }

    private void send(Endpoint to, ControlMessage message) {
      messages++;
      downVoteMessages += message instanceof DownVotes ? 1 : 0;
      if (message instanceof ToMember toMember && nodeOn.containsKey(to.host())) {
        world.after(1, () -> nodeOn.get(to.host()).receive(toMember));
      } else if (message instanceof ToSentinel toSentinel) {
        world.after(1, () -> sentinelAt.get(to).receive(toSentinel));
      }
    }

    /** Simulates a process exit: its liveness connections are closed and then refused. */
    private void refused(String host) {
      for (Endpoint copy : List.copyOf(livenessConnections.getOrDefault(host, Set.of()))) {
        perform(
            core.onLivenessConnectionClosed(copy, LivenessEnd.FIN, world.nowMs(), world.nowMs()));
        perform(core.onLivenessConnectionRefused(copy, world.nowMs(), world.nowMs()));
      }
    }
  }

  /** A process that hosts copies. */
  final class Node {
    final String name;
    final int rack;
    final Endpoint control;
    final Map<String, Copy> copies = new LinkedHashMap<>();
    private Topology known = Topology.none();
    private long incarnation;
    boolean isUp;

    Node(int index) {
      name = String.format(Locale.ROOT, "node-%03d", index);
      rack = index % RACKS;
      control = new Endpoint("h" + index, 1);
      int phase = world.random.nextInt(1_000);
      world.after(phase, () -> world.every(1_000, this::announce));
    }

    void start() {
      isUp = true;
      incarnation = world.random.nextLong();
      known = Topology.none();
      copies.clear();
      announce();
    }

    /** Simulates a host failure, which closes no connections. */
    void vanish() {
      isUp = false;
    }

    /** Simulates a process crash on a host that stays up. */
    void end() {
      isUp = false;
      sentinels.forEach(sentinel -> world.after(1, () -> sentinel.refused(control.host())));
    }

    private void announce() {
      if (isUp) {
        Announce announce =
            new Announce(
                    control,
                    "large",
                    Role.NODE,
                    name,
                    incarnation,
                    control.host(),
                    10_000,
                    1,
                    known.version())
                .withStored(known.stamp());
        sentinels.forEach(sentinel -> send(sentinel.config.control(), announce));
      }
    }

    private void send(Endpoint to, ToSentinel message) {
      messages++;
      world.after(1, () -> sentinelAt.get(to).receive(message));
    }

    void receive(ToMember message) {
      if (!isUp) {
        return;
      }
      switch (message) {
        case TopologyUpdate update -> obey(update.topology());
        case HealthCheck check ->
            copy(check.shard()).ifPresent(copy -> send(check.from(), copy.onCheck(check)));
        case Fence fence ->
            copy(fence.shard()).ifPresent(copy -> send(fence.from(), copy.onFence(fence)));
        case Heartbeat heartbeat ->
            heartbeat
                .reply(check -> copy(check.shard()).map(copy -> copy.onCheck(check)))
                .ifPresent(reply -> send(heartbeat.from(), reply));
        case Published _,
            OverdueScript _,
            ClusterStatus _,
            LeaseRequest _,
            LeaseGrant _,
            VerifyReport _ -> {
          // The model ignores these messages.
        }
        case CatchUp asked ->
            send(
                asked.from(),
                new CaughtUp(
                    control,
                    asked.shard(),
                    name,
                    incarnation,
                    asked.move(),
                    asked.replicationId(),
                    asked.offset()));
      }
    }

    private Optional<Copy> copy(String shard) {
      return Optional.ofNullable(copies.get(shard));
    }

    private void obey(Topology topology) {
      if (topology.version().isNewerThan(known.version())) {
        known = topology;
        for (Shard shard : shardsOn(name, topology)) {
          copies.computeIfAbsent(shard.name(), s -> new Copy(this)).obey(shard);
        }
      }
    }
  }

  /** A shard copy on a node. */
  final class Copy {
    private final Node node;
    private final Lease lease = new Lease(SENTINELS);
    private final HeartbeatResponder responder = new HeartbeatResponder();
    private Shard shard;
    private CopyRole role = CopyRole.NONE;
    private long promised;
    private long dataEpoch;
    private final Map<SlotMove, Long> movesSinceMs = new HashMap<>();

    Copy(Node node) {
      this.node = node;
    }

    void obey(Shard now) {
      shard = now;
      if (now.epoch() < promised) {
        return;
      }
      promised = now.epoch();
      boolean isMaster = now.isMaster(node.name, node.incarnation);
      if (isMaster && (role != CopyRole.MASTER || dataEpoch != now.epoch())) {
        lease.appoint(now.epoch());
      } else if (!isMaster) {
        lease.revoke();
      }
      dataEpoch = now.epoch();
      role =
          isMaster
              ? CopyRole.MASTER
              : now.master().equals(node.name) ? CopyRole.NONE : CopyRole.REPLICA;
    }

    boolean mayWrite() {
      return node.isUp
          && role == CopyRole.MASTER
          && promised == shard.epoch()
          && lease.isHeld(world.nowMs());
    }

    private ReplicationProgress progress() {
      return new ReplicationProgress(ALL.replId(), dataEpoch, 1, 0, true);
    }

    HealthReport onCheck(HealthCheck check) {
      HealthReport report = report(check);
      return report.withRevision(responder.publish(report));
    }

    private HealthReport report(HealthCheck check) {
      lease.onGrant(
          check.from(), check.epoch(), check.leaseEchoMs(), check.leaseMs(), world.nowMs());
      return new HealthReport(
          node.control,
          check.shard(),
          node.name,
          node.incarnation,
          ALL.replId(),
          check.seq(),
          world.nowMs(),
          role,
          promised,
          node.known.version(),
          progress(),
          true,
          0,
          Optional.of(shard.masterCopy().endpoint()),
          100,
          mayWrite(),
          List.of(),
          new HealthReport.More(true, moves(), Optional.empty())
              .with(
                  new CopyCondition(
                      Retention.DISK,
                      DiskHealth.OK,
                      false,
                      false,
                      shard.voters().isChanging(),
                      shard.replicas().stream().map(CopyLocation::node).toList(),
                      0,
                      1,
                      InSyncReport.NONE,
                      ConfirmPolicy.NO,
                      CopyActivity.IDLE,
                      "",
                      false)));
    }

    private List<SlotMoveProgress> moves() {
      List<SlotMoveProgress> all = new ArrayList<>();
      if (role == CopyRole.MASTER) {
        if (node.known.awaitsKeyCheck()) {
          TopologyVersion first = node.known.moves().getFirst().since();
          all.add(new SlotMoveProgress(first, SlotMoveProgress.Stage.COPYING, 0, 0, -1, ""));
        }
        for (SlotMove move : node.known.moves()) {
          if (move.involvesShard(shard.name()) && move.phase() != SlotMove.Phase.PLANNED) {
            long sinceMs = movesSinceMs.computeIfAbsent(move, m -> world.nowMs());
            boolean isCopied = world.nowMs() - sinceMs >= COPY_SLOTS_MS;
            SlotMoveProgress.Stage stage =
                move.phase() != SlotMove.Phase.COPYING
                    ? SlotMoveProgress.Stage.CLEAN
                    : isCopied ? SlotMoveProgress.Stage.FOLLOWING : SlotMoveProgress.Stage.COPYING;
            all.add(new SlotMoveProgress(move.since(), stage, 0, 0, 1, ""));
          }
        }
      }
      return all;
    }

    FenceAck onFence(Fence fence) {
      promised = Math.max(promised, fence.epoch());
      return new FenceAck(
          node.control,
          fence.shard(),
          node.name,
          node.incarnation,
          promised,
          fence.epoch(),
          role,
          progress(),
          100);
    }
  }
}
