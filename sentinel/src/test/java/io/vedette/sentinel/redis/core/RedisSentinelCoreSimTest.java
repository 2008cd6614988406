package io.vedette.sentinel.redis.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.sentinel.redis.core.RedisSimulation.Disk;
import io.vedette.testkit.Seeds;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests sentinels of plain Redis masters in a simulation with injected faults. */
class RedisSentinelCoreSimTest {
  private static final int SEEDS = 30;
  private static final int KEYS = 1_000;

  private static RedisSimulation ready(long seed, int watchers) {
    RedisSimulation world = new RedisSimulation(seed, 3, watchers, watchers / 2 + 1);
    world.nodes.get(6000).write(KEYS);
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
  void aKilledMasterIsReplacedAtOnceByTheMostUpToDateReplica() {
    for (long seed : Seeds.range(SEEDS)) {
      RedisSimulation world = ready(seed, 3);
      world.nodes.get(6001).offset += 100;
      world.nodes.get(6002).offset += 200;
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
  void convergesToOneMasterDespiteMessageLoss() {
    for (long seed : Seeds.range(SEEDS)) {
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

  /** The invariant: the replicated writes survive, and no server is left paused or detached. */
  private static void assertNoDataLost(RedisSimulation world, long seed) {
    long begunMs = world.nowMs;
    world.runFor(3_000);
    while (world.nodes.values().stream().anyMatch(node -> node.pausedUntilMs > world.nowMs)) {
      assertThat(world.nowMs - begunMs)
          .as(() -> "seed " + seed + ": still paused" + world.history())
          .isLessThan(30_000);
      world.runFor(1_000);
    }
    awaitSettled(world, seed, 60_000);
    world.runFor(2_000);
    for (RedisSimulation.Node node : world.nodes.values()) {
      if (node.isAlive && (node.canSync || node.leader == null)) {
        assertThat(node.keys)
            .as(() -> "seed " + seed + ": keys of " + node.port + world.history())
            .isEqualTo(KEYS);
      }
    }
    assertOneLeaderAnEpoch(world, seed);
  }

  private static void forEachSeed(int seeds, BiConsumer<RedisSimulation, Long> scenario) {
    for (long seed : Seeds.range(seeds)) {
      RedisSimulation world = ready(seed, 3);
      world.runFor(world.random.nextInt(2_000));
      scenario.accept(world, seed);
    }
  }

  private static void restart(RedisSimulation world, int port, Disk disk, long downMs) {
    world.kill(port);
    world.runFor(downMs);
    world.revive(port, disk);
  }

  /** Restarts a replica that has the best priority and cannot sync afterwards. */
  private static RedisSimulation.Node breakReplica(RedisSimulation world, int port, Disk disk) {
    RedisSimulation.Node replica = world.nodes.get(port);
    replica.priority = 1;
    replica.canSync = false;
    restart(world, port, disk, 0);
    return replica;
  }

  @Test
  void noRestartLosesDataThatAReplicaHas() {
    forEachSeed(
        SEEDS,
        (world, seed) -> {
          Disk[] disks = Disk.values();
          for (int round = 0; round < 3; round++) {
            int master = world.settledMaster();
            int replica = 6000 + (master - 6000 + 1 + world.random.nextInt(2)) % 3;
            if (world.random.nextBoolean()) {
              // The master then fails before, during or after this replica's resync.
              world.nodes.get(replica).priority = 1;
              restart(world, replica, disks[world.random.nextInt(disks.length)], 0);
              world.runFor(world.random.nextInt(200));
            }
            world.nodes.get(master).hasAof = false;
            Disk disk = disks[world.random.nextInt(disks.length)];
            restart(world, master, disk, world.random.nextInt(1 << world.random.nextInt(10)));
            world.runFor(world.random.nextInt(150));
            if (world.random.nextBoolean()) {
              world.sentinels.get(26_000 + world.random.nextInt(3)).restart();
            }
            assertNoDataLost(world, seed);
            world.nodes.get(replica).priority = 100;
          }
        });
  }

  @Test
  void failoverSucceedsEvenIfTheFirstLeaderFindsNoEligibleReplica() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.kill(6002);
    breakReplica(world, 6001, Disk.AOF);
    // The first candidate forgets that the replica was in sync.
    world.sentinels.values().stream()
        .min(Comparator.comparing(each -> each.id))
        .orElseThrow()
        .restart();
    world.runFor(3_000);
    world.kill(6000);
    awaitSettled(world, Seeds.one(0), 15_000);
    assertThat(world.history()).contains("-failover-abort-no-good-slave");
    assertThat(world.promotions).containsExactly(6001);
  }

  @Test
  void aReplicaThatReturnsAfterAnAbortedFailoverIsPromoted() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    List.of(6002, 6001, 6000).forEach(world::kill);
    world.runFor(60_000);
    world.revive(6001);
    awaitSettled(world, Seeds.one(0), 6_000);
    assertThat(world.promotions).containsExactly(6001);
  }

  @Test
  void aRestartedSentinelDoesNotUndoAPromotionInProgress() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.nodes.get(6001).answer(List.of("SLAVEOF", "NO", "ONE"));
    world.sentinels.get(26_000).restart();
    world.runFor(5_000);
    assertThat(world.nodes.get(6001).leader).isNull();
    awaitSettled(world, Seeds.one(0), 10_000);
  }

  @Test
  void keysThatADisconnectedReplicaFailedToDeleteAreNotLostData() {
    for (int deleted : List.of(KEYS * 3 / 4, KEYS)) {
      RedisSimulation world = ready(Seeds.one(0), 3);
      world.nodes.get(6001).canSync = false;
      world.nodes.get(6001).unlink();
      world.nodes.get(6000).delete(deleted);
      world.runFor(3_000);
      restart(world, 6000, deleted == KEYS ? Disk.EMPTY : Disk.AOF, 0);
      world.runFor(10_000);
      assertThat(world.history()).contains("+reboot").doesNotContain("+sdown");
    }
  }

  @Test
  void aMasterRestartThatIsDetectedLateIsNotReportedAsDataLoss() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.nodes.get(6001).canSync = false;
    world.sentinels.values().forEach(each -> each.isCutOff = true);
    restart(world, 6000, Disk.EMPTY, 0);
    world.nodes.get(6000).write(10);
    world.runFor(60_000);
    // The replicas' reports arrive first, while the sentinels still consider the master down.
    world.nodes.get(6000).pausedUntilMs = world.nowMs + 2_000;
    world.sentinels.get(26_000).isCutOff = false;
    world.runFor(20_000);
    assertThat(world.history()).contains("+reboot").doesNotContain("+master-lost-data");
  }

  @Test
  void anOldSnapshotThatLoadsSlowlyLosesNoData() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.nodes.get(6000).loadingUntilMs = world.nowMs + 60_000;
    world.nodes.values().forEach(node -> node.canSync = false);
    restart(world, 6000, Disk.OLD_SNAPSHOT, 0);
    world.runFor(59_000);
    assertThat(world.history()).doesNotContain("+sdown");
    world.runFor(1_300);
    world.nodes.values().forEach(node -> node.canSync = true);
    assertNoDataLost(world, Seeds.one(0));
  }

  @Test
  void aRefusedPauseIsReportedAndDoesNotPreventTheFailover() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.nodes.get(6000).allowsPause = false;
    restart(world, 6000, Disk.EMPTY, 0);
    world.runFor(1_000);
    assertThat(world.promotions).hasSize(1);
    assertThat(world.history()).containsPattern("-master-pause-failed master .* NOPERM");
  }

  @Test
  void aReplicaOfAnotherHistoryIsNotPromoted() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    RedisSimulation.Node foreign = breakReplica(world, 6001, Disk.EMPTY);
    foreign.keys = 5 * KEYS;
    foreign.offset = 5 * KEYS;
    world.runFor(3_000);
    world.kill(6000);
    assertNoDataLost(world, Seeds.one(0));
  }

  @Test
  void onlyTheOperatorPromotesAnEmptyReplica() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    breakReplica(world, 6001, Disk.EMPTY);
    world.kill(6002);
    world.runFor(3_000);
    RedisSimulation.Process sentinel = world.sentinels.get(26_000);
    assertThat(sentinel.ask("failover mymaster")).startsWith("-NOGOODSLAVE");
    world.kill(6000);
    world.runFor(20_000);
    assertThat(world.promotions).isEmpty();
    assertThat(sentinel.ask("failover mymaster")).startsWith("+OK");
    world.runFor(500);
    assertThat(world.promotions).containsExactly(6001);
  }

  @Test
  void aReplicaThatRestartedFromItsAofIsTheLastResort() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.kill(6002);
    breakReplica(world, 6001, Disk.AOF);
    world.kill(6000);
    assertNoDataLost(world, Seeds.one(0));
  }

  @Test
  void aQuickRestartWithAllDataCausesNoFailover() {
    for (Disk disk : List.of(Disk.CURRENT_SNAPSHOT, Disk.AOF)) {
      RedisSimulation world = ready(Seeds.one(0), 3);
      restart(world, 6000, disk, 0);
      assertNoDataLost(world, Seeds.one(0));
      assertThat(world.history()).contains("+reboot").doesNotContain("+sdown");
    }
  }

  @Test
  void anEmptyRestartIsDetectedRightAfterARestartWithoutDataLoss() {
    for (int gapMs : List.of(50, 1_500)) {
      RedisSimulation world = ready(Seeds.one(0), 3);
      restart(world, 6000, Disk.AOF, 0);
      world.runFor(gapMs);
      restart(world, 6000, Disk.EMPTY, 0);
      assertNoDataLost(world, Seeds.one(0));
    }
  }

  @Test
  void flushingTheMasterCausesNoFailoverAndPreventsNone() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.nodes.get(6000).delete(KEYS);
    assertThat(world.nodes.get(6001).keys).isZero();
    world.kill(6000);
    awaitSettled(world, Seeds.one(0), 500);
    world.runFor(10_000);
    assertThat(world.promotions).hasSize(1);
  }

  @Test
  void replicasDoNotSyncFromAnEmptyMasterWhileAnElectionIsPending() {
    forEachSeed(
        1 + SEEDS / 10,
        (world, seed) -> {
          world.sentinels.values().stream().skip(1).forEach(each -> each.isCutOff = true);
          restart(world, 6000, Disk.EMPTY, world.random.nextInt(300));
          world.runFor(5_000);
          assertThat(world.promotions).as("seed %d", seed).isEmpty();
          world.sentinels.values().forEach(each -> each.isCutOff = false);
          assertNoDataLost(world, seed);
        });
  }

  @Test
  void anEmptyMasterIsReleasedWhenTheSentinelDiesOrTheFailoverTimesOut() {
    for (boolean dies : List.of(true, false)) {
      RedisSimulation world = ready(Seeds.one(0), 3);
      world.sentinels.values().stream().skip(1).forEach(each -> each.isCutOff = true);
      restart(world, 6000, Disk.EMPTY, 0);
      world.runFor(2_000);
      assertThat(world.nodes.get(6001).keys).isEqualTo(KEYS);
      world.sentinels.get(26_000).isCutOff = dies;
      world.runFor(dies ? 3_000 : 33_000);
      assertThat(world.settledMaster()).isEqualTo(6000);
      assertThat(world.nodes.get(6001).keys).isZero();
    }
  }

  @Test
  void anEmptyMasterStaysPausedWhenTheElectedLeaderDies() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.tellAll("simulate-failure crash-after-election");
    restart(world, 6000, Disk.EMPTY, 0);
    for (int ms = 0; ms < 2_000; ms++) {
      world.runFor(1);
      if (world.sentinels.values().stream().anyMatch(each -> each.isCutOff)) {
        // Only the first leader dies. A sentinel that missed its vote request may follow at once.
        world.sentinels.values().forEach(each -> each.watch.context.crashPoints.clear());
      }
    }
    assertThat(world.sentinels.values()).filteredOn(each -> each.isCutOff).hasSize(1);
    for (RedisSimulation.Process sentinel : world.sentinels.values()) {
      if (sentinel.isCutOff) {
        sentinel.isCutOff = false;
        sentinel.restart();
      }
    }
    assertNoDataLost(world, Seeds.one(0));
  }

  @Test
  void aReplicaThatRestartsDuringItsPromotionIsNotAnnounced() {
    forEachSeed(
        1 + SEEDS / 10,
        (world, seed) -> {
          world.nodes.get(6001).priority = 1;
          world.kill(6000);
          long deadlineMs = world.nowMs + 5_000;
          while (world.sentinels.values().stream()
              .noneMatch(each -> each.events.getLast().contains("wait-promotion"))) {
            assertThat(world.nowMs).as("seed %d: no selection", seed).isLessThan(deadlineMs);
            world.runFor(1);
          }
          restart(world, 6001, Disk.EMPTY, 0);
          assertNoDataLost(world, seed);
        });
  }

  @Test
  void aSplitVoteIsRepeatedAtOnce() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.sentinels.get(26_001).ask("is-master-down-by-addr ::1 6000 1 one");
    world.sentinels.get(26_002).ask("is-master-down-by-addr ::1 6000 1 another");
    world.kill(6000);
    awaitSettled(world, Seeds.one(0), 600);
    assertThat(world.history()).contains("-failover-abort-not-elected");
  }

  @Test
  void aVoterCanLeadTheNextFailoverImmediately() {
    RedisSimulation world = ready(Seeds.one(0), 3);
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
  void aRefusedConnectionTriggersAFailoverEvenDuringTilt() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.stall(2_500);
    world.runFor(500);
    world.kill(6000);
    awaitSettled(world, Seeds.one(0), 500);
    assertThat(world.history()).contains("+tilt");
  }

  @Test
  void aShortSentinelStallMarksNoServerDown() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    for (int i = 0; i < 50; i++) {
      world.stall(1_500);
      world.runFor(i % 2 == 0 ? 1 : 100);
    }
    assertThat(world.history()).doesNotContain("+sdown");
  }

  @Test
  void noVoteCountsUntilItIsOnTheDisk() {
    RedisSimulation world = ready(Seeds.one(0), 3);
    world.sentinels.values().stream().skip(1).forEach(each -> each.isDiskFull = true);
    world.tellAll("flushconfig");
    world.kill(6000);
    world.runFor(5_000);
    assertThat(world.promotions).isEmpty();
    world.sentinels.values().forEach(each -> each.isDiskFull = false);
    awaitSettled(world, Seeds.one(0), 15_000);
  }

  @Test
  void aHostnameAndItsIpAddressIdentifyTheSameServer() {
    RedisSimulation world = new RedisSimulation(Seeds.one(0), 3, 3, 2);
    world.replicasHost = "replica.test";
    world.tellAll("config set resolve-hostnames yes");
    world.sentinels.get(26_000).ask("config set announce-hostnames yes");
    world.runFor(5_000);
    world.kill(6000);
    awaitSettled(world, Seeds.one(0), 500);
    world.runFor(10_000);
    for (RedisSimulation.Process each : world.sentinels.values()) {
      assertThat(each.watch.infoLines().getFirst())
          .contains(each.port == 26_000 ? "address=replica.test:" : "address=::1:", "slaves=2");
    }
    assertThat(world.history()).doesNotContain("+fix-slave-config");
  }

  @Test
  void simulateFailureCrashesAtTheRequestedStep() {
    for (CrashPoint point : CrashPoint.values()) {
      RedisSimulation world = ready(Seeds.one(0), 3);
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
  void theWarmupCompletesAFailover() {
    assertThat(new FailoverWarmup(new Random(1)).simulate()).isTrue();
  }
}
