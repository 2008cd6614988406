package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.testkit.Seeds;
import org.junit.jupiter.api.Test;

class FailoverSimTest {
  private static Cluster ready(long seed) {
    return ready(new Cluster(seed, 3, 3, 3, 2));
  }

  private static Cluster ready(Cluster cluster) {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000))
        .as("ms until the first placement works")
        .isNotNegative();
    cluster.world.runFor(1_500);
    return cluster;
  }

  private static long awaitNewMaster(Cluster cluster, String shard, String old, long limitMs) {
    long start = cluster.world.nowMs();
    while (cluster.masterNode(shard).name.equals(old)) {
      cluster.world.runFor(1);
      assertThat(cluster.world.nowMs() - start).as("ms to the new master").isLessThan(limitMs);
    }
    return cluster.world.nowMs() - start;
  }

  @Test
  void placesEveryShardOnStart() {
    Topology topology = ready(1).topology();
    assertThat(topology.shards())
        .extracting(s -> s.master())
        .containsExactly("node-1", "node-2", "node-3");
  }

  @Test
  void aKilledMasterIsReplacedWithin50Ms() {
    for (long seed : Seeds.range(50)) {
      Cluster cluster = ready(seed);
      cluster.masterNode("shard-1").crash();
      assertThat(awaitNewMaster(cluster, "shard-1", "node-2", 200))
          .as("seed %d", seed)
          .isLessThanOrEqualTo(50);
    }
  }

  @Test
  void aSilentMasterIsReplacedWithin150MsAfterDownAfter() {
    for (long seed : Seeds.range(50)) {
      Cluster cluster = ready(seed);
      SimNode master = cluster.masterNode("shard-1");
      master.pause();
      assertThat(awaitNewMaster(cluster, "shard-1", master.name, 2_000))
          .as("seed %d", seed)
          .isLessThanOrEqualTo(Cluster.DOWN_AFTER_MS + 150);
      cluster.world.runFor(3_000);
      master.resume();
      assertThat(cluster.awaitHealthy(10_000)).as("seed %d", seed).isNotNegative();
    }
  }

  /** The old master resumes after the failover, and its monotonic clock has not advanced. */
  @Test
  void aMasterThatResumesFromSuspendAcceptsNoWrites() {
    for (long seed : Seeds.range(50)) {
      Cluster cluster = ready(seed);
      SimNode master = cluster.masterNode("shard-1");
      master.sleep();
      awaitNewMaster(cluster, "shard-1", master.name, 2_000);
      cluster.world.runFor(100);
      master.resume();
      assertThat(master.copies.get("shard-1").mayWrite()).as("seed %d", seed).isFalse();
      assertThat(cluster.awaitHealthy(10_000)).as("seed %d", seed).isNotNegative();
    }
  }

  @Test
  void aPlannedFailoverLosesNothing() {
    for (long seed : Seeds.range(50)) {
      Cluster cluster = ready(seed);
      SimSentinel asked = cluster.sentinels.values().iterator().next();
      assertThat(asked.core.requestFailover("shard-0", asked.clockMs()))
          .isEqualTo(FailoverResult.STARTED);
      awaitNewMaster(cluster, "shard-0", "node-1", 300);
      assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
      cluster.world.runFor(100);
      assertThat(
              cluster
                  .masterNode("shard-0")
                  .copies
                  .get("shard-0")
                  .missing(cluster.invariants.acknowledged("shard-0")))
          .as("seed %d", seed)
          .isEmpty();
    }
  }

  @Test
  void aNodeThatLeavesHasItsMastersHandedOver() {
    for (long seed : Seeds.range(20)) {
      Cluster cluster = ready(seed);
      SimNode leaving = cluster.masterNode("shard-0");
      leaving.announceLeaving();
      awaitNewMaster(cluster, "shard-0", leaving.name, 300);
      assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
      assertThat(cluster.topology().shards()).noneMatch(s -> s.master().equals(leaving.name));
    }
  }

  @Test
  void aWholeClusterThatRestartsServesAgain() {
    for (long seed : Seeds.range(20)) {
      Cluster cluster = ready(seed);
      cluster.world.processes.values().forEach(Process::crash);
      cluster.world.runFor(500);
      cluster.heal();
      assertThat(cluster.awaitHealthy(10_000)).as("seed %d", seed).isNotNegative();
    }
  }

  /**
   * One leader stays active throughout, and its first fence requests arrive after they time out.
   */
  @Test
  void successiveNodePausesLeaveNoCopyFenced() {
    for (long seed : Seeds.range(20)) {
      Cluster cluster = sixShardsOfTwoCopies(seed);
      standStill(cluster, "shard-0", 0, 2_600);
      standStill(cluster, "shard-3", 1_300 + seed % 20 * 10, 5_000);
      cluster.world.runFor(6_000);
      assertThat(cluster.awaitHealthy(3_000)).as("seed %d", seed).isNotNegative();
    }
  }

  /**
   * No vote has suspended lease grants to this master, so it regains its lease before a successor
   * is selected.
   */
  @Test
  void aBrieflyFailedMasterRegainsItsReplicaWhileTheLeaderIsBusy() {
    for (long seed : Seeds.range(20)) {
      Cluster cluster = sixShardsOfTwoCopies(seed);
      standStill(cluster, "shard-0", 0, 4_000);
      Shard brief = cluster.topology().shard("shard-3").orElseThrow();
      standStill(cluster, brief.masterCopy(), 300, 1_500 + seed % 20 * 10);
      standStill(cluster, brief.replicas().getFirst(), 1_000, 1_900);
      cluster.world.runFor(6_000);
      assertThat(cluster.awaitHealthy(3_000)).as("seed %d", seed).isNotNegative();
    }
  }

  private static Cluster sixShardsOfTwoCopies(long seed) {
    return ready(new Cluster(seed, seed % 2 == 0 ? 1 : 3, 6, 6, 1));
  }

  private static void standStill(Cluster cluster, String shard, long fromMs, long untilMs) {
    for (CopyLocation copy : cluster.topology().shard(shard).orElseThrow().copies()) {
      standStill(cluster, copy, fromMs, untilMs);
    }
  }

  private static void standStill(Cluster cluster, CopyLocation copy, long fromMs, long untilMs) {
    SimNode node = cluster.nodes.get(copy.control());
    cluster.world.after(fromMs, node::pause);
    cluster.world.after(untilMs, node::resume);
  }

  @Test
  void sentinelPausesAloneNeverCauseAFailover() {
    for (long seed : Seeds.range(20)) {
      Cluster cluster = ready(seed);
      Topology before = cluster.topology();
      cluster.sentinels.values().forEach(Process::pause);
      cluster.world.runFor(300 + 400 * (seed % 10));
      cluster.sentinels.values().forEach(Process::resume);
      cluster.world.runFor(3_000);
      assertThat(cluster.topology()).as("seed %d", seed).isEqualTo(before);
      assertThat(cluster.isHealthy()).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void shortPausesOfMastersNeverCauseAFailover() {
    Cluster cluster = ready(7);
    Topology before = cluster.topology();
    for (int i = 0; i < 20; i++) {
      SimNode master = cluster.masterNode("shard-" + i % 3);
      master.pause();
      cluster.world.runFor(500);
      master.resume();
      cluster.world.runFor(700);
    }
    assertThat(cluster.topology()).isEqualTo(before);
  }
}
