package io.vedette.node.subsystem.slots;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.HealthCheck;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.node.subsystem.control.role.ClusteredReplication;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotMove.Phase;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Test fixture: the master of {@code shard-0}, which migrates half of its slots to or from {@code
 * shard-1}.
 */
final class MigratingKeysRig {
  static final SlotSet MOVING = SlotSet.even(1, 4);

  final ShardRig shard = new ShardRig(DebugAccess.YES);
  final SlotMigrationState moving = new SlotMigrationState("shard-0");
  final SlotOwnership own =
      new SlotOwnership(shard.copy, "db", moving, shard.pubSub, shard.blocking::onSlotsLeft);
  final HiddenKeys hidden =
      new HiddenKeys(shard.copy, moving, shard.replication, shard::isScriptPaused);
  final ConfigSet nodeConfig = new ConfigSet(Directives.of(ClusterDirectives.dependent()));
  final EndpointDirectory directory = new EndpointDirectory("node-0", nodeConfig);
  private final CopyRoleController control =
      new CopyRoleController(
          new Endpoint("127.0.0.1", 17000),
          "shard-0",
          "node-0",
          1,
          "r".repeat(40),
          1,
          new HeartbeatResponder(),
          new ClusteredReplication(shard.replication, shard.copy.clock()));
  private Topology topology = Topology.none();
  private long epoch;

  MigratingKeysRig() {
    shard.slots = own;
  }

  /** A key of the moving slots. */
  static String in(int number) {
    return key(number, true);
  }

  /** Another key of the shard's, which stays. */
  static String out(int number) {
    return key(number, false);
  }

  private static String key(int number, boolean moves) {
    return IntStream.range(0, 100_000)
        .mapToObj(i -> "k" + i)
        .filter(key -> {
          int slot = KeyPlacement.DEFAULT.slotOf(key.getBytes(StandardCharsets.US_ASCII));
          return moves ? MOVING.contains(slot) : SlotSet.even(0, 4).contains(slot);
        })
        .skip(number)
        .findFirst()
        .orElseThrow();
  }

  void planned() {
    topology(true, "shard-0", "shard-1", Phase.PLANNED, false);
  }

  void leaving() {
    topology(true, "shard-0", "shard-1", Phase.COPYING, false);
  }

  void left() {
    topology(false, "shard-0", "shard-1", Phase.CLEANING, true);
  }

  void arriving() {
    topology(false, "shard-1", "shard-0", Phase.COPYING, false);
  }

  void arrived() {
    topology(true, "shard-1", "shard-0", Phase.CLEANING, true);
  }

  /** Cancels the database's first slot migration. */
  void dropping() {
    topology(false, "shard-1", "shard-0", Phase.DROPPING, false);
  }

  /** Ends the migration after the cleanup has completed. */
  void over() {
    topology(false, "shard-0", "shard-1", null, true);
  }

  /** The moving slots have always belonged to the other shard. */
  void neverMoved() {
    topology(false, "shard-0", "shard-1", null, false);
  }

  /** The operator adopts {@code redirect-foreign-keys}. */
  void adoptRedirects() {
    SentinelGroup group = topology.sentinels().withRedirects();
    holds(topology.withSentinels(group).at(new TopologyVersion(++epoch, 1)));
  }

  private void topology(boolean hasThem, String from, String to, Phase phase, boolean hasMoved) {
    epoch++;
    SlotSet mine = hasThem ? SlotSet.even(0, 2) : SlotSet.even(0, 4);
    List<Shard> shards = List.of(shard(0, mine), shard(1, SlotSet.even(0, 1).without(mine)));
    List<SlotMove> moves = new ArrayList<>();
    if (phase != null) {
      moves.add(new SlotMove(new TopologyVersion(1, 1), MOVING, from, to, phase));
    }
    holds(new Topology(new TopologyVersion(epoch, 1), shards, moves, hasMoved ? 1 : 0));
  }

  private void holds(Topology now) {
    topology = now;
    control.onTopology(now, shard.copy.clock().leaseMs());
    moving.onTopology(now);
    own.onTopology();
    hidden.onTopology();
  }

  /** Enables Redis Cluster redirections. */
  void redirect() {
    own.redirect(new ClusterRedirection(shard.copy, control, moving, directory));
  }

  /** Makes the replica catch up with its master. */
  void synced() {
    control.onSynced();
  }

  /** Starts the copy as an empty replica. */
  void joined() {
    epoch++;
    Shard first = shard(0, SlotSet.even(0, 1));
    topology = new Topology(new TopologyVersion(epoch, 1), List.of(first));
    replaced();
  }

  /** Grants the master a lease for a minute. */
  void lease() {
    long nowMs = shard.copy.clock().leaseMs();
    control.onHealthCheck(
        new HealthCheck(new Endpoint("s", 1), "shard-0", epoch, epoch, nowMs, 60_000), nowMs);
  }

  /** Moves the master to another node. */
  void replaced() {
    epoch++;
    CopyLocation next =
        new CopyLocation(
            "node-2", new Endpoint("127.0.0.1", 7002), new Endpoint("127.0.0.1", 17002));
    Shard first = topology.shards().getFirst().withCopy(next).withMaster("node-2", 1, epoch);
    holds(topology.with(first).at(new TopologyVersion(epoch, 1)));
  }

  /** Makes this copy the master again, after {@link #replaced}. */
  void promoted() {
    epoch++;
    Shard first = topology.shards().getFirst().withMaster("node-0", 1, epoch);
    holds(topology.with(first).at(new TopologyVersion(epoch, 1)));
  }

  /** The copy keeps its role and learns that the only move has ended. */
  void moveEnded() {
    holds(topology.with(List.<SlotMove>of()).at(new TopologyVersion(++epoch, 1)));
  }

  /** The copy keeps its role and learns that the moving slots are being copied back. */
  void returning() {
    TopologyVersion now = new TopologyVersion(++epoch, 1);
    SlotMove move = new SlotMove(now, MOVING, "shard-1", "shard-0", Phase.COPYING);
    holds(topology.with(List.of(move)).at(now));
  }

  private Shard shard(int number, SlotSet slots) {
    CopyLocation copy =
        new CopyLocation(
            "node-" + number,
            new Endpoint("127.0.0.1", 7000 + number),
            new Endpoint("127.0.0.1", 17000 + number));
    return new Shard("shard-" + number, slots, epoch, copy.node(), 1, List.of(copy));
  }

  void passMs(long ms) {
    for (long i = 0; i < ms; i++) {
      shard.nowMs++;
      shard.fireTimers();
    }
  }
}
