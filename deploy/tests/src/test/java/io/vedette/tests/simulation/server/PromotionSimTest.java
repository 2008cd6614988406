package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.LivenessClientName;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks which connections a replica closes when it becomes the master. */
@ExtendWith(QuietServerLogs.class)
class PromotionSimTest {
  private static final long TIMEOUT_MS = 30_000;

  private final Scheduler scheduler = new Scheduler(1);
  private final SimNetwork network = new SimNetwork(scheduler, 100);
  private final SimProcess host = new SimProcess(network, "clients");

  @Test
  void aPromotionDisconnectsClientsButNeitherReplicasNorSentinels() {
    List<String> directives =
        List.of("save", "", "protected-mode", "no", "lost-writes-max-bytes", "0");
    SimCluster cluster = new SimCluster(network, new SimClusterLayout(3, 1, directives, 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    Shard shard = cluster.shardOf("key");
    CopyLocation successor =
        shard.copies().stream()
            .filter(copy -> !copy.equals(shard.masterCopy()))
            .findFirst()
            .orElseThrow();
    cluster.node(successor.node()).configure("replica-priority", "1");

    SimRespConnection idleClient = connect(successor, "PING");
    SimRespConnection sentinel =
        connect(successor, "CLIENT SETNAME " + LivenessClientName.of("a".repeat(40)));
    scheduler.runFor(2_000);
    SimRespConnection reader = connect(successor, "GET key");
    List<SimRespConnection> replicas =
        List.of(
            new SimRespConnection(host, successor.endpoint()),
            connect(successor, "PING"),
            connect(successor, "REPLCONF listening-port 1"));

    cluster.node(shard.master()).kill();
    scheduler.runFor(1_000);

    assertThat(cluster.shardOf("key").master()).isEqualTo(successor.node());
    assertThat(List.of(idleClient, reader)).allMatch(SimRespConnection::isLost);
    assertThat(replicas).noneMatch(SimRespConnection::isLost);
    assertThat(sentinel.isLost()).isFalse();
  }

  private SimRespConnection connect(CopyLocation copy, String command) {
    SimRespConnection connection = new SimRespConnection(host, copy.endpoint());
    assertThat(connection.call(List.of(SimRespConnection.command(command)), TIMEOUT_MS))
        .isPresent();
    return connection;
  }
}
