package io.vedette.tests.simulation.healing;

import static io.vedette.tests.simulation.healing.AvailabilityPromise.MAX_OUTAGE_WITHOUT_TRUST_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted slowness and network partitions. */
class SlowOrCutOffSimTest extends HealingScripts {
  @ParameterizedTest
  @CsvSource({"2,3000", "3,3000", "3,6500"})
  void aSlowWriteExcludesNoReplica(int copies, long durationMs) {
    runSlowness(
        copies,
        () ->
            assertThat(slowness.runSlowWrite(shard(), durationMs))
                .isNotInstanceOf(Reply.Failure.class));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void largeValuesOverASlowLinkExcludeNoReplica(int copies) {
    runSlowness(
        copies,
        () -> {
          slowness.limitBandwidth(125_000);
          slowness.writeLargeValues(shard(), 5);
        });
  }

  /** The proxy's slow log report repeats the arguments of the write. */
  @Test
  void aSlowWriteOccupiesTheMasterOnlyOnce() {
    runSlowness(
        3,
        () -> {
          slowness.runSlowWrite(shard(), 3_000);
          scheduler.runFor(500);
          call(master(), "PING");
        });
  }

  @Test
  void packetLossExcludesNoReplica() {
    runSlowness(
        2,
        () -> {
          slowness.degradeLinks(cluster.processes(), 80, 0.02);
          scheduler.runFor(120_000);
        });
  }

  /** The start of a rewrite blocks the writes to the file, so the replicas cannot acknowledge. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRewriteDuringAStalledFsyncExcludesNoReplica(int replicas) {
    runSlowness(
        3,
        () -> {
          simulation.stopClients();
          scheduler.runFor(2_000);
          for (SimNode replica : simulation.replicasOf(shard()).subList(0, replicas)) {
            replica.stallFsyncs(9_000);
            call(replica, "BGREWRITEAOF");
          }
          simulation.writes().burst();
          scheduler.runFor(9_100);
        });
  }

  @Test
  void underEverysecRepliesDoNotWaitForTheStalledFsyncsOfReplicas() {
    runSlowness(
        3,
        () -> {
          simulation.replicasOf(shard()).forEach(replica -> replica.stallFsyncs(9_000));
          for (int second = 0; second < 9; second++) {
            simulation.requireWrites(100);
            scheduler.runFor(1_000);
          }
        });
  }

  @Test
  void aMasterThatDiesDuringTheStalledFsyncsOfReplicasIsReplaced() {
    runSlowness(
        3,
        () -> {
          simulation.replicasOf(shard()).forEach(replica -> replica.stallFsyncs(9_000));
          scheduler.runFor(6_000);
        });
  }

  @Test
  void aReplicaWhoseDiskWasSlowReplacesAMasterWhoseDiskHangs() {
    run(
        HealingScenario.inSync(3),
        () -> {
          SimNode former = master();
          slowness.stallFsyncs(simulation.replicasOf(shard()), 2_000);
          former.setDiskHung(true);
          simulation.requireWrites(3_000);
          assertThat(master()).isNotSameAs(former);
          former.setDiskHung(false);
        });
  }

  @Test
  void overloadExcludesNoReplica() {
    runSlowness(3, () -> slowness.overload(simulation.replicasOf(shard()), 30_000));
  }

  @Test
  void cpuStallsExcludeNoReplica() {
    runSlowness(2, () -> slowness.stall(cluster.processes(), 30_000));
  }

  @ParameterizedTest
  @CsvSource({"majority,3", "in-sync,2", "in-sync,3"})
  void aMasterThatIsCutOffIsReplaced(String policy, int copies) {
    run(
        new HealingScenario(policy, copies, 1),
        () -> {
          failures.cutOffDataPort(master());
          requireWritesWithoutLoss();
        });
  }

  @ParameterizedTest
  @CsvSource({
    "in-sync,SHUTDOWN",
    "in-sync,CRASH",
    "in-sync,POWER_FAILURE",
    "majority,CRASH",
    "majority-disk,SHUTDOWN",
    "majority-disk,CRASH"
  })
  void aMasterThatIsCutOffWhileAReplicaRestartsIsReplaced(String policy, StopMode mode) {
    run(
        new HealingScenario(policy, 3, 1),
        () -> {
          SimNode restarted = replica();
          failures.stop(mode, restarted);
          failures.cutOffDataPort(master());
          failures.start(restarted);
          if (mode == StopMode.POWER_FAILURE && !simulation.scenario().confirmsOnDisk()) {
            simulation.requireWrites(MAX_OUTAGE_WITHOUT_TRUST_MS);
          } else {
            requireWritesWithoutLoss();
          }
        });
  }

  @Test
  void anOperatorReplacesAMasterThatOnlyTheProxiesCannotReach() {
    run(
        HealingScenario.inSync(3),
        () -> {
          SimNode successor = simulation.replicasOf(shard()).getLast();
          SimSentinel sentinel = cluster.sentinels().getFirst();
          failures.cutOffFromProxies(master());
          scheduler.runFor(OUTAGE_MS);
          assertThat(sentinel.recoveryReport().problems())
              .singleElement()
              .asString()
              .contains("does not answer proxy", "vedette recover");
          sentinel.submit(new OperatorRequest.Promote(shard().name(), successor.host(), Set.of()));
          requireWritesWithoutLoss();
          assertThat(master()).isSameAs(successor);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"in-sync", "majority", "majority-disk"})
  void aNewMasterThatNoReplicaHasEverReachedIsReplaced(String policy) {
    run(
        new HealingScenario(policy, 3, 1),
        () -> {
          SimNode former = master();
          cutOffTheSuccessorOf(former);
          cluster.sentinels().getFirst().requestFailover(shard().name());
          assertThat(scheduler.runUntil(() -> master() != former, OUTAGE_MS)).isTrue();
          requireWritesWithoutLoss();
        });
  }

  /** Polls more often than a message can cross the network. */
  private void cutOffTheSuccessorOf(SimNode former) {
    if (master() == former) {
      scheduler.after(20, () -> cutOffTheSuccessorOf(former));
    } else {
      failures.cutOffFromNodes(master());
      failures.cutOffFromProxies(master());
    }
  }

  /** A crash of the master directly after the slowness must be an ordinary failover. */
  private void runSlowness(int copies, Runnable slowDown) {
    run(
        HealingScenario.inSync(copies),
        () -> {
          slowDown.run();
          failures.stop(StopMode.CRASH, master());
          requireWritesWithoutLoss();
        });
  }
}
