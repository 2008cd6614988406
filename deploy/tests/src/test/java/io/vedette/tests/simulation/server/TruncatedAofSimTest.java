package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks whether a stopped cluster loads its AOFs or its newer snapshots. */
@ExtendWith(QuietServerLogs.class)
class TruncatedAofSimTest {
  private static final long TIMEOUT_MS = 60_000;
  private static final String KEPT = "/node/shard-0/dump.rdb.kept-1";

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final List<String> directives =
      List.of(
          "appendonly",
          "yes",
          "save",
          "3600 1",
          "confirm-writes",
          "in-sync",
          "protected-mode",
          "no");
  private final SimCluster cluster =
      new SimCluster(
          network,
          new SimClusterLayout(3, 1, 2, directives, 3_000, SimSentinelSettings.NEW_CLUSTER));
  private final SimProcess client = new SimProcess(network, "client");

  @Test
  void truncatingEveryAofAfterACleanShutdownUndoesAFlush() throws IOException {
    startAndFlush();
    shutDown();
    truncateAtFlush();

    assertThat(restartAndCount()).isOne();
    cluster.nodes().forEach(node -> assertThat(node.disk().contents()).containsKey(KEPT));
    cluster.processes().forEach(SimProcess::kill);
    assertThat(restartAndCount()).isOne();
  }

  @Test
  void truncatingUndoesAFlushOnAReplicaThatReceivedWritesWhileItStopped() throws IOException {
    startAndFlush();
    SimNode replica = cluster.nodes().getLast();
    replica.slowDownFsyncs(100);
    call("INCR later");
    replica.terminate();
    for (int i = 0; i < 10_000 && replica.isAlive(); i++) {
      call("INCR later");
    }
    shutDown();
    truncateAtFlush();

    assertThat(restartAndCount()).isOne();
    cluster.nodes().forEach(node -> assertThat(node.disk().contents()).containsKey(KEPT));
  }

  @Test
  void theSnapshotWinsAfterACrash() throws IOException {
    startAndFlush();
    cluster.processes().forEach(SimProcess::powerOff);
    truncateAtFlush();

    assertThat(restartAndCount()).isZero();
  }

  @Test
  void theSnapshotWinsOverAnAofThatWasTurnedOffAfterAnEarlierShutdown() {
    startAndFlush();
    shutDown();
    assertThat(restartAndCount()).isZero();
    cluster.nodes().forEach(node -> node.configure("appendonly", "no"));
    scheduler.runFor(1_000);
    call("SET later 1");
    shutDown();

    assertThat(restartAndCount()).isOne();
    cluster.nodes().forEach(node -> assertThat(node.disk().contents()).doesNotContainKey(KEPT));
  }

  private void startAndFlush() {
    client.start();
    assertThat(restartAndCount()).isZero();
    call("SET key 1");
    call("FLUSHALL");
    scheduler.runFor(3_000);
  }

  private void shutDown() {
    cluster.sentinels().forEach(SimProcess::kill);
    cluster.nodes().stream().filter(SimNode::isAlive).forEach(SimNode::terminate);
    assertThat(
            scheduler.runUntil(
                () -> cluster.nodes().stream().noneMatch(SimNode::isAlive), TIMEOUT_MS))
        .isTrue();
  }

  private void truncateAtFlush() throws IOException {
    for (SimNode node : cluster.nodes()) {
      for (Map.Entry<String, String> file : node.disk().contents().entrySet()) {
        int at = file.getValue().indexOf("*1\r\n$8\r\nFLUSHALL");
        if (at >= 0) {
          Files.write(
              node.disk().directory("node").resolve(file.getKey()),
              file.getValue().substring(0, at).getBytes(StandardCharsets.ISO_8859_1));
        }
      }
    }
  }

  private long restartAndCount() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    return ((Reply.Number) call("DBSIZE")).value();
  }

  private Reply call(String text) {
    return new SimRespConnection(client, cluster.proxies().getFirst().address())
        .call(List.of(command(text)), TIMEOUT_MS)
        .orElseThrow()
        .getFirst();
  }
}
