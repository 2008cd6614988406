package io.vedette.tests.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimSentinelSettings;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Durable writes through a proxy, with the delays of a cloud: an fsync takes 2 ms, and a round trip
 * between nodes 1 ms.
 */
@ExtendWith(QuietServerLogs.class)
class GroupCommitSimTest {
  private static final long TIMEOUT_MS = 60_000;
  private static final long LOAD_MS = 400;
  private static final List<List<String>> WRITE = List.of(List.of("INCR", "counter"));

  /** Two fsyncs at once, the round trip to a replica, and the usual delays of the simulation. */
  private static final long LONE_WRITE_US = 2_000 + 1_000 + 550;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = SimNetwork.withoutJitter(scheduler);
  private final SimProcess host = new SimProcess(network, "clients");
  private final List<Long> latenciesUs = new ArrayList<>();
  private SimCluster cluster;
  private SimNode master;
  private List<SimNode> replicas;

  @BeforeEach
  void start() {
    String directives =
        "confirm-writes in-sync protected-mode no appendonly yes appendfsync always save "
            + " lost-writes-max-bytes 0 slowlog-log-slower-than 1000000";
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                3, 1, 2, List.of(directives.split(" ")), 101, SimSentinelSettings.NEW_CLUSTER));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(2_000);
    // The proxy learns the short round trip of a read.
    assertThat(connect().call(List.of(List.of("GET", "key")), TIMEOUT_MS)).isPresent();
    Shard shard = cluster.topology().shards().getFirst();
    master = cluster.node(shard.master());
    replicas = shard.replicas().stream().map(copy -> cluster.node(copy.node())).toList();
    cluster.nodes().forEach(node -> node.slowDownFsyncs(2));
    replicas.forEach(replica -> network.delay(master, replica, 1));
    assertThat(connect().call(WRITE, TIMEOUT_MS)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10, 50})
  void clientsShareEachFsyncAndWaitNoLongerThanALoneClient(int clients) {
    for (int i = 0; i < clients; i++) {
      SimRespConnection client = connect();
      // Each client has its own phase, and its own time for handling a reply.
      long thinkUs = 4L * i;
      host.schedule(i * 1_700L, () -> writeInLoop(client, thinkUs));
    }
    scheduler.runFor(LOAD_MS);
    latenciesUs.clear();
    long fsyncsBefore = replicas.getFirst().disk().fsyncs();

    scheduler.runFor(LOAD_MS);

    long fsyncs = replicas.getFirst().disk().fsyncs() - fsyncsBefore;
    assertThat((double) latenciesUs.size() / fsyncs).isGreaterThan(0.8 * clients);
    assertThat(medianUs()).isLessThanOrEqualTo(LONE_WRITE_US + 4L * (clients - 1));
  }

  @Test
  void independentWritesRarelyWaitForMoreWriters() {
    long atUs = 0;
    for (int i = 0; i < 600; i++) {
      SimRespConnection client = connect();
      atUs += (long) (scheduler.random().nextExponential() * 500);
      host.schedule(10_000 + atUs, () -> write(client, () -> {}));
    }
    scheduler.runFor(2 * LOAD_MS);

    assertThat(latenciesUs).hasSize(600);
    // On average, a write arrives in the middle of another fsync.
    assertThat(medianUs()).isLessThan(LONE_WRITE_US + 1_450);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET key value PX 1",
        "INCR counter;GET counter",
        "XADD stream * field value;XREADGROUP GROUP group worker COUNT 1 STREAMS stream >",
        "MULTI;INCR one;INCR other;EXEC",
        "EVAL return(redis.call('INCR',KEYS[1])) 1 counter",
        "RPUSH list job;LPOP list"
      })
  void aPipelineTakesAboutAsLongAsOneWrite(String commands) {
    List<List<String>> pipeline =
        Collections.nCopies(20, commands.split(";")).stream()
            .flatMap(Stream::of)
            .map(SimRespConnection::command)
            .toList();
    SimRespConnection client = connect();
    List<String> createGroup = SimRespConnection.command("XGROUP CREATE stream group $ MKSTREAM");
    assertThat(client.call(List.of(createGroup), TIMEOUT_MS)).isPresent();
    assertThat(client.call(pipeline, TIMEOUT_MS)).isPresent();
    scheduler.runFor(200);
    long startUs = scheduler.nowUs();

    List<Reply> replies = client.call(pipeline, TIMEOUT_MS).orElseThrow();

    assertThat(replies).noneMatch(Reply.Failure.class::isInstance);
    assertThat(scheduler.nowUs() - startUs).isLessThan(2 * LONE_WRITE_US);
  }

  @Test
  void theReplicasGetAWriteWhileTheMastersDiskStalls() {
    master.slowDownFsyncs(500);
    write(connect(), () -> {});
    scheduler.runFor(10);
    long before = offsetOf(master);

    write(connect(), () -> {});
    scheduler.runFor(210);

    assertThat(offsetOf(replicas.getFirst())).isGreaterThan(before);
    assertThat(latenciesUs).isEmpty();
  }

  @Test
  void aGroupDoesNotWaitForThePreviousConfirmation() {
    replicas.forEach(replica -> network.delay(replica, master, 200));
    write(connect(), () -> {});
    scheduler.runFor(10);

    write(connect(), () -> {});
    scheduler.runFor(4);

    assertThat(latenciesUs).isEmpty();
    assertThat(master.replication("shard-0").durableOffset()).isEqualTo(offsetOf(master));
  }

  @Test
  void aWriteWithWaitIsSentDuringAnotherFsync() {
    write(connect(), () -> {});
    scheduler.runFor(1);
    long before = offsetOf(master);

    connect().send(List.of(WRITE.getFirst(), List.of("WAIT", "2", "0")), _ -> {});
    long startUs = scheduler.nowUs();
    scheduler.stepUntil(() -> offsetOf(replicas.getFirst()) > before, TIMEOUT_MS);

    assertThat(scheduler.nowUs() - startUs).isLessThan(1_500);
  }

  @Test
  void aWaitAfterTheReplyDoesNotWaitForWriters() {
    network.delay(replicas.getLast(), master, 50);
    SimRespConnection client = connect();
    assertThat(client.call(WRITE, TIMEOUT_MS)).isPresent();
    long before = offsetOf(master);

    client.send(List.of(List.of("WAITAOF", "1", "2", "0")), _ -> {});
    long startUs = scheduler.nowUs();
    scheduler.stepUntil(() -> offsetOf(replicas.getFirst()) > before, TIMEOUT_MS);

    assertThat(scheduler.nowUs() - startUs).isLessThan(1_300);
  }

  private static long offsetOf(SimNode node) {
    return node.replication("shard-0").offset();
  }

  private long medianUs() {
    return latenciesUs.stream().sorted().toList().get(latenciesUs.size() / 2);
  }

  private void writeInLoop(SimRespConnection client, long thinkUs) {
    write(client, () -> host.schedule(thinkUs, () -> writeInLoop(client, thinkUs)));
  }

  private void write(SimRespConnection client, Runnable then) {
    long startUs = scheduler.nowUs();
    client.send(
        WRITE,
        replies -> {
          assertThat(replies.getFirst()).isInstanceOf(Reply.Number.class);
          latenciesUs.add(scheduler.nowUs() - startUs);
          then.run();
        });
  }

  private SimRespConnection connect() {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }
}
