package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.Members;
import io.vedette.testkit.Seeds;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests nodes that join, leave or fail in a running cluster. */
class GrowthSimTest {
  private static final int SEEDS = 3;
  private static final int SHARDS = 4;
  private static final int SPREAD_MS = 3_000;
  private static final int WAIT_TIMEOUT_MS = 20_000;

  private static Cluster ready(long seed, int nodes, int shards) {
    Cluster cluster = new Cluster(seed, 3, nodes, shards, 2, false, SPREAD_MS);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    return cluster;
  }

  private static void keepsAll(Cluster cluster, long seed) {
    assertThat(cluster.awaitHealthy(WAIT_TIMEOUT_MS))
        .as("seed %d, %s", seed, cluster)
        .isNotNegative();
    keepsAcknowledged(cluster, seed);
  }

  private static void keepsAcknowledged(Cluster cluster, long seed) {
    for (Shard shard : cluster.topology().shards()) {
      Set<Long> acknowledged = cluster.invariants.acknowledged(shard.name());
      assertThat(acknowledged).isNotEmpty();
      assertThat(cluster.node(shard.master()).copies.get(shard.name()).missing(acknowledged))
          .as("%s keeps what was acknowledged, seed %d, %s", shard.name(), seed, cluster)
          .isEmpty();
    }
  }

  private static Map<String, Long> copies(Topology topology) {
    return topology.shards().stream()
        .flatMap(shard -> shard.copies().stream())
        .collect(Collectors.groupingBy(CopyLocation::node, Collectors.counting()));
  }

  private static void leave(Cluster cluster, SimNode node) {
    LeavingNodes leaving = LeavingNodes.NONE.with(node.name, node.incarnation);
    cluster.say(LeavingNodes.SETTING, leaving.toString());
  }

  @Test
  void aNewNodeTakesItsShareOfCopiesAndPlacementStabilizes() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, SHARDS);
      cluster.addNode().start();
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(copies(cluster.topology()))
          .as("seed %d, %s", seed, cluster)
          .isEqualTo(Map.of("node-1", 3L, "node-2", 3L, "node-3", 3L, "node-4", 3L));
      Topology before = cluster.topology();
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shards().stream().map(Shard::copies))
          .isEqualTo(before.shards().stream().map(Shard::copies).toList());
      keepsAll(cluster, seed);
    }
  }

  @Test
  void aNodeThatJoinsOnlyBrieflyGetsNoCopies() {
    int spreadAfterMs = 10_000;
    Cluster cluster = new Cluster(1, 3, 3, SHARDS, 2, false, spreadAfterMs);
    cluster.startAll();
    cluster.world.runFor(2 * spreadAfterMs);
    Topology before = cluster.topology();
    SimNode node = cluster.addNode();
    node.start();
    cluster.world.runFor(spreadAfterMs / 2);
    node.crash();
    cluster.world.runFor(2 * spreadAfterMs);
    assertThat(cluster.topology()).isEqualTo(before);
  }

  @Test
  void anExtraCopyIsRemovedIfItsNodeDies() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, SHARDS);
      SimNode node = cluster.addNode();
      node.start();
      cluster.sentinels.values().forEach(one -> one.core.spreadCopies(one.clockMs()));
      while (node.copies.isEmpty()) {
        cluster.world.runFor(1);
      }
      node.crash();
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shards())
          .as("seed %d, %s", seed, cluster)
          .allMatch(shard -> shard.copies().size() == 3);
      keepsAll(cluster, seed);
    }
  }

  @Test
  void aNewNodeGetsCopiesAndMastersWhenTheReplicaCountIsRaised() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, SHARDS);
      cluster.addNode().start();
      cluster.say(DatabaseSize.REPLICAS, "3");
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shardsOn("node-4")).as("seed %d", seed).hasSize(SHARDS);
      cluster.world.runFor(SPREAD_MS + 5_000);
      Map<String, Long> masters =
          cluster.topology().shards().stream()
              .collect(Collectors.groupingBy(Shard::master, Collectors.counting()));
      assertThat(masters).as("seed %d, %s", seed, cluster).hasSize(SHARDS);
      cluster.say(DatabaseSize.REPLICAS, "1");
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shards())
          .as("seed %d, %s", seed, cluster)
          .allMatch(shard -> shard.copies().size() == 2);
      keepsAll(cluster, seed);
    }
  }

  /** The new copy is still empty during the failover, so it must not be promoted. */
  @Test
  void aMasterCrashWhileReplicasAreAddedLosesNoWrites() {
    for (long seed : Seeds.range(3 * SEEDS)) {
      Cluster cluster = ready(seed, 3, SHARDS);
      SimNode added = cluster.addNode();
      added.start();
      cluster.say(DatabaseSize.REPLICAS, "3");
      while (added.copies.isEmpty()) {
        cluster.world.runFor(1);
      }
      cluster.world.runFor(seed % (3 * SEEDS));
      SimNode master = cluster.masterNode("shard-0");
      master.crash();
      cluster.world.runFor(3_000);
      master.start();
      keepsAll(cluster, seed);
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shardsOn("node-4")).hasSize(SHARDS);
    }
  }

  @Test
  void aLeavingNodeIsDrainedWithoutLoss() {
    for (long seed : Seeds.range(3 * SEEDS)) {
      Cluster cluster = ready(seed, 4, SHARDS);
      SimNode node = cluster.masterNode("shard-" + seed % SHARDS);
      leave(cluster, node);
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shardsOn(node.name)).as("seed %d, %s", seed, cluster).isEmpty();
      assertThat(node.copies).isEmpty();
      node.crash();
      keepsAll(cluster, seed);
    }
  }

  @Test
  void aLostNodeWithoutCopiesCanLeave() {
    Cluster cluster = ready(1, 3, 1);
    SimNode spare = cluster.addNode();
    spare.start();
    cluster.world.runFor(1_000);
    spare.crash();
    cluster.world.runFor(Members.FRESH_MS + 500);
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    LeavingNodes leaving = sentinel.core.views(sentinel.clockMs()).leavingWith(spare.name);
    cluster.say(LeavingNodes.SETTING, leaving.toString());
    cluster.world.runFor(1_000);
    assertThat(sentinel.core.views(sentinel.clockMs()).snapshot().processes())
        .noneMatch(process -> process.name().equals(spare.name));
  }

  /** Writes that only the master and the removed replica had must first reach another copy. */
  @Test
  void aMasterCrashDuringAReplicaRemovalLosesNoWrites() {
    for (long seed : Seeds.range(20 * SEEDS)) {
      Cluster cluster = ready(seed, 3, 1);
      Shard shard = cluster.topology().shards().getFirst();
      cluster.say(DatabaseSize.REPLICAS, "1");
      cluster.world.runFor(cluster.world.random.nextInt(200));
      SimNode master = cluster.masterNode(shard.name());
      SimNode slow = cluster.node(shard.replicas().getFirst().node());
      cluster.world.cut(master.control, slow.control);
      cluster.world.after(cluster.world.random.nextInt(800), cluster.world::healNetwork);
      while (cluster.topology().shards().getFirst().copies().size() == 3) {
        cluster.world.runFor(1);
      }
      master.crash();
      cluster.world.runFor(3_000);
      keepsAcknowledged(cluster, seed);
      master.start();
      keepsAll(cluster, seed);
    }
  }

  @Test
  void aLostNodeIsReplacedByAnother() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 4, SHARDS);
      SimNode lost = cluster.masterNode("shard-" + seed % SHARDS);
      lost.crash();
      cluster.world.runFor(Cluster.REPLACE_AFTER_MS / 2);
      assertThat(cluster.topology().shardsOn(lost.name)).as("it may come back").isNotEmpty();
      cluster.world.runFor(Cluster.REPLACE_AFTER_MS);
      assertThat(cluster.topology().shardsOn(lost.name)).as("seed %d, %s", seed, cluster).isEmpty();
      assertThat(cluster.topology().shards()).allMatch(shard -> shard.copies().size() == 3);
      keepsAll(cluster, seed);
      lost.start();
      cluster.world.runFor(WAIT_TIMEOUT_MS);
      assertThat(cluster.topology().shardsOn(lost.name)).as("it is there again").isNotEmpty();
      keepsAll(cluster, seed);
    }
  }
}
