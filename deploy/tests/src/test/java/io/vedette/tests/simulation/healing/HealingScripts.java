package io.vedette.tests.simulation.healing;

import static io.vedette.tests.simulation.healing.AvailabilityPromise.MAX_OUTAGE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The base of the tests that run a script against one shard. {@link HealingSimulation} checks its
 * invariants during each script, and requires a healthy cluster after it.
 */
@ExtendWith(QuietServerLogs.class)
abstract class HealingScripts {
  private static final int DEFAULT_SEEDS = 1;

  /** Longer than the sentinels need to exclude a dead voter. */
  static final long OUTAGE_MS = 8_000;

  HealingSimulation simulation;
  Scheduler scheduler;
  SimCluster cluster;
  FailureInjector failures;
  SlownessInjector slowness;

  void run(HealingScenario scenario, Runnable script) {
    SimSeeds.run(
        getClass().getSimpleName(),
        DEFAULT_SEEDS,
        (seeded, report) ->
            HealingSimulation.run(
                seeded,
                scenario,
                report,
                started -> {
                  simulation = started;
                  scheduler = seeded;
                  cluster = started.cluster();
                  failures = started.failures();
                  slowness = started.slowness();
                  script.run();
                }));
  }

  void requireWritesWithoutLoss() {
    simulation.requireWrites(MAX_OUTAGE_MS);
    simulation.requireNoReportedLoss();
  }

  /** Sends a command directly to a node's copy of the shard. */
  Reply call(SimNode node, String line) {
    SimRespConnection connection =
        new SimRespConnection(
            simulation.clients(), shard().copy(node.host()).orElseThrow().endpoint());
    Reply reply =
        connection.call(List.of(SimRespConnection.command(line)), 1_000).orElseThrow().getFirst();
    connection.close();
    assertThat(reply).isNotInstanceOf(Reply.Failure.class);
    return reply;
  }

  Shard shard() {
    return simulation.shards().getFirst();
  }

  SimNode master() {
    return simulation.masterOf(shard());
  }

  SimNode replica() {
    return simulation.replicasOf(shard()).getFirst();
  }
}
