package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that a master which stops does not stall clients for a failed replica. */
@ExtendWith(QuietServerLogs.class)
class DepartingMasterSimTest {
  private static final long TIMEOUT_MS = 60_000;
  private static final long MAX_STALL_MS = 1_000;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private SimNode master;

  @Test
  void aShutdownDoesNotPauseWritesForReplicasThatHaveLongBeenSilent() {
    start("confirm-writes no");
    cluster.nodes().stream().filter(node -> node != master).forEach(SimProcess::freeze);
    scheduler.runFor(12_000);
    Endpoint address = shard().masterCopy().endpoint();
    long deadlineMs = scheduler.nowMs() + TIMEOUT_MS;

    master.terminate();
    while (call(address, "INCR counter").isPresent() && scheduler.nowMs() < deadlineMs) {
      scheduler.runFor(100);
    }

    assertThat(scheduler.runUntil(() -> !master.isAlive(), MAX_STALL_MS)).isTrue();
  }

  private void start(String directives) {
    List<String> all = List.of(("appendonly yes protected-mode no " + directives).split(" "));
    cluster =
        new SimCluster(
            network, new SimClusterLayout(3, 1, 2, all, 3_000, SimSentinelSettings.NEW_CLUSTER));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(3_000);
    assertThat(call(proxy(), "SET other value")).contains(new Reply.Text("OK"));
    scheduler.runFor(1_000);
    master = cluster.node(shard().master());
  }

  private Optional<Reply> call(Endpoint server, String line) {
    return new SimRespConnection(host, server)
        .call(List.of(command(line)), MAX_STALL_MS)
        .map(List::getFirst);
  }

  private Endpoint proxy() {
    return cluster.proxies().getFirst().address();
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }
}
