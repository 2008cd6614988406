package io.vedette.sentinel.redis.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests sentinels of plain Redis masters in a simulation with injected faults. */
class RedisSentinelCoreSimTest {
  private static final int SEEDS = Integer.getInteger("redis.sim.seeds", 30);
  private static final long FIRST_SEED = Long.getLong("vedette.seed", 0);

  private static RedisSimulation ready(long seed, int watchers) {
    RedisSimulation world = new RedisSimulation(seed, 3, watchers, watchers / 2 + 1);
    world.runFor(5_000);
    for (RedisSimulation.Process sentinel : world.sentinels.values()) {
      MonitoredMaster master = sentinel.watch.masterMonitors.get(RedisSimulation.MASTER).master;
      assertThat(master.peers).as("seed %d%s", seed, world.history()).hasSize(watchers - 1);
      assertThat(master.replicas).as("seed %d", seed).hasSize(2);
    }
    return world;
  }

  private static long awaitSettled(RedisSimulation world, long seed, long limitMs) {
    long begunMs = world.nowMs;
    while (world.settledMaster() == 0) {
      world.runFor(5);
      if (world.nowMs - begunMs > limitMs) {
        throw new AssertionError("seed " + seed + ": several masters, or none" + world.history());
      }
    }
    return world.nowMs - begunMs;
  }

  private static void assertOneLeaderAnEpoch(RedisSimulation world, long seed) {
    assertThat(world.elections.values())
        .as("seed %d: leaders in each epoch%s", seed, world.history())
        .allMatch(winners -> winners == 1);
  }

  @Test
  void aKilledMasterIsReplacedAtOnceByTheReplicaThatHasMost() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      RedisSimulation world = ready(seed, 3);
      world.nodes.get(6001).offset = 100;
      world.nodes.get(6002).offset = 200;
      world.kill(6000);
      assertThat(awaitSettled(world, seed, 5_000)).as("seed %d", seed).isLessThan(400);
      assertThat(world.promotions).as("seed %d", seed).containsExactly(6002);
      world.runFor(1_000);
      world.revive(6000);
      awaitSettled(world, seed, 12_000);
      assertThat(world.settledMaster()).as("seed %d", seed).isEqualTo(6002);
      assertOneLeaderAnEpoch(world, seed);
    }
  }

  @Test
  void whateverIsLostOnTheWayOneMasterIsLeftInTheEnd() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      RedisSimulation world = ready(seed, seed % 2 == 0 ? 3 : 5);
      world.lossRate = 0.05;
      for (int round = 0; round < 4; round++) {
        int victim = 6000 + world.random.nextInt(3);
        RedisSimulation.Process sentinel = world.sentinels.get(26_000 + world.random.nextInt(3));
        world.kill(victim);
        world.runFor(world.random.nextInt(500));
        sentinel.isCutOff = true;
        world.runFor(world.random.nextInt(3_000));
        sentinel.isCutOff = false;
        world.sentinels.get(26_000 + world.random.nextInt(3)).restart();
        world.runFor(world.random.nextInt(8_000));
        world.revive(victim);
      }
      world.lossRate = 0;
      awaitSettled(world, seed, 60_000);
      assertOneLeaderAnEpoch(world, seed);
    }
  }

  @Test
  void aSplitVoteIsRepeatedAtOnce() {
    RedisSimulation world = ready(FIRST_SEED, 3);
    world.sentinels.get(26_001).ask("is-master-down-by-addr ::1 6000 1 one");
    world.sentinels.get(26_002).ask("is-master-down-by-addr ::1 6000 1 another");
    world.kill(6000);
    awaitSettled(world, FIRST_SEED, 600);
    assertThat(world.history()).contains("-failover-abort-not-elected");
  }

  @Test
  void whoVotedInOneFailoverLeadsTheNextAtOnce() {
    RedisSimulation world = ready(FIRST_SEED, 3);
    world.kill(6000);
    world.runFor(1_000);
    world
        .sentinels
        .values()
        .forEach(each -> each.isCutOff = each.events.toString().contains("+elected-leader"));
    world.kill(world.settledMaster());
    world.runFor(600);
    assertThat(world.promotions).hasSize(2);
  }

  @Test
  void aRefusalCountsAlsoAfterTheSentinelsStalled() {
    RedisSimulation world = ready(FIRST_SEED, 3);
    world.stall(2_500);
    world.runFor(500);
    world.kill(6000);
    awaitSettled(world, FIRST_SEED, 500);
    assertThat(world.history()).contains("+tilt");
  }

  @Test
  void aShortStallIsNotHeldAgainstTheServers() {
    RedisSimulation world = ready(FIRST_SEED, 3);
    for (int i = 0; i < 50; i++) {
      world.stall(1_500);
      world.runFor(i % 2 == 0 ? 1 : 100);
    }
    assertThat(world.history()).doesNotContain("+sdown");
  }

  @Test
  void noVoteCountsUntilItIsOnTheDisk() {
    RedisSimulation world = ready(FIRST_SEED, 3);
    world.sentinels.values().stream().skip(1).forEach(each -> each.isDiskFull = true);
    world.tellAll("flushconfig");
    world.kill(6000);
    world.runFor(5_000);
    assertThat(world.promotions).isEmpty();
    world.sentinels.values().forEach(each -> each.isDiskFull = false);
    awaitSettled(world, FIRST_SEED, 15_000);
  }

  @Test
  void namesAndAddressesMeanTheSameServers() {
    RedisSimulation world = new RedisSimulation(FIRST_SEED, 3, 3, 2);
    world.replicasHost = "replica.test";
    world.tellAll("config set resolve-hostnames yes");
    world.sentinels.get(26_000).ask("config set announce-hostnames yes");
    world.runFor(5_000);
    world.kill(6000);
    awaitSettled(world, FIRST_SEED, 500);
    world.runFor(10_000);
    for (RedisSimulation.Process each : world.sentinels.values()) {
      assertThat(each.watch.infoLines().getFirst())
          .contains(each.port == 26_000 ? "address=replica.test:" : "address=::1:", "slaves=2");
    }
    assertThat(world.history()).doesNotContain("+fix-slave-config");
  }

  @Test
  void aSimulatedCrashComesAtItsPoint() {
    for (CrashPoint point : CrashPoint.values()) {
      RedisSimulation world = ready(FIRST_SEED, 3);
      RedisSimulation.Process leader = world.sentinels.get(26_000);
      leader.ask("simulate-failure " + point.text);
      assertThat(leader.ask("failover mymaster")).startsWith("+OK");
      world.runFor(500);
      assertThat(leader.isCutOff).isTrue();
      assertThat(world.promotions).hasSize(point == CrashPoint.AFTER_ELECTION ? 0 : 1);
      assertThat(world.history()).doesNotContain("+config-update-from");
    }
  }

  @Test
  void theRehearsalGoesThroughAWholeFailover() {
    assertThat(new FailoverWarmup(new Random(1)).simulate()).isTrue();
  }
}
