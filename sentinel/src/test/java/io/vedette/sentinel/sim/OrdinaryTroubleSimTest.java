package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.testkit.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests overloaded machines, slow or full disks, and long outages of shard copies. */
class OrdinaryTroubleSimTest {
  private static final int SEEDS = 10;

  private static Cluster ready(long seed) {
    Cluster cluster = new Cluster(seed, 3, 3, 3, 2);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
    return cluster;
  }

  private static long epoch(Cluster cluster) {
    return cluster.sentinels.values().stream().mapToLong(s -> s.durable().epoch()).max().orElse(0);
  }

  private static void awaitNewMaster(Cluster cluster, String shard, long seed, long limitMs) {
    String old = cluster.masterNode(shard).name;
    long start = cluster.world.nowMs();
    while (cluster.masterNode(shard).name.equals(old)) {
      cluster.world.runFor(1);
      assertThat(cluster.world.nowMs() - start)
          .as("ms to the new master with seed %d, %s", seed, cluster)
          .isLessThan(limitMs);
    }
  }

  @Test
  void starvedSentinelsMarkNoCopyDown() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed);
      Topology before = cluster.topology();
      cluster.sentinels.values().forEach(sentinel -> sentinel.starve(20_000, 900));
      cluster.world.runFor(25_000);
      assertThat(cluster.topology()).as("seed %d", seed).isEqualTo(before);
      assertThat(epoch(cluster)).as("seed %d", seed).isEqualTo(before.version().epoch());
    }
  }

  @Test
  void aBusyMasterKeepsItsLeaseAndIsNotFailedOver() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed);
      Topology before = cluster.topology();
      SimNode master = cluster.masterNode("shard-0");
      master.beBusy(8_000);
      cluster.world.runFor(7_999);
      assertThat(master.copies.get("shard-0").mayWrite()).as("seed %d", seed).isTrue();
      cluster.world.runFor(1_000);
      assertThat(cluster.topology()).as("seed %d", seed).isEqualTo(before);
      assertThat(cluster.isHealthy()).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void aCpuBoundMasterIsReplacedOnlyAfterAMinute() {
    Cluster cluster = ready(1);
    Topology before = cluster.topology();
    SimNode master = cluster.masterNode("shard-0");
    master.isComputing = true;
    master.beBusy(1_000_000);
    cluster.world.runFor(59_000);
    assertThat(cluster.topology()).isEqualTo(before);
    awaitNewMaster(cluster, "shard-0", 1, 3_000);
  }

  @Test
  void aCopyThatIsStuckForGoodIsReplaced() {
    Cluster cluster = ready(1);
    cluster.masterNode("shard-0").beBusy(1_000_000);
    awaitNewMaster(cluster, "shard-0", 1, 12_000);
  }

  @Test
  void aSentinelWithAFullDiskBlocksNoFailoverAndVotesAfterRecovery() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed);
      List<SimSentinel> sentinels = List.copyOf(cluster.sentinels.values());
      SimSentinel full = sentinels.get((int) (seed % 3));
      full.slowDisk(SimSentinel.NEVER);
      cluster.masterNode("shard-1").crash();
      awaitNewMaster(cluster, "shard-1", seed, 500);
      cluster.world.runFor(2_000);
      assertThat(full.core.views(full.clockMs()).snapshot().diskStall())
          .as("seed %d", seed)
          .contains("No space left on device");
      assertThat(full.core.views(full.clockMs()).snapshot().topology())
          .isEqualTo(cluster.topology());

      full.healDisk();
      cluster.heal();
      assertThat(cluster.awaitHealthy(5_000)).as("seed %d", seed).isNotNegative();
      sentinels.get((int) ((seed + 1) % 3)).crash();
      cluster.masterNode("shard-1").crash();
      awaitNewMaster(cluster, "shard-1", seed, 1_000);
    }
  }

  @Test
  void slowSentinelDisksDelayButDoNotPreventAFailover() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed);
      cluster.sentinels.values().forEach(sentinel -> sentinel.slowDisk(500));
      cluster.masterNode("shard-1").crash();
      awaitNewMaster(cluster, "shard-1", seed, 6_000);
      assertThat(awaitWritable(cluster, 1_500)).as("seed %d, %s", seed, cluster).isTrue();
    }
  }

  /** The third sentinel died with the master, so that the two others need each other's votes. */
  @Test
  void twoSimultaneousCandidatesAgreeQuickly() {
    for (long seed : Seeds.range(100)) {
      Cluster cluster = ready(seed);
      cluster.world.jitterMs = 1 + (int) (seed % 50);
      List<Endpoint> sentinels = List.copyOf(cluster.sentinels.keySet());
      cluster.sentinels.get(sentinels.get((int) (seed % 3))).crash();
      cluster.masterNode("shard-1").crash();
      awaitNewMaster(cluster, "shard-1", seed, 600);
    }
  }

  /** The previously partitioned sentinel is one of the two that survive the next host failure. */
  @Test
  void aSentinelThatWasCutOffNoticesDeathsAtOnceAgain() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed);
      List<SimSentinel> sentinels = List.copyOf(cluster.sentinels.values());
      cluster.world.isolate(sentinels.getFirst().control);
      cluster.world.runFor(3_000);
      cluster.world.healNetwork();
      assertThat(cluster.awaitHealthy(2_000)).as("seed %d", seed).isNotNegative();
      cluster.world.runFor(1_000);
      sentinels.get(1).crash();
      cluster.masterNode("shard-1").crash();
      awaitNewMaster(cluster, "shard-1", seed, 500);
    }
  }

  @Test
  void withoutAMajorityOfCopiesElectionsBecomeRareUntilSomethingChanges() {
    for (long seed : Seeds.range(3)) {
      Cluster cluster = ready(seed);
      long before = epoch(cluster);
      List<SimNode> nodes = List.copyOf(cluster.nodes.values());
      nodes.get(0).pause();
      nodes.get(1).pause();
      cluster.world.runFor(120_000);
      assertThat(epoch(cluster) - before).as("epochs in two minutes, seed %d", seed).isLessThan(40);
      nodes.get(0).resume();
      assertThat(awaitWritable(cluster, 3_000)).as("seed %d, %s", seed, cluster).isTrue();
    }
  }

  private static boolean awaitWritable(Cluster cluster, long limitMs) {
    long start = cluster.world.nowMs();
    while (cluster.world.nowMs() - start < limitMs) {
      cluster.world.runFor(10);
      boolean all =
          cluster.topology().shards().stream()
              .allMatch(shard ->
                  cluster.node(shard.master()).copies.get(shard.name()).mayWrite()
                      && !cluster.node(shard.master()).isPaused());
      if (all) {
        return true;
      }
    }
    return false;
  }
}
