package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real cluster with the default policy accepts writes again without an operator. */
class HealingIT {
  private static final int SHARDS = 2;
  private static final Duration DRILL_TIMEOUT = Duration.ofMinutes(5);

  /** One key of each shard. */
  private static final List<String> KEYS = List.of("a", "b");

  private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    cluster =
        TestDeployment.start(
            "healing",
            SHARDS,
            "appendonly=yes",
            "confirm-writes=in-sync",
            "majority-election-after-milliseconds=3000");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @BeforeEach
  void awaitReady() {
    cluster.awaitReady();
  }

  @Test
  void aMasterCrashLosesNoWriteWhileAReplicaNodeIsDown() {
    Running master = cluster.nodeOfMaster(0);
    Running dead = nodes().stream().filter(it -> !it.equals(master)).findFirst().orElseThrow();
    cluster.kill(dead);
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() ->
            cluster.view().missing().stream().filter(it -> it.contains("confirmed without")).count()
                == SHARDS);
    write("crash");

    cluster.kill(master);
    cluster.restart(master);
    assertStored("crash");
    write("after the crash");
    assertThat(cluster.view().document().recovery().dataLosses()).isEmpty();
    cluster.restart(dead);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "KILL"})
  void twoOfThreeNodesRecoverWithoutLossAfterAShutdownOrCrash(String signal) {
    write(signal);
    List<Running> nodes = nodes();
    List<Running> sentinels = cluster.state().members(ProcessRole.SENTINEL);
    // Without sentinels, no node is excluded while the others are still stopping.
    sentinels.forEach(cluster::kill);
    nodes.forEach(node -> node.id().signal(signal));
    await().atMost(WAIT_TIMEOUT).until(() -> nodes.stream().noneMatch(it -> it.id().isAlive()));

    sentinels.forEach(cluster::restart);
    nodes.subList(1, 3).forEach(cluster::restart);
    assertStored(signal);
    write("after the shutdown");
    assertThat(cluster.view().document().recovery().dataLosses()).isEmpty();
    cluster.restart(nodes.getFirst());
  }

  @Test
  void twoOfThreeNodesRecoverAfterARebootAndReportAPossibleLoss() throws IOException {
    try (RespClient client = cluster.connect()) {
      KEYS.forEach(key -> awaitFsyncs(client, key));
    }
    List<Running> nodes = nodes();
    List<Running> sentinels = cluster.state().members(ProcessRole.SENTINEL);
    List<Path> records = new ArrayList<>();
    for (Running node : nodes) {
      records.addAll(crashRecords(node));
    }
    sentinels.forEach(cluster::kill);
    nodes.forEach(cluster::kill);
    for (Path record : records) {
      Files.delete(record);
    }

    sentinels.forEach(cluster::restart);
    nodes.subList(1, 3).forEach(cluster::restart);
    assertStored("synced");
    write("after the crash");
    assertThat(cluster.view().document().recovery().dataLosses())
        .hasSize(SHARDS)
        .allMatch(loss -> loss.contains(nodes.getFirst().member().name()));
    cluster.restart(nodes.getFirst());
    assertThat(run(WAIT_TIMEOUT, "recover", "--acknowledge").status()).isZero();
  }

  @Test
  void transactionsAndAReshardSurviveFaults() {
    ExternalProgram.Output drill =
        run(
            DRILL_TIMEOUT,
            "drill",
            "chaos",
            "--seed=7",
            "--seconds=20",
            "--confirm=in-sync",
            "--faults=pause-node,reshard,kill-node");
    assertThat(drill.status()).as(drill.text()).isZero();
    assertThat(drill.text()).contains("verdict: green").doesNotContain("not checked");
  }

  /** Returns the files in shared memory that a reboot would delete. */
  private static List<Path> crashRecords(Running node) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + node.id().pid() + "/maps")).stream()
        .filter(line -> line.contains("/dev/shm/vedette-"))
        .map(line -> Path.of(line.substring(line.indexOf("/dev/shm"))))
        .distinct()
        .toList();
  }

  private static List<Running> nodes() {
    return cluster.state().members(ProcessRole.NODE);
  }

  private static void awaitFsyncs(RespClient client, String key) {
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> {
          client.require("SET", key, "synced");
          return client
              .call("WAITAOF", "1", "2", "1000")
              .items()
              .equals(List.of(new Reply.Number(1), new Reply.Number(2)));
        });
  }

  private static void write(String value) {
    for (String key : KEYS) {
      await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(() -> call("SET", key, value).is("OK"));
    }
  }

  private static void assertStored(String value) {
    for (String key : KEYS) {
      Reply stored =
          await()
              .atMost(WAIT_TIMEOUT)
              .ignoreExceptions()
              .until(() -> call("GET", key), reply -> !(reply instanceof Reply.Failure));
      assertThat(stored).isEqualTo(new Reply.Text(value));
    }
  }

  private static Reply call(String... command) throws IOException {
    try (RespClient client = cluster.connect()) {
      return client.call(command);
    }
  }

  private static ExternalProgram.Output run(Duration timeout, String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addAll(List.of("--dir", cluster.cluster().dir().toString()));
    return Launcher.ofCheckout().run(timeout, command);
  }
}
