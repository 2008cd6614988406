package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests slot migrations under write load. {@code -Dvedette.seed=N} runs a single seed, and {@code
 * -Dsim.seeds=N} sets the number of seeds.
 */
class ReshardSimTest {
  private static final int SEEDS = 200;
  private static final int FAULTS = 12;
  private static final int WAIT_TIMEOUT_MS = 60_000;

  private static final List<Chaos.Fault> FAULTS_OF_ALL_KINDS =
      List.of(
          Chaos.Fault.RESHARD,
          Chaos.Fault.RESHARD,
          Chaos.Fault.RESHARD,
          Chaos.Fault.CANCEL_RESHARD,
          Chaos.Fault.CRASH_NODE,
          Chaos.Fault.CRASH_NODE,
          Chaos.Fault.CRASH_SENTINEL,
          Chaos.Fault.RESTART,
          Chaos.Fault.RESTART,
          Chaos.Fault.PAUSE_NODE,
          Chaos.Fault.PAUSE_SENTINEL,
          Chaos.Fault.RESUME,
          Chaos.Fault.ISOLATE,
          Chaos.Fault.CUT_ONE_WAY,
          Chaos.Fault.HEAL_NETWORK,
          Chaos.Fault.LOSSY_NETWORK,
          Chaos.Fault.FORGETFUL_MASTERS,
          Chaos.Fault.AT_PROMISES,
          Chaos.Fault.HANDOVER);

  private static Cluster ready(long seed, int shards) {
    Cluster cluster = new Cluster(seed, 3, 4, shards, 2);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
    return cluster;
  }

  private static void reshard(Cluster cluster, int shards) {
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    assertThat(sentinel.core.requestReshard(shards, sentinel.clockMs())).isEmpty();
  }

  private static void awaitRest(Cluster cluster) {
    long end = cluster.world.nowMs() + WAIT_TIMEOUT_MS;
    while (cluster.world.nowMs() < end && !isAtRest(cluster)) {
      cluster.world.runFor(10);
    }
    assertThat(isAtRest(cluster)).as("at rest").isTrue();
  }

  private static boolean isAtRest(Cluster cluster) {
    return cluster.topology().moves().isEmpty() && cluster.isHealthy();
  }

  private static void everythingIsWhereItBelongs(Cluster cluster) {
    for (Shard shard : cluster.topology().shards()) {
      SimCopy master = cluster.node(shard.master()).copies.get(shard.name());
      Set<Long> missing = cluster.invariants.acknowledged(shard.slots());
      SimSlots.data(cluster, master.log).forEach(missing::remove);
      assertThat(missing).as("%s keeps what was acknowledged", shard.name()).isEmpty();
    }
  }

  @Test
  void aFirstReshardNamesTheMasterThatItWaitsFor() {
    Cluster cluster = new Cluster(1, 3, 3, 2, 0);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
    String master = cluster.topology().shards().getLast().master();
    cluster.node(master).crash();
    reshard(cluster, 1);
    cluster.world.runFor(5_000);
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    assertThat(sentinel.core.views(sentinel.clockMs()).snapshot().moves().getFirst().trouble())
        .contains(master, "is down");
  }

  @Test
  void reshardingAddsAndRemovesShardsWithEvenSlots() {
    for (long seed : Seeds.range(3)) {
      Cluster cluster = ready(seed, 3);
      for (int shards : new int[] {5, 2, 1, 4}) {
        reshard(cluster, shards);
        cluster.world.runFor(500);
        awaitRest(cluster);
        Topology topology = cluster.topology();
        assertThat(topology.shards()).as("seed %d, %s", seed, cluster).hasSize(shards);
        for (int i = 0; i < shards; i++) {
          assertThat(topology.shards().get(i).slots().size())
              .isEqualTo(SlotSet.even(i, shards).size());
        }
        everythingIsWhereItBelongs(cluster);
      }
    }
  }

  @Test
  void aCancelAtASentinelThatDoesNotLeadStopsTheReshard() {
    for (long seed : Seeds.range(5)) {
      Cluster cluster = ready(seed, 1);
      reshard(cluster, 5);
      SimSentinel follower = List.copyOf(cluster.sentinels.values()).getLast();
      for (int ms = 0;
          ms < WAIT_TIMEOUT_MS && follower.durable().committed().moves().isEmpty();
          ms++) {
        cluster.world.runFor(1);
      }
      follower.core.cancelReshard(follower.clockMs());
      awaitRest(cluster);
      assertThat(cluster.topology().shards()).as("seed %d", seed).hasSize(1);
      everythingIsWhereItBelongs(cluster);
    }
  }

  @Test
  void reshardingLosesNoDataUnderRandomFaults() {
    for (long seed : Seeds.range(SEEDS)) {
      run(seed);
    }
  }

  private static void run(long seed) {
    Cluster cluster = ready(seed, 1 + (int) (seed % 4));
    try {
      reshard(cluster, 1 + (int) (seed / 4 % 5));
      new Chaos(cluster, FAULTS_OF_ALL_KINDS).injectFault(FAULTS);
      cluster.heal();
      awaitRest(cluster);
      everythingIsWhereItBelongs(cluster);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("-Dvedette.seed=" + seed + " " + cluster, e);
    }
  }

  @Test
  void aShardThatHasNeverHadSlotsLosesNoData() {
    Cluster cluster = ready(1, 1);
    reshard(cluster, 2);
    while (cluster.topology().shards().size() < 2) {
      cluster.world.runFor(1);
    }
    Shard added = cluster.topology().shards().getLast();
    added.copies().forEach(copy -> cluster.node(copy.node()).crash());
    cluster.world.runFor(100);
    cluster.startAll();
    awaitRest(cluster);

    assertThat(cluster.topology().shards().getLast().epoch()).isGreaterThan(added.epoch());
    assertThat(cluster.topology().shards().getLast().dataLoss()).isEmpty();
  }

  @Test
  void filesFromBeforeAReshardAreReportedAsADataLoss() {
    for (boolean isCopiedBack : new boolean[] {false, true}) {
      Cluster cluster = new Cluster(1, 3, 3, 2, 2, true, 60_000);
      cluster.startAll();
      assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
      cluster.world.runFor(1_500);
      Map<SimNode, SimCopy.Files> saved = new HashMap<>();
      cluster.nodes.values().forEach(node -> saved.put(node, node.disk.get("shard-0")));
      reshard(cluster, 1);
      cluster.world.runFor(500);
      awaitRest(cluster);
      cluster.world.processes.values().forEach(Process::crash);
      if (isCopiedBack) {
        saved.forEach((node, files) -> node.disk.put("shard-0", files));
      }
      cluster.heal();
      assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
      assertThat(cluster.topology().shards().getFirst().dataLoss().contains("gained slots"))
          .isEqualTo(isCopiedBack);
    }
  }

  @Test
  void rejectsMoreShardsThanAScanCursorCanAddress() {
    SimSentinel sentinel = ready(1, 1).sentinels.values().iterator().next();
    assertThat(sentinel.core.requestReshard(1_025, sentinel.clockMs()))
        .contains(Refusal.error("the number of shards must be between 1 and 1024"));
  }
}
