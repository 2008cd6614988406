package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DiskHealth;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.testkit.Seeds;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests clusters in which all disks become slow or full together. */
class SlowDisksSimTest {
  private static final int SEEDS = 6;
  private static final int MIN_SYNC_MS = 100;
  private static final int MAX_SYNC_MS = 3_000;
  private static final String SHARD = "shard-1";

  private Cluster cluster;
  private List<SimSentinel> sentinels;
  private int syncMs;

  private void forEachSeed(Runnable scenario) {
    forEachSeed(0, scenario);
  }

  private void forEachSeed(int spreadAfterMs, Runnable scenario) {
    for (long seed : Seeds.range(SEEDS)) {
      cluster = new Cluster(seed, seed % 4 == 3 ? 5 : 3, 3, 2, 2, true, spreadAfterMs);
      sentinels = List.copyOf(cluster.sentinels.values());
      try {
        cluster.startAll();
        assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
        cluster.world.runFor(3_500);
        scenario.run();
        for (Shard shard : cluster.topology().shards()) {
          assertThat(master(shard.name()).missing(cluster.invariants.acknowledged(shard.slots())))
              .isEmpty();
        }
      } catch (AssertionError e) {
        throw new AssertionError(
            "-Dvedette.seed=" + seed + ", syncs of " + syncMs + " ms " + cluster, e);
      }
    }
  }

  /** The sentinels' sync times are equal, or differ between disks, or differ between syncs. */
  private void slowAllDisks() {
    RandomGenerator random = cluster.world.random;
    syncMs = random.nextBoolean() ? MAX_SYNC_MS : random.nextInt(MIN_SYNC_MS, MAX_SYNC_MS);
    int distribution = random.nextInt(3);
    for (SimSentinel sentinel : sentinels) {
      switch (distribution) {
        case 0 -> sentinel.slowDisk(syncMs);
        case 1 -> sentinel.slowDisk(random.nextInt(MIN_SYNC_MS, syncMs + 1));
        default -> sentinel.slowDisk(MIN_SYNC_MS, syncMs - MIN_SYNC_MS);
      }
    }
    for (SimNode node : cluster.nodes.values()) {
      node.syncMs = syncMs;
      node.diskHealth = syncMs < 500 ? DiskHealth.OK : DiskHealth.SLOW;
    }
  }

  private SimSentinel anySentinel() {
    return sentinels.get(cluster.world.random.nextInt(sentinels.size()));
  }

  private SimCopy master(String shard) {
    return cluster.masterNode(shard).copies.get(shard);
  }

  private void await(long limitMs, BooleanSupplier condition) {
    for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += 50) {
      assertThat(waitedMs).isLessThan(limitMs);
      cluster.world.runFor(50);
    }
  }

  private void awaitSuccessorOf(SimNode old, long limitMs) {
    await(
        limitMs,
        () -> {
          assertThat(master("shard-0").mayWrite()).as("the other master keeps its lease").isTrue();
          return cluster.masterNode(SHARD) != old && master(SHARD).mayWrite();
        });
  }

  @Test
  void aFailedMasterIsReplaced() {
    forEachSeed(() -> {
      slowAllDisks();
      if (cluster.world.random.nextBoolean()) {
        anySentinel().crash();
      }
      SimNode old = cluster.masterNode(SHARD);
      if (cluster.world.random.nextBoolean()) {
        old.crash();
      } else {
        old.pause();
      }
      awaitSuccessorOf(old, 3_000 + 8L * syncMs);
    });
  }

  @Test
  void aRequestedHandoverCompletes() {
    forEachSeed(() -> {
      slowAllDisks();
      SimSentinel asked = anySentinel();
      asked.core.requestFailover(SHARD, asked.clockMs());
      awaitSuccessorOf(cluster.masterNode(SHARD), 1_000 + 4L * syncMs);
    });
  }

  @Test
  void aReshardCompletesAndItsTargetKeepsItsLease() {
    forEachSeed(() -> {
      slowAllDisks();
      SimSentinel asked = anySentinel();
      assertThat(asked.core.requestReshard(1, asked.clockMs())).isEmpty();
      SimCopy target = master("shard-0");
      await(
          20_000 + 60L * syncMs,
          () -> {
            // A reappointed master needs one round trip for its first lease.
            await(300, target::mayWrite);
            return cluster.topology().shards().size() == 1;
          });
    });
  }

  @Test
  void noMasterIsFencedWhileAllDisksStallInTurn() {
    forEachSeed(() -> {
      Topology before = cluster.topology();
      cluster.nodes.values().forEach(node -> node.diskHealth = DiskHealth.SLOW);
      for (SimNode node : cluster.nodes.values()) {
        node.syncMs = MAX_SYNC_MS;
        cluster.world.runFor(400);
      }
      cluster.world.runFor(10_000);
      assertThat(cluster.topology()).isEqualTo(before);

      SimNode hung = cluster.masterNode(SHARD);
      hung.diskHealth = DiskHealth.STALLED;
      awaitSuccessorOf(hung, 3_000);
    });
  }

  @Test
  void noMasterIsFencedForStallingOnALargeWriteThatNoReplicaHasYet() {
    forEachSeed(() -> {
      Topology before = cluster.topology();
      SimNode stalled = cluster.masterNode(SHARD);
      master(SHARD).largeWriteBytes = 50 << 20;
      stalled.diskHealth = DiskHealth.STALLED;
      cluster.world.runFor(3_000);
      assertThat(master(SHARD).mayWrite()).isTrue();
      assertThat(cluster.topology()).isEqualTo(before);

      master(SHARD).largeWriteBytes = 0;
      awaitSuccessorOf(stalled, 3_000);
    });
  }

  @Test
  void noMasterIsFencedWhenAllDisksFillUp() {
    forEachSeed(() -> {
      Topology before = cluster.topology();
      for (SimNode node : cluster.nodes.values()) {
        node.diskHealth = DiskHealth.FAILED;
        cluster.world.runFor(90);
      }
      cluster.world.runFor(2_000);
      assertThat(cluster.topology()).isEqualTo(before);

      SimNode old = cluster.masterNode(SHARD);
      old.crash();
      awaitSuccessorOf(old, 500);
    });
  }

  @Test
  void aHandoverSkipsAReplicaWhoseDiskHasFailed() {
    forEachSeed(() -> {
      SimNode old = cluster.masterNode(SHARD);
      List<SimNode> replicas = replicaNodes();
      SimNode failed = replicas.get(cluster.world.random.nextInt(replicas.size()));
      failed.diskHealth = DiskHealth.FAILED;
      cluster.world.runFor(2_000);

      assertThat(requestHandover()).isEqualTo(FailoverResult.STARTED);
      awaitSuccessorOf(old, 1_000);

      assertThat(cluster.masterNode(SHARD)).isNotSameAs(failed);
    });
  }

  @Test
  void aHandoverToAFailedDiskIsRefusedUnlessTheMastersDiskHasFailedToo() {
    forEachSeed(() -> {
      SimNode old = cluster.masterNode(SHARD);
      replicaNodes().forEach(node -> node.diskHealth = DiskHealth.FAILED);
      cluster.world.runFor(2_000);
      assertThat(requestHandover()).isEqualTo(FailoverResult.NO_GOOD_REPLICA);

      old.diskHealth = DiskHealth.FAILED;
      cluster.world.runFor(2_000);
      assertThat(requestHandover()).isEqualTo(FailoverResult.STARTED);
      awaitSuccessorOf(old, 1_000);
    });
  }

  private List<SimNode> replicaNodes() {
    return cluster.nodes.values().stream().filter(it -> it != cluster.masterNode(SHARD)).toList();
  }

  private FailoverResult requestHandover() {
    SimSentinel asked = anySentinel();
    return asked.core.requestFailover(SHARD, asked.clockMs());
  }

  @Test
  void mastersAreNotRebalancedWhileCommitsAreSlow() {
    forEachSeed(
        3_000,
        () -> {
          cluster.node("node-3").beBusy(200);
          SimSentinel asked = anySentinel();
          asked.core.requestFailover(SHARD, asked.clockMs());
          awaitSuccessorOf(cluster.masterNode(SHARD), 1_000);
          SimNode crowded = cluster.masterNode("shard-0");
          cluster.world.runFor(300);
          assertThat(cluster.masterNode(SHARD)).isSameAs(crowded);

          sentinels.forEach(sentinel -> sentinel.slowDisk(1_500));
          cluster.world.runFor(15_000);
          assertThat(cluster.topology().shards()).allMatch(it -> it.master().equals(crowded.name));

          sentinels.forEach(SimSentinel::healDisk);
          await(40_000, () -> cluster.masterNode(SHARD) != cluster.masterNode("shard-0"));
        });
  }

  @Test
  void oneHungDiskDoesNotDelayAFailover() {
    forEachSeed(() -> {
      anySentinel().slowDisk(60_000);
      SimNode old = cluster.masterNode(SHARD);
      old.crash();
      awaitSuccessorOf(old, 500);
    });
  }

  @Test
  void aFailoverCompletesOnceFullJournalsHaveSpaceAgain() {
    forEachSeed(() -> {
      slowAllDisks();
      SimNode old = cluster.masterNode(SHARD);
      old.crash();
      cluster.world.runFor(cluster.world.random.nextInt(3 * syncMs));
      sentinels.forEach(sentinel -> sentinel.slowDisk(SimSentinel.NEVER));
      cluster.world.runFor(12_000);
      sentinels.forEach(SimSentinel::healDisk);
      awaitSuccessorOf(old, 3_000);
    });
  }
}
