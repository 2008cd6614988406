package io.vedette.tests.simulation.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.recovery.RecoveryScenario.Persistence;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scripted sequences of faults after which an empty process must not replace existing data. */
@ExtendWith(QuietServerLogs.class)
class LastGoodDataSimTest {
  private static final long TIMEOUT_MS = 30_000;

  /** The length of an outage: several times the sentinels' {@code failover-timeout}. */
  private static final long OUTAGE_MS = 10_000;

  private final long seed = Seeds.one(1);
  private RecoverySimulation simulation;
  private Scheduler scheduler;
  private SimCluster cluster;
  private RecoveryFaultInjector faults;

  @Test
  void anEmptyCopyIsNotPromotedWhileTheSurvivorLoads() {
    run(
        Persistence.AOF,
        () -> {
          writeData();
          SimNode survivor = master();
          List<SimNode> replicas = replicas();
          faults.kill(cluster.nodes());
          replicas.forEach(faults::wipe);
          replicas.forEach(faults::start);
          scheduler.runFor(OUTAGE_MS);
          faults.slowDownLoading(survivor, 3_000);
          faults.start(survivor);
        });
  }

  @Test
  void aSnapshotSurvivesARestartOfAllNodes() {
    run(
        Persistence.SNAPSHOTS,
        () -> {
          writeData();
          simulation.operator().send(shard().masterCopy(), "SAVE");
          scheduler.runFor(200);
          faults.slowDownLoading(master(), 1_000);
          faults.kill(cluster.nodes());
          scheduler.runFor(OUTAGE_MS);
          cluster.nodes().forEach(faults::start);
        });
  }

  @Test
  void twoEmptySentinelsDoNotCreateANewDatabase() {
    run(
        Persistence.AOF,
        () -> {
          // The topology must differ from the initial one, which empty sentinels would create.
          SimSentinel first = cluster.sentinels().getFirst();
          await(() -> first.requestReshard(3));
          await(() -> cluster.topology().shards().size() == 3);
          await(() -> cluster.topology().moves().isEmpty());
          simulation.requireHealthy();
          writeData();
          SimNode formerMaster = master();
          first.requestFailover(shard().name());
          await(() -> master() != formerMaster);
          simulation.requireHealthy();

          List<SimSentinel> empty = cluster.sentinels().subList(0, 2);
          faults.kill(cluster.sentinels());
          empty.forEach(faults::wipe);
          empty.forEach(faults::start);
          scheduler.runFor(OUTAGE_MS);
          // Each failover raises the epoch of a new topology, until it overtakes the real one.
          for (SimNode node : cluster.nodes()) {
            faults.kill(List.of(node));
            scheduler.runFor(2_000);
            faults.start(node);
            scheduler.runFor(2_000);
          }
          faults.start(cluster.sentinels().getLast());
        });
  }

  /** Runs a script on three nodes with one shard and {@code confirm-writes no}. */
  private void run(Persistence persistence, Runnable script) {
    RecoveryScenario scenario =
        new RecoveryScenario(persistence, "no", "everysec", "", 3, 1, 2, List.of());
    simulation = new RecoverySimulation(seed, _ -> scenario);
    scheduler = simulation.scheduler();
    cluster = simulation.cluster();
    faults = simulation.faults();

    RecoverySimulation.Result result =
        simulation.run(() -> {
          script.run();
          simulation.checkRecovery();
        });

    assertThat(result.violations()).withFailMessage(() -> result.report(getClass())).isEmpty();
  }

  private void writeData() {
    simulation.startWrites();
    scheduler.runFor(3_000);
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }

  private SimNode master() {
    return cluster.node(shard().master());
  }

  private List<SimNode> replicas() {
    return shard().replicas().stream().map(copy -> cluster.node(copy.node())).toList();
  }

  private void await(BooleanSupplier condition) {
    assertThat(scheduler.runUntil(condition, TIMEOUT_MS)).isTrue();
  }
}
