package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.testkit.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that masters are rebalanced after failovers have concentrated them on a few nodes. */
class SpreadingSimTest {
  private static final int SEEDS = 5;
  private static final int SHARDS = 6;
  private static final int AFTER_MS = 3_000;

  /** The number of automatic handovers. */
  private int begun;

  /** The number of events already examined, per sentinel. */
  private final Map<SimSentinel, Integer> read = new HashMap<>();

  private Cluster ready(long seed, int spreadAfterMs) {
    Cluster cluster = new Cluster(seed, 3, 3, SHARDS, 2, false, spreadAfterMs);
    begun = 0;
    read.clear();
    cluster.world.afterEach.add(() -> check(cluster, seed));
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
    return cluster;
  }

  private void check(Cluster cluster, long seed) {
    for (SimSentinel sentinel : cluster.sentinels.values()) {
      for (int i = read.getOrDefault(sentinel, 0); i < sentinel.events.size(); i++) {
        if (sentinel.events.get(i).toString().contains("+spread")) {
          assertThat(cluster.isHealthy()).as("all in step, seed %d, %s", seed, cluster).isTrue();
          begun++;
        }
      }
      read.put(sentinel, sentinel.events.size());
    }
  }

  private static Map<String, Long> masters(Topology topology) {
    return topology.shards().stream()
        .collect(Collectors.groupingBy(Shard::master, Collectors.counting()));
  }

  private static void gatherMasters(Cluster cluster) {
    SimNode node = cluster.masterNode("shard-0");
    node.crash();
    cluster.world.runFor(2 * AFTER_MS);
    assertThat(masters(cluster.topology())).hasSize(2);
    node.start();
  }

  @Test
  void mastersRebalanceWhenHealthyAndConverge() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, AFTER_MS);
      gatherMasters(cluster);
      assertThat(begun).as("while a node was down, seed %d", seed).isZero();
      cluster.world.runFor(AFTER_MS + 15_000);
      assertThat(masters(cluster.topology()))
          .as("seed %d, %s", seed, cluster)
          .isEqualTo(Map.of("node-1", 2L, "node-2", 2L, "node-3", 2L));
      Topology spread = cluster.topology();
      cluster.world.runFor(5 * AFTER_MS);
      assertThat(cluster.topology()).as("seed %d", seed).isEqualTo(spread);
      assertThat(begun).as("seed %d", seed).isEqualTo(2);
    }
  }

  @Test
  void mastersDoNotMoveWhileASentinelIsDownOrSpreadingIsOff() {
    Cluster cluster = ready(1, AFTER_MS);
    gatherMasters(cluster);
    cluster.sentinels.values().stream().skip(1).findFirst().orElseThrow().crash();
    cluster.world.runFor(5 * AFTER_MS);
    assertThat(begun).isZero();
    cluster = ready(1, 0);
    gatherMasters(cluster);
    cluster.world.runFor(5 * AFTER_MS);
    assertThat(begun).isZero();
  }
}
