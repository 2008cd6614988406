package io.vedette.tests.simulation.healing;

import static io.vedette.tests.simulation.healing.AvailabilityPromise.MAX_OUTAGE_MS;
import static io.vedette.tests.simulation.healing.AvailabilityPromise.MAX_OUTAGE_WITHOUT_TRUST_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.CommandText;
import io.vedette.tests.simulation.recovery.WriteLocator.Holder;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted stops, restarts and lost directories. */
class ScriptedHealingSimTest extends HealingScripts {
  /** Longer than the sentinels wait for missing voters after a power failure. */
  private static final long LONG_OUTAGE_MS = 45_000;

  @ParameterizedTest
  @CsvSource({
    "2,SHUTDOWN",
    "2,CRASH",
    "2,POWER_FAILURE",
    "3,SHUTDOWN",
    "3,CRASH",
    "3,POWER_FAILURE"
  })
  void aMasterThatNeverReturnsIsReplaced(int copies, StopMode mode) {
    run(
        HealingScenario.inSync(copies),
        () -> {
          failures.stop(mode, master());
          requireWritesWithoutLoss();
        });
  }

  @ParameterizedTest
  @CsvSource({"in-sync,4500", "in-sync,0", "majority,4500", "majority,0", "majority-disk,0"})
  void writesResumeAfterAMasterRestartWhileOneOfThreeNodesIsDown(String policy, long downMs) {
    run(
        new HealingScenario(policy, 3, 1),
        () -> {
          failures.stop(StopMode.CRASH, replica());
          scheduler.runFor(downMs);
          restart(StopMode.CRASH, master());
          simulation.requireWrites(2_000);
          simulation.requireNoReportedLoss();
        });
  }

  @ParameterizedTest
  @CsvSource({"0", "2", "6", "20", "200"})
  void aShutdownDuringTheStartKeepsACopyTrusted(long uptimeMs) {
    run(
        new HealingScenario("majority", 3, 1),
        () -> {
          List<SimNode> nodes = simulation.cluster().nodes();
          failures.stop(StopMode.SHUTDOWN, nodes);
          failures.start(nodes.get(1));
          scheduler.runFor(uptimeMs);
          restart(StopMode.SHUTDOWN, nodes.get(1));
          failures.start(nodes.get(2));
          requireWritesWithoutLoss();
        });
  }

  /** The dead replica still votes, and may be the only copy that has the last writes. */
  @Test
  void aMasterThatLosesPowerTogetherWithAReplicaWaitsAndReportsAPossibleLoss() {
    run(
        HealingScenario.inSync(3),
        () -> {
          failures.stop(StopMode.POWER_FAILURE, replica());
          restart(StopMode.POWER_FAILURE, master());
          simulation.requireWrites(MAX_OUTAGE_WITHOUT_TRUST_MS);
          assertThat(shard().dataLoss()).as("the reported loss").isNotEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource
  void writesResumeAfterAMasterRestartWhileItsOnlyReplicaIsDown(StopMode mode) {
    run(
        HealingScenario.inSync(2),
        () -> {
          failures.stop(StopMode.CRASH, replica());
          awaitLoneMaster();
          restart(mode, master());
          simulation.requireWrites(MAX_OUTAGE_MS);
          simulation.requireNoReportedLoss();
        });
  }

  @ParameterizedTest
  @EnumSource
  void writesResumeWhenAllHostsRestartAfterAnOutage(StopMode mode) {
    run(
        HealingScenario.inSync(3),
        () -> {
          stopDuringWrites(mode);
          failures.repairAll();
          simulation.requireWrites(MAX_OUTAGE_MS);
          assertThat(shard().dataLoss().isEmpty())
              .as("no loss is reported")
              .isEqualTo(mode != StopMode.POWER_FAILURE);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "in-sync,SHUTDOWN",
    "in-sync,CRASH",
    "in-sync,POWER_FAILURE",
    "majority,POWER_FAILURE",
    "majority-disk,POWER_FAILURE"
  })
  void writesResumeWhenTwoOfThreeHostsRestartAfterAnOutage(String policy, StopMode mode) {
    run(
        new HealingScenario(policy, 3, 1),
        () -> {
          stopDuringWrites(mode);
          scheduler.pick(cluster.nodes(), 2).forEach(failures::start);
          scheduler.pick(cluster.sentinels(), 2).forEach(failures::start);
          cluster.proxies().forEach(failures::start);
          if (mode == StopMode.POWER_FAILURE && !simulation.scenario().confirmsOnDisk()) {
            simulation.requireWrites(MAX_OUTAGE_WITHOUT_TRUST_MS);
            assertThat(shard().dataLoss()).as("the reported loss").isNotEmpty();
          } else {
            requireWritesWithoutLoss();
          }
        });
  }

  @Test
  void anEmptyAndAStaleSentinelDoNotElectAnExcludedReplica() {
    run(
        HealingScenario.inSync(2),
        () -> {
          SimNode replica = replica();
          SimSentinel current = cluster.sentinels().get(0);
          SimSentinel stale = cluster.sentinels().get(1);
          SimSentinel empty = cluster.sentinels().get(2);
          failures.stop(StopMode.CRASH, stale);
          failures.partition(replica);
          awaitLoneMaster();

          failures.stop(StopMode.CRASH, List.of(master(), current, empty));
          failures.stop(StopMode.CRASH, cluster.proxies());
          failures.wipe(empty);
          // The writes that the replica has missed must not arrive late.
          simulation.network().reset(socket -> socket.owner() == replica);
          failures.reconnect(replica);
          List.of(stale, empty).forEach(failures::start);
          cluster.proxies().forEach(failures::start);
          scheduler.runFor(LONG_OUTAGE_MS);
          assertThat(cluster.topology().shards().getFirst().master()).isNotEqualTo(replica.host());
        });
  }

  /** The directory of the only voter is replaced, so no copy that runs has all writes. */
  @ParameterizedTest
  @CsvSource({
    "SHUTDOWN,true",
    "CRASH,true",
    "SHUTDOWN,false",
    "CRASH,false",
    "POWER_FAILURE,false"
  })
  void anEmptyOrOlderDirectoryIsNotTrusted(StopMode mode, boolean isEmpty) {
    run(
        HealingScenario.inSync(2),
        () -> {
          SimNode master = master();
          failures.stop(StopMode.CRASH, replica());
          awaitLoneMaster();
          Runnable rollBack = master.backUpDirectory();
          scheduler.runFor(3_000);

          failures.stop(mode, master);
          Runnable restore = master.backUpDirectory();
          if (isEmpty) {
            failures.wipe(master);
          } else {
            failures.replaceDirectory(master, "an older one", rollBack);
          }
          requireNoElectionAfterStartOf(List.of(master));
          assertThat(cluster.sentinels().getFirst().recoveryReport().problems())
              .singleElement()
              .asString()
              .contains("the directory of " + master.host() + " lacks");

          failures.stop(StopMode.CRASH, master);
          failures.replaceDirectory(master, "its own", restore);
        });
  }

  /** The older directory records a clean shutdown, but not the latest one. */
  @Test
  void aDirectoryFromAnEarlierShutdownIsNotTrusted() {
    run(
        HealingScenario.inSync(3),
        () -> {
          SimNode master = master();
          SimNode restored = replica();
          SimNode lagging = simulation.replicasOf(shard()).getLast();
          failures.stop(StopMode.SHUTDOWN, restored);
          Runnable rollBack = restored.backUpDirectory();
          simulation.repairAndRequireHealthy();

          // The lagging copy is away too briefly to be excluded.
          failures.stop(StopMode.CRASH, lagging);
          scheduler.runFor(2_500);
          failures.stop(StopMode.CRASH, List.of(master, restored));
          failures.replaceDirectory(restored, "an older one", rollBack);
          requireNoElectionAfterStartOf(List.of(restored, lagging));
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"CRASH", "POWER_FAILURE"})
  void anExcludedCopyAheadByUnacknowledgedWritesDoesNotBlockRecovery(StopMode mode) {
    run(
        HealingScenario.inSync(2),
        () -> {
          SimNode master = master();
          SimNode replica = replica();
          failures.partition(replica);
          awaitLoneMaster();
          // The replica receives the stream again, but the master gets no acknowledgment.
          failures.reconnect(replica);
          simulation.network().block(replica, master);
          scheduler.runFor(200);
          master.setDiskHung(true);
          simulation.writes().burst();
          scheduler.runFor(50);
          failures.stop(mode, master);
          master.setDiskHung(false);
          requireAheadByUnacknowledgedWrites(replica, master);

          failures.stop(StopMode.SHUTDOWN, replica);
          simulation.network().heal();
          failures.start(replica);
          scheduler.runFor(1_000);
          failures.start(master);
          simulation.requireWrites(MAX_OUTAGE_MS);
        });
  }

  @Test
  void aStaleReplicaIsNotElectedEvenAfterACleanShutdown() {
    run(
        new HealingScenario("no", 2, 1),
        () -> {
          SimNode replica = replica();
          failures.stop(StopMode.SHUTDOWN, replica);
          scheduler.runFor(OUTAGE_MS);
          failures.stop(StopMode.SHUTDOWN, cluster.proxies());
          scheduler.runFor(100);
          failures.stop(
              StopMode.SHUTDOWN, cluster.processes().stream().filter(it -> it != replica).toList());
          cluster.sentinels().forEach(failures::start);
          requireNoElectionAfterStartOf(List.of(replica));
        });
  }

  @Test
  void aFormerMasterThatNeedsAFullResyncDoesNotBlockWrites() {
    run(
        HealingScenario.inSync(2),
        () -> {
          slowness.writeLargeValues(shard(), 40);
          slowness.limitBandwidth(125_000);
          SimNode former = master();
          failures.partition(former);
          simulation.writes().burst();
          assertThat(scheduler.runUntil(() -> master() != former, OUTAGE_MS)).isTrue();
          former.forceFullSync(shard().name());
          failures.reconnect(former);
          slowness.limitBandwidth(125_000);
          simulation.requireWrites(6_000);
        });
  }

  @Test
  void recoveryWaitsForAVoterThatIsStillLoading() {
    run(
        HealingScenario.inSync(3),
        () -> {
          master().setLoadDelayMs(LONG_OUTAGE_MS);
          stopDuringWrites(StopMode.POWER_FAILURE);
          failures.repairAll();
          simulation.requireWrites(MAX_OUTAGE_WITHOUT_TRUST_MS);
          assertThat(shard().dataLoss())
              .contains("from files that may lack")
              .doesNotContain("only");
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 20, 100, 300, 1_500})
  void aSecondCrashOfAllNodesKeepsThemTrusted(long uptimeMs) {
    run(
        HealingScenario.inSync(3),
        () -> {
          failures.stop(StopMode.CRASH, cluster.nodes());
          cluster.nodes().forEach(failures::start);
          scheduler.runFor(uptimeMs);
          failures.stop(StopMode.CRASH, cluster.nodes());
          scheduler.pick(cluster.nodes(), 2).forEach(failures::start);
          requireWritesWithoutLoss();
        });
  }

  @Test
  void aShutdownWithAFullDiskKeepsACopyTrusted() {
    run(
        HealingScenario.inSync(3),
        () -> {
          List<SimNode> replicas = simulation.replicasOf(shard());
          simulation.stopClients();
          scheduler.runFor(2_000);
          for (SimNode replica : replicas) {
            replica.disk().setFull(true);
            failures.stop(StopMode.SHUTDOWN, replica);
            replica.disk().setFull(false);
          }
          failures.stop(StopMode.CRASH, master());
          replicas.forEach(failures::start);
          requireWritesWithoutLoss();
        });
  }

  @Test
  void theArchiverDoesNotShrinkAnIdleShard() {
    run(
        HealingScenario.inSync(3),
        () -> {
          Map<String, Reply> state = pollWithoutReplicas("VEDETTE CUT STATE").fields();
          assertThat(state.get("confirmed-offset").text()).isEqualTo(state.get("offset").text());
        });
  }

  @Test
  void theSiteJobDoesNotShrinkAnIdleShard() {
    run(
        HealingScenario.inSync(3),
        () -> pollWithoutReplicas("VEDETTE SITE STATE " + shard().epoch()));
  }

  private Reply pollWithoutReplicas(String command) {
    simulation.stopClients();
    scheduler.runFor(2_000);
    call(master(), command);
    failures.stop(StopMode.SHUTDOWN, simulation.replicasOf(shard()));
    // The heartbeat that an archiver's replication link causes.
    master().replication(shard().name()).log().appendControl(CommandText.of("PING"));
    for (int second = 0; second < 6; second++) {
      call(master(), command);
      scheduler.runFor(1_000);
    }
    assertThat(shard().voters().nodes()).hasSizeGreaterThan(1);
    return call(master(), command);
  }

  @Test
  void idleHostsThatShutDownInTurnDoNotNeedTheLastOne() {
    run(
        HealingScenario.inSync(3),
        () -> {
          List<SimNode> replicas = simulation.replicasOf(shard());
          simulation.stopClients();
          scheduler.runFor(1_000);
          for (SimNode replica : replicas) {
            failures.stop(StopMode.SHUTDOWN, replica);
            scheduler.runFor(4_000);
          }
          failures.stop(StopMode.SHUTDOWN, master());
          replicas.forEach(failures::start);
          requireWritesWithoutLoss();
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaCatchesUpFromOneWithPriorityZero(boolean needsFullSync) {
    run(
        HealingScenario.inSync(3),
        () -> {
          SimNode eligible = replica();
          simulation.replicasOf(shard()).getLast().configure("replica-priority", "0");
          if (needsFullSync) {
            // The snapshot takes longer than one election.
            slowness.writeLargeValues(shard(), 8);
            slowness.limitBandwidth(125_000);
          }
          simulation.network().block(master(), eligible);
          simulation.requireWrites(1_000);
          failures.stop(StopMode.CRASH, master());
          if (needsFullSync) {
            eligible.forceFullSync(shard().name());
          }
          requireWritesWithoutLoss();
          assertThat(master()).isSameAs(eligible);
        });
  }

  @Test
  void aReplicaCatchesUpFromARestartedMasterWithPriorityZero() {
    run(
        HealingScenario.inSync(3),
        () -> {
          SimNode former = master();
          SimNode eligible = replica();
          simulation.network().block(former, eligible);
          simulation.requireWrites(1_000);
          failures.stop(StopMode.CRASH, cluster.nodes());
          simulation.network().reset(socket -> socket.owner() == eligible);
          simulation.network().heal();
          failures.start(former);
          former.configure("replica-priority", "0");
          failures.start(eligible);
          requireWritesWithoutLoss();
          assertThat(master()).isSameAs(eligible);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExcludedCopyCatchesUpIfTheLastVoterHasPriorityZero(boolean isEmpty) {
    run(
        HealingScenario.inSync(3),
        () -> {
          SimNode eligible = replica();
          simulation.replicasOf(shard()).getLast().configure("replica-priority", "0");
          failures.stop(StopMode.CRASH, eligible);
          scheduler.runFor(OUTAGE_MS);
          if (isEmpty) {
            eligible.wipeDirectory();
          }
          failures.stop(StopMode.CRASH, master());
          failures.start(eligible);
          requireWritesWithoutLoss();
          assertThat(master()).isSameAs(eligible);
        });
  }

  /** A replica that reconnects asks for the stream from the offset that it has in memory. */
  @Test
  void aReplicaThatCannotWriteConfirmsNothingWhenItReconnects() {
    run(
        HealingScenario.inSync(2),
        () -> {
          SimNode replica = replica();
          replica.setDiskHung(true);
          scheduler.runFor(10);
          long hungMs = scheduler.nowMs();
          simulation.writes().burst();
          scheduler.runFor(100);
          simulation
              .network()
              .reset(socket -> socket.owner() == replica && socket.remote() == master());
          scheduler.runFor(3_000);
          assertThat(simulation.writes().lastSuccessMs(shard().name())).isLessThan(hungMs);
          replica.setDiskHung(false);
        });
  }

  private void requireAheadByUnacknowledgedWrites(SimNode replica, SimNode master) {
    BitSet ahead = simulation.locator().inMemory(new Holder(replica, shard().name()));
    ahead.andNot(simulation.locator().inFiles(new Holder(master, shard().name())));
    assertThat(shard().voters().outOfSync()).containsExactly(replica.host());
    assertThat(ahead.cardinality()).as("writes that only the replica has").isPositive();
    assertThat(ahead.intersects(simulation.writes().acknowledged(shard().name()))).isFalse();
  }

  private void requireNoElectionAfterStartOf(List<SimNode> nodes) {
    long epoch = shard().epoch();
    nodes.forEach(failures::start);
    scheduler.runFor(LONG_OUTAGE_MS);
    assertThat(shard().epoch()).as("the epoch").isEqualTo(epoch);
  }

  /** Runs until the master has acknowledged writes as the only voter. */
  private void awaitLoneMaster() {
    scheduler.runFor(OUTAGE_MS);
    simulation.requireWrites(MAX_OUTAGE_MS);
    assertThat(shard().voters().nodes()).containsExactly(shard().master());
  }

  private void stopDuringWrites(StopMode mode) {
    simulation.writes().burst();
    scheduler.runFor(scheduler.random().nextInt(8));
    failures.stop(mode, cluster.processes());
    scheduler.runFor(1_000);
  }

  private void restart(StopMode mode, SimNode node) {
    failures.stop(mode, node);
    scheduler.runFor(500);
    failures.start(node);
  }
}
