package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.placement.Resharding;
import io.vedette.testkit.Seeds;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** Checks that rebalancing evens out skewed data and load, and then stops. */
class BalancingSimTest {
  private static final int SEEDS = 5;
  private static final int AFTER_MS = 5_000;
  private static final double MB = 1 << 20;

  private static Cluster ready(long seed, int balanceAfterMs) {
    Cluster cluster = new Cluster(seed, 3, 4, 3, 1, false, 0, balanceAfterMs);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
    return cluster;
  }

  private static Optional<String> reshard(Cluster cluster, int shards) {
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    return sentinel.core.requestReshard(shards, sentinel.clockMs()).map(Refusal::reply);
  }

  private static void awaitRest(Cluster cluster) {
    cluster.world.runFor(500);
    long end = cluster.world.nowMs() + 60_000;
    while (cluster.world.nowMs() < end
        && !(cluster.topology().moves().isEmpty() && cluster.isHealthy())) {
      cluster.world.runFor(20);
    }
    assertThat(cluster.topology().moves()).isEmpty();
  }

  /** Returns the heaviest shard's weight as a multiple of the fair share. */
  private static double maximum(Topology topology, IntToDoubleFunction weight) {
    double all = 0;
    double maximum = 0;
    for (Shard shard : topology.shards()) {
      double[] sum = new double[1];
      shard.slots().forEach(slot -> sum[0] += weight.applyAsDouble(slot));
      all += sum[0];
      maximum = Math.max(maximum, sum[0]);
    }
    return maximum * topology.shards().size() / all;
  }

  /** Reshards once first, because that enables automatic rebalancing. */
  private static Cluster skewed(long seed, int balanceAfterMs) {
    Cluster cluster = ready(seed, balanceAfterMs);
    assertThat(reshard(cluster, 4)).isEmpty();
    awaitRest(cluster);
    Random random = new Random(seed);
    int dense = random.nextInt(SlotRange.SLOTS - 2_000);
    int busy = random.nextInt(SlotRange.SLOTS - 2_000);
    cluster.slotBytes = slot -> slot >= dense && slot < dense + 2_000 ? MB : MB / 20;
    cluster.slotCommands = slot -> slot >= busy && slot < busy + 2_000 ? 5_000 : 100;
    return cluster;
  }

  @Test
  void aSkewedClusterConvergesInFewMigrations() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = skewed(seed, AFTER_MS);
      int before = cluster.topology().handovers();
      assertThat(maximum(cluster.topology(), cluster.slotBytes)).isGreaterThan(1.3);
      cluster.world.runFor(AFTER_MS + 3_000);
      awaitRest(cluster);
      cluster.world.runFor(3 * AFTER_MS);
      Topology even = cluster.topology();
      assertThat(maximum(even, cluster.slotBytes)).as("data, seed %d", seed).isLessThan(1.2);
      assertThat(maximum(even, cluster.slotCommands)).as("load, seed %d", seed).isLessThan(1.2);
      assertThat(even.handovers() - before).as("moves, seed %d", seed).isBetween(1, 12);
      Random noise = new Random(seed);
      IntToDoubleFunction commands = cluster.slotCommands;
      cluster.slotCommands = slot -> commands.applyAsDouble(slot) * (0.7 + noise.nextDouble());
      cluster.world.runFor(10 * AFTER_MS);
      assertThat(cluster.topology()).as("at rest, seed %d", seed).isEqualTo(even);
    }
  }

  @Test
  void doesNotRebalanceWhenDisabledOrUnhealthy() {
    Cluster off = skewed(1, 0);
    Topology before = off.topology();
    off.world.runFor(4 * AFTER_MS);
    assertThat(off.topology()).isEqualTo(before);
    assertThat(reshard(off, Resharding.SAME)).isEmpty();
    awaitRest(off);
    assertThat(maximum(off.topology(), off.slotBytes)).isLessThan(1.2);
    off.world.runFor(2_000);
    assertThat(reshard(off, Resharding.SAME).orElseThrow()).startsWith("BALANCED ");
    Cluster ill = skewed(2, AFTER_MS);
    ill.sentinels.values().stream().skip(1).findFirst().orElseThrow().crash();
    int handovers = ill.topology().handovers();
    ill.world.runFor(4 * AFTER_MS);
    assertThat(ill.topology().handovers()).isEqualTo(handovers);
  }

  @Test
  void aDrillLeavesAutomaticRebalancingAsItWas() {
    Cluster cluster = ready(1, AFTER_MS);
    drill(cluster, 4);
    drill(cluster, 3);
    int handovers = cluster.topology().handovers();
    cluster.slotBytes = slot -> slot < 2_000 ? MB : MB / 20;
    cluster.world.runFor(4 * AFTER_MS);
    assertThat(maximum(cluster.topology(), cluster.slotBytes)).isGreaterThan(1.3);
    assertThat(cluster.topology().handovers()).isEqualTo(handovers);

    assertThat(reshard(cluster, 4)).isEmpty();
    awaitRest(cluster);
    drill(cluster, 3);
    assertThat(cluster.topology().allowsRebalancing()).isTrue();
  }

  private static void drill(Cluster cluster, int shards) {
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    assertThat(sentinel.core.submit(new OperatorRequest.DrillReshard(shards), sentinel.clockMs()))
        .isEmpty();
    awaitRest(cluster);
    assertThat(cluster.topology().shards()).hasSize(shards);
  }

  @Test
  void aReshardAddsItsShardEvenIfOneSlotHasAllTheData() {
    Cluster cluster = ready(1, 0);
    assertThat(reshard(cluster, 1)).isEmpty();
    awaitRest(cluster);
    cluster.slotBytes = slot -> slot == 77 ? 100 * MB : 0;
    cluster.world.runFor(3_000);
    assertThat(reshard(cluster, 2)).isEmpty();
    awaitRest(cluster);
    assertThat(cluster.topology().shards()).hasSize(2).noneMatch(it -> it.slots().isEmpty());
  }

  @Test
  void oneHotSlotMovesNothing() {
    Cluster cluster = skewed(3, AFTER_MS);
    cluster.slotBytes = slot -> MB;
    cluster.slotCommands = slot -> slot == 77 ? 60_000_000 : 100;
    Topology before = cluster.topology();
    cluster.world.runFor(5 * AFTER_MS);
    assertThat(cluster.topology()).isEqualTo(before);
  }

  @Test
  void rejectsAReshardThatExceedsMemoryAndReportsSizes() {
    Cluster cluster = ready(4, 0);
    cluster.slotBytes = slot -> MB;
    cluster.roomBytes = 11_000L << 20;
    cluster.world.runFor(3_000);
    assertThat(reshard(cluster, 2).orElseThrow())
        .startsWith("ERR not enough memory")
        .contains("node-")
        .contains("would receive");
    assertThat(cluster.topology().moves()).isEmpty();
    cluster.roomBytes = 60_000L << 20;
    cluster.world.runFor(3_000);
    assertThat(reshard(cluster, 2)).isEmpty();
  }
}
