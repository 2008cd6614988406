package io.vedette.tests.simulation.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.recovery.RecoveryScenario.Persistence;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A replica fails to save a snapshot, long before its next save point. */
@ExtendWith(QuietServerLogs.class)
class FailedSnapshotSimTest {
  private static final RecoveryScenario SCENARIO =
      new RecoveryScenario(Persistence.SNAPSHOTS, "no", "no", "3600 1", 3, 1, 2, List.of());

  private final RecoverySimulation simulation = new RecoverySimulation(Seeds.one(1), _ -> SCENARIO);
  private final Scheduler scheduler = simulation.scheduler();
  private final SimCluster cluster = simulation.cluster();

  @Test
  void aLeavingMasterDoesNotHandOverToAFullDisk() {
    run(() -> {
      failSave("node-2");
      assertThat(successorAfterLeave()).isEqualTo("node-3");
    });
  }

  @Test
  void aFailedSaveIsRetriedAfterTheDiskIsRepaired() {
    run(() -> {
      List<String> saved = new ArrayList<>();
      cluster.node("node-2").setSnapshotListener(saved::add);
      failSave("node-2").forEach(Runnable::run);
      scheduler.runFor(3_000);
      assertThat(saved).isEmpty();
      scheduler.runFor(10_000);
      assertThat(saved).hasSize(1);
    });
  }

  /** Returns the actions that repair the disk. */
  private List<Runnable> failSave(String node) {
    List<Runnable> repairs = simulation.faults().fillDisk(cluster.node(node));
    simulation.operator().send(shard().copy(node).orElseThrow(), "BGSAVE");
    scheduler.runFor(500);
    return repairs;
  }

  private String successorAfterLeave() {
    String master = shard().master();
    simulation.operator().leave(cluster.node(master));
    scheduler.runUntil(() -> !shard().master().equals(master), 10_000);
    return shard().master();
  }

  private void run(Runnable script) {
    RecoverySimulation.Result result = simulation.run(script);
    assertThat(result.violations()).withFailMessage(() -> result.report(getClass())).isEmpty();
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }
}
