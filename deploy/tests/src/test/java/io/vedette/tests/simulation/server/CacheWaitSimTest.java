package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Retention;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the sentinels stop treating a shard as a cache once a client relies on its replicas.
 */
@ExtendWith(QuietServerLogs.class)
class CacheWaitSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final List<String> DIRECTIVES = List.of("save", "", "protected-mode", "no");

  @ParameterizedTest
  @CsvSource({"true, 1, MEMORY", "false, 1, MEMORY", "true, 0, CACHE"})
  void waitingForAReplicaRaisesTheRetention(
      boolean usesProxy, String replicas, Retention expected) {
    Scheduler scheduler = new Scheduler(Seeds.one());
    SimNetwork network = new SimNetwork(scheduler, 200);
    SimCluster cluster =
        new SimCluster(
            network,
            new SimClusterLayout(3, 1, 2, DIRECTIVES, 1_000, SimSentinelSettings.SHORT_TIMEOUTS));
    SimProcess host = new SimProcess(network, "client");
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    Endpoint address =
        usesProxy
            ? cluster.proxies().getFirst().address()
            : cluster.shardOf("a").masterCopy().endpoint();

    new SimRespConnection(host, address)
        .send(List.of(List.of("SET", "a", "1"), List.of("WAIT", replicas, "0")), _ -> {});
    scheduler.runFor(3_000);

    assertThat(cluster.shardOf("a").retention()).isEqualTo(expected);
  }
}
