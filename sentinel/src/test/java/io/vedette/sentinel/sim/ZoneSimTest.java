package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.testkit.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sentinels keep one copy of every shard in each of three zones. */
class ZoneSimTest {
  private static final int SEEDS = 1;
  private static final int SPREAD_AFTER_MS = 2_000;
  private static final int SETTLE_MS = 30_000;
  private static final List<String> ZONES = List.of("a", "a", "b", "b", "c", "c");

  private static Cluster start(long seed, boolean hasZones) {
    return start(seed, hasZones, 3);
  }

  private static Cluster start(long seed, boolean hasZones, int shards) {
    Cluster cluster = new Cluster(seed, 3, ZONES.size(), shards, 2, false, SPREAD_AFTER_MS);
    for (int i = 0; hasZones && i < ZONES.size(); i++) {
      node(cluster, i).zone = ZONES.get(i);
    }
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    return cluster;
  }

  private static SimNode node(Cluster cluster, int index) {
    return cluster.node("node-" + (index + 1));
  }

  private static List<String> warnings(Cluster cluster) {
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    return sentinel.core.views(sentinel.clockMs()).snapshot().zones().warnings();
  }

  private static void assertSettlesSpread(Cluster cluster, long seed) {
    cluster.world.runFor(SETTLE_MS);
    Topology settled = cluster.topology();
    for (Shard shard : settled.shards()) {
      assertThat(shard.copies())
          .as("seed %d, %s", seed, cluster)
          .extracting(CopyLocation::zone)
          .containsExactlyInAnyOrder("a", "b", "c");
      assertThat(
              cluster
                  .node(shard.master())
                  .copies
                  .get(shard.name())
                  .missing(cluster.invariants.acknowledged(shard.name())))
          .as("acknowledged writes of %s, seed %d", shard.name(), seed)
          .isEmpty();
    }
    assertThat(warnings(cluster)).isEmpty();
    cluster.world.runFor(3 * SPREAD_AFTER_MS);
    assertThat(cluster.topology()).as("seed %d", seed).isEqualTo(settled);
  }

  @Test
  void zonesAddedByARollingRestartTakeEffect() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = start(seed, false);
      assertThat(warnings(cluster)).singleElement().asString().contains("not set on node-1");
      for (int i = 0; i < ZONES.size(); i++) {
        node(cluster, i).crash();
        node(cluster, i).zone = ZONES.get(i);
        node(cluster, i).start();
        assertThat(cluster.awaitHealthy(SETTLE_MS)).isNotNegative();
      }
      assertSettlesSpread(cluster, seed);
    }
  }

  @Test
  void allMastersOfASilentZoneFailOverTogether() {
    for (long seed : Seeds.range(3 * SEEDS)) {
      Cluster cluster = start(seed, true, 12);
      cluster.world.runFor(1_500 + cluster.world.random.nextInt(200));
      int zone = (int) (seed % 3);
      List.copyOf(cluster.sentinels.values()).get(zone).pause();
      node(cluster, 2 * zone).pause();
      node(cluster, 2 * zone + 1).pause();
      long startMs = cluster.world.nowMs();
      while (!isWritable(cluster) && cluster.world.nowMs() - startMs < 5_000) {
        cluster.world.runFor(5);
      }
      assertThat(cluster.world.nowMs() - startMs)
          .as("seed %d, %s", seed, cluster)
          .isLessThan(1_500);
      assertThat(cluster.topology().version().revision()).as("commits, seed %d", seed).isOne();
    }
  }

  private static boolean isWritable(Cluster cluster) {
    return cluster.topology().shards().stream()
        .allMatch(shard -> {
          SimNode master = cluster.node(shard.master());
          return !master.isPaused() && master.copies.get(shard.name()).mayWrite();
        });
  }

  @Test
  void copiesOfALostZoneAreReplacedAndMoveBackWhenItRecovers() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = start(seed, true);
      node(cluster, 0).crash();
      node(cluster, 1).crash();
      cluster.world.runFor(Cluster.REPLACE_AFTER_MS + 10_000);
      assertThat(cluster.topology().copies())
          .as("seed %d, %s", seed, cluster)
          .hasSize(9)
          .noneMatch(copy -> copy.zone().equals("a"));
      assertThat(warnings(cluster)).anyMatch(warning -> warning.contains("lose data"));
      cluster.heal();
      assertSettlesSpread(cluster, seed);
      assertThat(cluster.topology().shards())
          .as("masters, seed %d", seed)
          .extracting(shard -> shard.masterCopy().zone())
          .containsExactlyInAnyOrder("a", "b", "c");
    }
  }

  @Test
  void leavingAndReshardingNeverPutTwoCopiesInOneZone() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = start(seed, true);
      SimNode leaving = node(cluster, 2);
      String name = "seed " + seed;
      cluster.world.every(
          50,
          () -> {
            for (Shard shard : cluster.topology().shards()) {
              assertThat(
                      shard.copies().stream()
                          .filter(copy -> !copy.node().equals(leaving.name))
                          .map(CopyLocation::zone))
                  .as(name)
                  .doesNotHaveDuplicates();
            }
          });
      cluster.say(
          LeavingNodes.SETTING,
          LeavingNodes.NONE.with(leaving.name, leaving.incarnation).toString());
      cluster.world.runFor(10_000);
      assertThat(cluster.topology().shardsOn(leaving.name)).as(name).isEmpty();
      SimSentinel sentinel = cluster.sentinels.values().iterator().next();
      assertThat(sentinel.core.requestReshard(4, sentinel.clockMs())).isEmpty();
      cluster.world.runFor(10_000);
      assertThat(cluster.topology().copies()).as(name).hasSize(12);
    }
  }
}
