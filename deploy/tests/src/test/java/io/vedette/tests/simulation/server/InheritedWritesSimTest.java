package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reads a write that a new master has inherited, and that no other running copy has. */
@ExtendWith(QuietServerLogs.class)
class InheritedWritesSimTest {
  private static final long TIMEOUT_MS = 60_000;
  private static final String DIRECTIVES =
      "appendonly yes protected-mode no lost-writes-max-bytes 0 confirm-writes majority"
          + " confirm-timeout-ms 5000";

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess host = new SimProcess(network, "clients");
  private final SimCluster cluster =
      new SimCluster(network, new SimClusterLayout(3, 1, List.of(DIRECTIVES.split(" ")), 1_000));

  /** The replica's only acknowledgment is its persistence report, and its new AOF is incomplete. */
  @Test
  void aReplicaThatCrashesAfterItsFullResyncConfirmsAReadThatStaysTrue() {
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(3_000);
    SimNode master = cluster.node(shard().master());
    SimNode successor = cluster.node(shard().replicas().getFirst().node());
    SimNode lagging = cluster.node(shard().replicas().getLast().node());
    network.block(master, lagging);
    assertThat(call("INCR counter")).isEqualTo(new Reply.Number(1));
    Runnable reconnect = network.block(lagging, successor);
    lagging.forceFullSync(shard().name());
    master.kill();
    await(() -> shard().master().equals(successor.host()));

    List<Reply> read = new ArrayList<>();
    connect().send(List.of(command("GET counter")), read::addAll);
    scheduler.runFor(300);
    assertThat(read).isEmpty();

    List<Long> acknowledgedEpochs = new ArrayList<>();
    network.observe(event -> {
      if (event.kind() == ProtocolEvent.Kind.REPLICA_ACK && event.sender() == lagging) {
        acknowledgedEpochs.add(lagging.loadedCopies().getFirst().progress().dataEpoch());
      }
    });
    lagging.slowDownFsyncs(1_500);
    reconnect.run();
    await(() -> !read.isEmpty());
    assertThat(read).containsExactly(new Reply.Text("1"));
    assertThat(acknowledgedEpochs).containsExactly(shard().epoch());
    assertThat(lagging.replication(shard().name()).durableOffset()).isNegative();

    lagging.kill();
    successor.kill();
    lagging.slowDownFsyncs(0);
    network.heal();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(call("GET counter")).isEqualTo(new Reply.Text("1"));
  }

  private Reply call(String line) {
    return connect().call(List.of(command(line)), TIMEOUT_MS).orElseThrow().getFirst();
  }

  private SimRespConnection connect() {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private void await(BooleanSupplier condition) {
    assertThat(scheduler.stepUntil(condition, TIMEOUT_MS)).isTrue();
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }
}
