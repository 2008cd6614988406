package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.testkit.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sentinels that return with empty or older directories get the topology from the nodes. */
class LostLedgerSimTest {
  private static final int SEEDS = 10;

  private Cluster cluster;
  private List<SimSentinel> sentinels;
  private LedgerState firstLedger;
  private Topology before;

  /** Starts a cluster whose topology differs from that of a new database. */
  private void start(long seed) {
    cluster = new Cluster(seed, 3, 3, 1, 2, true, 0);
    sentinels = List.copyOf(cluster.sentinels.values());
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_000);
    SimSentinel first = sentinels.getFirst();
    firstLedger = first.durable();
    assertThat(first.core.requestReshard(2, first.clockMs())).isEmpty();
    cluster.world.runFor(10_000);
    before = cluster.topology();
    assertThat(before.shards()).hasSize(2);
    assertThat(before.moves()).isEmpty();
    sentinels.forEach(Process::crash);
  }

  private void restart(LedgerState ledger, List<SimSentinel> which) {
    for (SimSentinel sentinel : which) {
      sentinel.replaceLedger(ledger);
      cluster.invariants.onLedgerLost(sentinel);
      sentinel.start();
    }
  }

  private void assertRecovers(long seed) {
    cluster.heal();
    assertThat(cluster.awaitHealthy(15_000)).as("seed %d, %s", seed, cluster).isNotNegative();
    Topology now = cluster.topology();
    assertThat(now.databaseId()).isEqualTo(before.databaseId());
    assertThat(now.shards().stream().map(Shard::slots))
        .containsExactlyElementsOf(before.shards().stream().map(Shard::slots).toList());
    for (Shard shard : now.shards()) {
      assertThat(
              cluster
                  .node(shard.master())
                  .copies
                  .get(shard.name())
                  .missing(cluster.invariants.acknowledged(shard.slots())))
          .as("seed %d, %s", seed, cluster)
          .isEmpty();
    }
  }

  @Test
  void twoEmptySentinelsServeWithoutTheThird() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      restart(LedgerState.EMPTY, sentinels.subList(0, 2));
      cluster.world.runFor(6_000);
      SimNode master = cluster.masterNode("shard-0");
      assertThat(master.copies.get("shard-0").mayWrite()).as("seed %d, %s", seed, cluster).isTrue();
      master.crash();
      cluster.world.runFor(2_000);
      assertThat(cluster.masterNode("shard-0")).isNotSameAs(master);
      assertRecovers(seed);
    }
  }

  @Test
  void recoversWhenAllSentinelsLoseTheirStateAndAllNodesRestart() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      cluster.nodes.values().forEach(Process::crash);
      restart(LedgerState.EMPTY, sentinels);
      assertRecovers(seed);
    }
  }

  @Test
  void recoversWhenAllSentinelsRestartWithStaleState() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      cluster.nodes.values().forEach(Process::crash);
      restart(firstLedger, sentinels);
      assertRecovers(seed);
    }
  }

  @Test
  void emptySentinelsAdoptNothingWhileTheNodesBelongToDifferentDatabases() {
    start(1);
    SimNode node = cluster.node("node-3");
    node.stored = before.withDatabaseId(before.databaseId() + 2).at(new TopologyVersion(99, 1));
    restart(LedgerState.EMPTY, sentinels);
    cluster.world.runFor(10_000);

    for (SimSentinel sentinel : sentinels) {
      assertThat(sentinel.durable().accepted().isNone()).isTrue();
      assertThat(sentinel.core.views(sentinel.clockMs()).recovery().findings())
          .anyMatch(it -> it.cause().contains("different databases"));
    }

    node.stored = before;
    sentinels.forEach(Process::crash);
    assertRecovers(1);
  }

  @Test
  void emptySentinelsWaitForEveryNodeUntilAnOperatorDecides() {
    start(1);
    cluster.node("node-3").crash();
    restart(LedgerState.EMPTY, sentinels);
    cluster.world.runFor(30_000);
    assertThat(cluster.topology().isNone()).isTrue();
    SimSentinel asked = sentinels.getLast();
    assertThat(asked.core.views(asked.clockMs()).recovery().silentNodes())
        .containsExactly("node-3");
    assertThat(asked.core.submit(new OperatorRequest.AdoptTopology(), asked.clockMs())).isEmpty();
    cluster.world.runFor(3_000);
    assertThat(cluster.topology().shards()).hasSize(2);
    assertRecovers(1);
  }

  @Test
  void anEmptySentinelLearnsTheTopologyFromBothPeers() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      cluster.nodes.values().forEach(Process::crash);
      sentinels.subList(0, 2).forEach(Process::start);
      restart(LedgerState.EMPTY, sentinels.subList(2, 3));
      cluster.world.runFor(1_500);
      assertThat(sentinels.getLast().durable().committed()).as("seed %d", seed).isEqualTo(before);
      assertRecovers(seed);
    }
  }

  @Test
  void anEmptySentinelLearnsTheTopologyFromOnePeerAndAllNodes() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      sentinels.get(1).start();
      restart(LedgerState.EMPTY, sentinels.subList(2, 3));
      cluster.world.runFor(6_000);
      SimNode master = cluster.masterNode("shard-0");
      assertThat(master.copies.get("shard-0").mayWrite()).as("seed %d, %s", seed, cluster).isTrue();
      assertRecovers(seed);
    }
  }

  @Test
  void anEmptySentinelDoesNotFormAMajorityWithAStalePeer() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      cluster.nodes.values().forEach(Process::crash);
      cluster.node("node-2").stored = firstLedger.committed();
      cluster.node("node-2").start();
      restart(firstLedger, sentinels.subList(1, 2));
      restart(LedgerState.EMPTY, sentinels.subList(2, 3));
      cluster.world.runFor(30_000);
      assertThat(sentinels.getLast().durable()).as("seed %d", seed).isEqualTo(LedgerState.EMPTY);
      SimSentinel stale = sentinels.get(1);
      assertThat(stale.core.views(stale.clockMs()).recovery().problems())
          .anyMatch(problem -> problem.contains("sentinel-3 started empty"));
      assertRecovers(seed);
    }
  }
}
