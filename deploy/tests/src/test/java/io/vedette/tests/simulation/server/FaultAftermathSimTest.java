package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the replies that clients get just after a disk or the replicas of a master have failed.
 */
@ExtendWith(QuietServerLogs.class)
class FaultAftermathSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final int TICK_MS = 100;
  private static final Reply OK = new Reply.Text("OK");

  private Scheduler scheduler;
  private SimCluster cluster;
  private SimProcess clientHost;

  static long[] seeds() {
    return Seeds.range(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMasterAcceptsWritesAsSoonAsItsDiskResponds(long seed) {
    start(seed, 1, 1, "no");
    SimRespConnection client = connectToMaster();
    masterOf("a").setDiskHung(true);
    connectToMaster().send(commands("SET a held"), _ -> {});
    scheduler.runFor(5_000 + scheduler.random().nextInt(TICK_MS));
    assertThat(call(client, "SET a refused").toString()).contains("MISCONF");

    masterOf("a").setDiskHung(false);
    scheduler.runFor(2);

    assertThat(call(client, "SET a accepted")).isEqualTo(OK);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMasterAcceptsWritesAsSoonAsEnoughReplicasFollowIt(long seed) {
    start(seed, 3, 1, "majority");
    SimRespConnection client = connectToMaster();
    cluster.nodes().stream().filter(node -> node != masterOf("a")).forEach(SimNode::kill);
    scheduler.runFor(1_500 + scheduler.random().nextInt(TICK_MS));
    assertThat(call(client, "SET a refused").toString()).contains("NOREPLICAS");

    cluster.startAll();
    assertThat(
            scheduler.runUntil(
                () -> call(client, "INFO replication").text().contains("state=online"), TIMEOUT_MS))
        .isTrue();

    assertThat(call(client, "SET a accepted")).isEqualTo(OK);
  }

  /**
   * The disks of the replicas make the commit record durable, so the participant commits and the
   * record is dropped. The reply still waits for the coordinator's own disk.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void aTransactionGetsItsReplyAfterACoordinatorWithAHungDiskFails(long seed) {
    start(seed, 3, 3, "majority-disk");
    SimRespConnection client =
        new SimRespConnection(clientHost, cluster.proxies().getFirst().address());
    List<List<String>> transaction = commands("MULTI", "INCR a", "INCR b", "EXEC");
    client.call(transaction, TIMEOUT_MS).orElseThrow();
    SimNode coordinator = masterOf("a");
    coordinator.setDiskHung(true);
    List<Reply> replies = new ArrayList<>();
    client.send(transaction, replies::addAll);
    scheduler.runFor(300);
    assertThat(replies).isEmpty();

    coordinator.kill();

    assertThat(scheduler.runUntil(() -> !replies.isEmpty(), TIMEOUT_MS)).isTrue();
    Reply two = new Reply.Number(2);
    assertThat(replies.getLast()).isEqualTo(new Reply.Many(List.of(two, two)));
  }

  private void start(long seed, int copies, int shards, String policy) {
    scheduler = new Scheduler(seed);
    SimNetwork network = new SimNetwork(scheduler, 500);
    List<String> directives = new ArrayList<>(List.of("confirm-writes", policy));
    directives.addAll(List.of("appendonly", "yes", "appendfsync", "always", "save", ""));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0"));
    cluster =
        new SimCluster(network, new SimClusterLayout(copies, shards, copies - 1, directives, 500));
    clientHost = new SimProcess(network, "client");
    clientHost.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    // The copies complete their first append-only files.
    scheduler.runFor(1_000);
  }

  private SimNode masterOf(String key) {
    return cluster.node(cluster.shardOf(key).master());
  }

  private SimRespConnection connectToMaster() {
    return new SimRespConnection(clientHost, cluster.shardOf("a").masterCopy().endpoint());
  }

  private static Reply call(SimRespConnection client, String command) {
    return client.call(commands(command), TIMEOUT_MS).orElseThrow().getFirst();
  }

  private static List<List<String>> commands(String... lines) {
    return Stream.of(lines).map(SimRespConnection::command).toList();
  }
}
