package io.vedette.sentinel.sim;

import static io.vedette.sentinel.sim.Chaos.Fault.ALL_DISKS_FULL;
import static io.vedette.sentinel.sim.Chaos.Fault.ALL_DISKS_SLOW;
import static io.vedette.sentinel.sim.Chaos.Fault.BLINK_SENTINEL;
import static io.vedette.sentinel.sim.Chaos.Fault.BUSY_NODE;
import static io.vedette.sentinel.sim.Chaos.Fault.CRASH_ALL_NODES;
import static io.vedette.sentinel.sim.Chaos.Fault.CRASH_ANY_NODE;
import static io.vedette.sentinel.sim.Chaos.Fault.CRASH_NODE;
import static io.vedette.sentinel.sim.Chaos.Fault.CRASH_SENTINEL;
import static io.vedette.sentinel.sim.Chaos.Fault.CUT_ONE_WAY;
import static io.vedette.sentinel.sim.Chaos.Fault.FULL_DISK;
import static io.vedette.sentinel.sim.Chaos.Fault.HANDOVER;
import static io.vedette.sentinel.sim.Chaos.Fault.HEAL_DISKS;
import static io.vedette.sentinel.sim.Chaos.Fault.HEAL_NETWORK;
import static io.vedette.sentinel.sim.Chaos.Fault.ISOLATE;
import static io.vedette.sentinel.sim.Chaos.Fault.LOSSY_NETWORK;
import static io.vedette.sentinel.sim.Chaos.Fault.PAUSE_NODE;
import static io.vedette.sentinel.sim.Chaos.Fault.PAUSE_SENTINEL;
import static io.vedette.sentinel.sim.Chaos.Fault.RESTART;
import static io.vedette.sentinel.sim.Chaos.Fault.RESUME;
import static io.vedette.sentinel.sim.Chaos.Fault.RIVAL_HANDOVERS;
import static io.vedette.sentinel.sim.Chaos.Fault.SLEEP_NODE;
import static io.vedette.sentinel.sim.Chaos.Fault.SLOW_DISK;
import static io.vedette.sentinel.sim.Chaos.Fault.SLOW_NETWORK;
import static io.vedette.sentinel.sim.Chaos.Fault.STALE_TAIL;
import static io.vedette.sentinel.sim.Chaos.Fault.STARVE_SENTINEL;
import static io.vedette.sentinel.sim.Chaos.Fault.STUTTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random faults under many seeds. After the last one heals, every shard has one master that all
 * agree on within 10 s, writes flow, and no acknowledged write is missing. A failure names scenario
 * and seed; {@code -Dvedette.seed=N} runs that one alone, {@code -Dsim.seeds=N} runs more.
 */
class ChaosSimTest {
  private static final int SEEDS = 50;
  private static final int FAULTS = 12;

  enum Scenario {
    CRASHES(List.of(CRASH_NODE, CRASH_NODE, CRASH_SENTINEL, RESTART)),
    PAUSES(List.of(PAUSE_NODE, SLEEP_NODE, PAUSE_SENTINEL, RESUME)),
    STUTTERS(List.of(STUTTER)),
    PARTITIONS(List.of(ISOLATE, CUT_ONE_WAY, CUT_ONE_WAY, HEAL_NETWORK)),
    LOSSY(List.of(LOSSY_NETWORK, CRASH_NODE, HANDOVER, RESTART, HEAL_NETWORK)),
    HANDOVERS(List.of(HANDOVER, HANDOVER, CRASH_NODE, CRASH_SENTINEL, PAUSE_NODE, RESUME, RESTART)),
    EVERYTHING(
        List.of(
            CRASH_NODE,
            CRASH_SENTINEL,
            RESTART,
            PAUSE_NODE,
            PAUSE_SENTINEL,
            RESUME,
            ISOLATE,
            CUT_ONE_WAY,
            HEAL_NETWORK,
            LOSSY_NETWORK,
            HANDOVER)),
    SPLIT_VOTES(
        List.of(
            SLOW_NETWORK,
            RIVAL_HANDOVERS,
            RIVAL_HANDOVERS,
            BLINK_SENTINEL,
            BLINK_SENTINEL,
            CRASH_NODE,
            RESTART,
            HEAL_NETWORK)),
    SPREADING(
        List.of(CRASH_NODE, CRASH_NODE, CRASH_SENTINEL, PAUSE_NODE, RESUME, RESTART, RESTART)),
    STALE_TAILS(List.of(STALE_TAIL, STALE_TAIL, CRASH_SENTINEL, RESTART, RESTART)),
    SLOW_DISKS(
        List.of(
            SLOW_DISK,
            SLOW_DISK,
            FULL_DISK,
            HEAL_DISKS,
            CRASH_SENTINEL,
            CRASH_NODE,
            HANDOVER,
            RESTART)),
    EQUAL_DISKS(
        List.of(
            ALL_DISKS_SLOW,
            ALL_DISKS_SLOW,
            ALL_DISKS_SLOW,
            ALL_DISKS_FULL,
            BLINK_SENTINEL,
            CRASH_NODE,
            STUTTER,
            CUT_ONE_WAY,
            HANDOVER,
            RESTART)),
    BUSY_MACHINES(
        List.of(
            BUSY_NODE,
            BUSY_NODE,
            STARVE_SENTINEL,
            STARVE_SENTINEL,
            CUT_ONE_WAY,
            CRASH_NODE,
            HANDOVER,
            HEAL_NETWORK,
            RESTART)),
    DOUBLE_FAULTS(
        List.of(CRASH_ANY_NODE, CRASH_ANY_NODE, CRASH_SENTINEL, RESTART, PAUSE_NODE, RESUME)),
    RESTARTS_WITH_FILES(
        List.of(
            CRASH_ANY_NODE,
            CRASH_ANY_NODE,
            CRASH_ALL_NODES,
            CRASH_SENTINEL,
            RESTART,
            RESTART,
            PAUSE_NODE,
            RESUME,
            ISOLATE,
            CUT_ONE_WAY,
            HEAL_NETWORK,
            HANDOVER));

    private final List<Chaos.Fault> faults;

    Scenario(List<Chaos.Fault> faults) {
      this.faults = faults;
    }

    Cluster cluster(long seed) {
      if (this == STUTTERS) {
        // Shards fail in sequence, and each needs both of its copies for a majority.
        return new Cluster(seed, seed % 2 == 0 ? 1 : 3, 5, 5, 1);
      }
      return seed % 5 == 4
          ? new Cluster(seed, 5, 5, 2, 2, hasDisks(), spreadAfterMs())
          : new Cluster(seed, 3, 3, 3, 2, hasDisks(), spreadAfterMs());
    }

    boolean hasDisks() {
      return this == RESTARTS_WITH_FILES;
    }

    /**
     * Returns a rebalancing delay that is short enough for masters to be spread between the faults.
     */
    int spreadAfterMs() {
      return this == SPREADING ? 500 : 60_000;
    }

    boolean mayLose() {
      return this == DOUBLE_FAULTS;
    }
  }

  @ParameterizedTest
  @EnumSource
  void recoversFromEverySchedule(Scenario scenario) {
    for (long seed : Seeds.range(SEEDS)) {
      run(scenario, seed, scenario.cluster(seed));
    }
  }

  @Test
  void theSameSeedGivesTheSameSchedule() {
    assertThat(trace(3)).isEqualTo(trace(3));
    assertThat(trace(3)).isNotEqualTo(trace(4));
  }

  private static long trace(long seed) {
    Cluster cluster = Scenario.EVERYTHING.cluster(seed);
    cluster.world.startTrace();
    run(Scenario.EVERYTHING, seed, cluster);
    return cluster.world.trace();
  }

  private static void run(Scenario scenario, long seed, Cluster cluster) {
    try {
      cluster.startAll();
      assertThat(cluster.awaitHealthy(10_000)).as("first placement").isNotNegative();
      if (seed % 4 < 2) {
        // The first fault then finds the sentinels idle and sending heartbeats.
        cluster.world.runFor(3_000);
      }
      new Chaos(cluster, scenario.faults).injectFault(FAULTS);
      cluster.heal();
      assertThat(cluster.awaitHealthy(10_000)).as("recovery").isNotNegative();
      validate(cluster, scenario.mayLose());
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(scenario + " with -Dvedette.seed=" + seed + " " + cluster, e);
    }
  }

  private static void validate(Cluster cluster, boolean mayLose) {
    List<Integer> before =
        cluster.topology().shards().stream()
            .map(shard -> cluster.invariants.acknowledged(shard.name()).size())
            .toList();
    cluster.world.runFor(300);
    for (int k = 0; k < cluster.shards; k++) {
      Shard shard = cluster.topology().shards().get(k);
      Set<Long> acknowledged = cluster.invariants.acknowledged(shard.name());
      assertThat(acknowledged).as("writes flow again").hasSizeGreaterThan(before.get(k));
      if (!mayLose) {
        assertThat(cluster.node(shard.master()).copies.get(shard.name()).missing(acknowledged))
            .as("%s keeps what was acknowledged", shard.name())
            .isEmpty();
      }
    }
  }
}
