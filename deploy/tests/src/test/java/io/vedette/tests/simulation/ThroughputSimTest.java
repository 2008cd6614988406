package io.vedette.tests.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.workload.AppendWorkload;
import io.vedette.tests.simulation.workload.History;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a job queue on two shards survives slow shards, and is as fast after a fault as
 * before.
 */
@ExtendWith(QuietServerLogs.class)
class ThroughputSimTest {
  private static final int CLIENTS = 24;
  private static final long TIMEOUT_MS = 30_000;
  private static final List<List<String>> ENQUEUE =
      Stream.of("MULTI", "SADD b default", "LPUSH a job", "EXEC")
          .map(SimRespConnection::command)
          .toList();

  /** The network and the disks are slow, so that a few clients overload a queue without batches. */
  private static final Scenario SCENARIO =
      new Scenario("majority", true, "everysec", 3, 3, 2, 10_000, 20_000, List.of());

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, SCENARIO.maxNetworkLatencyUs());
  private final SimCluster cluster = new SimCluster(network, SCENARIO.layout());
  private final SimClients clients = new SimClients(network);
  private int jobs;

  @BeforeEach
  void start() {
    clients.start();
    cluster.startAll();
    awaitRecovery();
    assertThat(connect().call(ENQUEUE, TIMEOUT_MS)).isPresent();
  }

  @ParameterizedTest
  @EnumSource(SimFault.class)
  void throughputReturnsAfterAFault(SimFault fault) {
    History history = new History(scheduler, key -> cluster.shardOf(key).name());
    AvailabilityProbe probe =
        new AvailabilityProbe(
            cluster, clients, new AppendWorkload(scheduler, history, false), history);
    Bystanders bystanders = new Bystanders(cluster);
    bystanders.start();
    for (int i = 0; i < CLIENTS; i++) {
      keepEnqueuing(connect());
    }
    int before = measureJobs();

    new SimFaultInjector(SCENARIO, cluster, clients, probe, bystanders).inject(fault);
    awaitRecovery();

    assertThat(before).isGreaterThan(2 * CLIENTS);
    assertThat(measureJobs()).as("after %s", fault).isGreaterThan(before / 2);
    bystanders.finish();
  }

  @Test
  void aTransactionWaitsForABusyShard() {
    masterOf("a").occupyEventLoop(20_000);

    assertThat(enqueue()).isInstanceOf(Reply.Many.class);
  }

  @Test
  void aPartitionFromABusyShardEndsTheTransaction() {
    masterOf("a").occupyEventLoop(50_000);
    clients.schedule(3_000_000, () -> network.block(masterOf("b"), masterOf("a")));

    assertThat(enqueue().toString()).contains("TRYAGAIN");
  }

  @Test
  void aTransactionDoesNotWaitForAFrozenShardThatCannotFailOver() {
    cluster.nodes().stream().filter(node -> node != masterOf("b")).forEach(SimNode::freeze);
    List<List<String>> read = List.of(SimRespConnection.command("SUNION b a"));

    assertThat(connect().call(read, TIMEOUT_MS).orElseThrow().getLast())
        .isInstanceOf(Reply.Failure.class);
  }

  private Reply enqueue() {
    return connect().call(ENQUEUE, TIMEOUT_MS).orElseThrow().getLast();
  }

  private void keepEnqueuing(SimRespConnection connection) {
    connection.send(
        ENQUEUE,
        replies -> {
          if (replies.getLast() instanceof Reply.Many) {
            jobs++;
            keepEnqueuing(connection);
          } else {
            connection.close();
            clients.schedule(100_000, () -> keepEnqueuing(connect()));
          }
        });
  }

  private int measureJobs() {
    jobs = 0;
    scheduler.runFor(700);
    return jobs;
  }

  private void awaitRecovery() {
    assertThat(scheduler.runUntil(() -> cluster.topology().moves().isEmpty(), TIMEOUT_MS)).isTrue();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(1_000);
  }

  private SimRespConnection connect() {
    return new SimRespConnection(clients, cluster.proxies().getFirst().address());
  }

  private SimNode masterOf(String key) {
    return cluster.node(cluster.shardOf(key).master());
  }
}
