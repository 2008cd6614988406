package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Topology;
import io.vedette.testkit.Seeds;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests what idle sentinels send, and how they react to faults that begin while they are idle. */
class HeartbeatSimTest {
  private static final int SEEDS = 10;
  private static final String SHARD = "shard-0";

  /** Runs a test on idle clusters, at a different phase of the check interval for each seed. */
  private static void forIdleClusters(int shards, BiConsumer<Cluster, SimNode> test) {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = new Cluster(seed, 3, 3, shards, 2);

      try {
        cluster.startAll();
        assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
        cluster.world.runFor(4_000 + 40 * (seed % SEEDS));
        for (SimNode node : cluster.nodes.values()) {
          node.heartbeats = 0;
          node.checks = 0;
        }
        cluster.sentinels.values().forEach(sentinel -> sentinel.events.clear());
        test.accept(cluster, cluster.masterNode(SHARD));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + " " + cluster, e);
      }
    }
  }

  private static void runWhileWritable(Cluster cluster, SimNode master, int durationMs) {
    for (int ms = 0; ms < durationMs; ms++) {
      cluster.world.runFor(1);
      assertThat(master.copies.get(SHARD).mayWrite()).as("after %d ms", ms).isTrue();
    }
  }

  private static void assertNoEvents(Cluster cluster) {
    cluster.sentinels.values().forEach(sentinel -> assertThat(sentinel.events).isEmpty());
  }

  private static void assertReplacedWithin(int limitMs, Consumer<SimNode> fault) {
    forIdleClusters(
        1,
        (cluster, master) -> {
          fault.accept(master);
          cluster.world.runFor(limitMs);
          assertThat(cluster.masterNode(SHARD)).isNotSameAs(master);
        });
  }

  @Test
  void aNodeGetsOneHeartbeatPerRoundForAllItsCopies() {
    forIdleClusters(
        6,
        (cluster, master) -> {
          runWhileWritable(cluster, master, 10_000);
          assertThat(master.heartbeats).as("3 sentinels, 50 rounds").isBetween(147, 150);
          assertThat(master.checks).as("one per sentinel and copy, for the weight").isEqualTo(18);
          assertNoEvents(cluster);
        });
  }

  @Test
  void aNodeWithoutMastersOrWritesGetsHalfAsManyHeartbeats() {
    forIdleClusters(
        1,
        (cluster, master) -> {
          cluster.world.runFor(1_000);
          assertThat(cluster.nodes.values())
              .as("during writes")
              .allMatch(it -> it.heartbeats >= 12);
          cluster.isWriting = false;
          cluster.world.runFor(1_000);
          for (SimNode node : cluster.nodes.values()) {
            node.heartbeats = 0;
            node.checks = 0;
          }
          cluster.world.runFor(10_000);
          for (SimNode node : cluster.nodes.values()) {
            if (node != master) {
              assertThat(node.heartbeats).isBetween(72, 75);
              assertThat(node.checks).isEqualTo(3);
            }
          }
          assertNoEvents(cluster);
        });
  }

  @Test
  void aSkippedRoundIsNotShownAsAnUnansweredPing() {
    forIdleClusters(
        1,
        (cluster, _) -> {
          cluster.isWriting = false;
          cluster.world.runFor(1_000);
          for (SimSentinel sentinel : cluster.sentinels.values()) {
            assertThat(
                    sentinel
                        .core
                        .views(sentinel.clockMs())
                        .snapshot()
                        .master(SHARD)
                        .orElseThrow()
                        .replicas())
                .hasSize(2)
                .allMatch(replica -> Long.parseLong(replica.get("last-ping-sent")) <= 2);
          }
        });
  }

  @Test
  void aMasterKeepsItsLeaseThroughAShortPartition() {
    forIdleClusters(
        1,
        (cluster, master) -> {
          cluster.world.isolate(master.control);
          runWhileWritable(cluster, master, 300);
          cluster.world.healNetwork();
          runWhileWritable(cluster, master, 3_000);
          assertNoEvents(cluster);
        });
  }

  @Test
  void aBusyMasterKeepsItsLease() {
    forIdleClusters(
        1,
        (cluster, master) -> {
          Topology before = cluster.topology();
          master.beBusy(9_000);
          runWhileWritable(cluster, master, 10_000);
          assertThat(cluster.topology()).isEqualTo(before);
        });
  }

  @Test
  void aChangedReportReachesIdleSentinels() {
    forIdleClusters(
        1,
        (cluster, _) -> {
          cluster.nodes.values().forEach(node -> node.announced = false);
          cluster.world.runFor(520);
          for (SimSentinel sentinel : cluster.sentinels.values()) {
            assertThat(sentinel.core.views(sentinel.clockMs()).snapshot().copies(SHARD))
                .hasSize(3)
                .noneMatch(copy -> copy.report().orElseThrow().announced());
          }
        });
  }

  @Test
  void aCrashedMasterIsReplacedAtOnce() {
    assertReplacedWithin(100, SimNode::crash);
  }

  @Test
  void aSilentMasterIsReplacedAfterDownAfter() {
    assertReplacedWithin(
        Cluster.DOWN_AFTER_MS + 150, master -> master.world.isolate(master.control));
  }

  @Test
  void aMasterWhoseThreadHangsIsReplaced() {
    assertReplacedWithin(11_500, master -> master.beBusy(1_000_000));
  }
}
