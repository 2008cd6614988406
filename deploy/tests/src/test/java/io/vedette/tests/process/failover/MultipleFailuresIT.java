package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.RecoveryClient;
import io.vedette.drill.Drill;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.report.DrillOptions;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real cluster keeps its data through lost disks, lost nodes and lost sentinel directories. */
class MultipleFailuresIT {
  private static final String PASSWORD = "test-password";
  private static final int KEYS = 200;

  private static TestDeployment cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster =
        TestDeployment.start(
            "multiple-failures",
            1,
            "appendonly=yes",
            "enable-drills=yes",
            "confirm-writes=majority-disk",
            "requirepass=" + PASSWORD);
    try (RespClient client = cluster.connect()) {
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.call("SET", "key:" + i, "value").is("OK")).isTrue();
      }
    }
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
  void theLoseDiskDrillIsGreen() {
    DrillOptions options = new DrillOptions(MasterFault.LOSE_DISK, 0, 300, 6, "majority-disk");
    assertThat(new Drill(cluster.cluster(), options, System.out::println).run().failures())
        .isEmpty();
    assertKeysExist();
  }

  @Test
  void aMasterWhoseDiskHangsHandsOver() throws IOException {
    Running node = cluster.nodeOfMaster(0);
    Address master = cluster.masterOf(0);
    try (RespClient direct = RespClient.connect(master, TIMEOUT_MS, PASSWORD)) {
      assertThat(direct.call("VEDETTE", "DRILL", "SLOW-DISK", "600000", "600000").is("OK"))
          .isTrue();
    }
    awaitWrite();
    assertThat(cluster.masterOf(0)).isNotEqualTo(master);
    awaitProblem("the disk of " + node.member().name() + " hangs");
    assertKeysExist();
    cluster.kill(node);
    cluster.restart(node);
  }

  @Test
  void theClusterRecoversFromASingleSurvivingDataDirectory() throws IOException {
    Running survivor = cluster.nodeOfMaster(0);
    List<Running> emptied = new ArrayList<>(cluster.state().members(ProcessRole.SENTINEL));
    emptied.addAll(nodesOtherThan(survivor));
    // The sentinels go first, so that they elect no other master.
    emptied.forEach(cluster::kill);
    cluster.kill(survivor);
    cluster.restart(survivor);
    for (Running process : emptied) {
      Directories.delete(process.member().dataDir(cluster.cluster().dir()));
      cluster.restart(process);
    }
    cluster.awaitReady();
    assertKeysExist();
  }

  @Test
  void anOperatorCanPromoteTheOnlySurvivingCopy() throws IOException {
    Running master = cluster.nodeOfMaster(0);
    Running survivor = nodesOtherThan(master).getFirst();
    List<Running> lost = List.of(nodesOtherThan(master).getLast(), master);
    cluster.kill(survivor);
    awaitWrite();
    rewriteAof(cluster.masterOf(0));
    lost.forEach(cluster::kill);
    cluster.restart(survivor);
    awaitOnlyRunningCopy(survivor);
    awaitProblem("may hold newer data; if that data is lost for good, run 'vedette recover'");

    ExternalProgram.Output refused =
        run("recover", "--yes", "--promote", "shard-0=" + master.member().name());
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.text()).contains("has no running copy of shard-0");
    ExternalProgram.Output done = run("recover", "--yes");
    assertThat(done.status()).as(done.text()).isZero();
    assertThat(done.text()).contains("Promoting " + survivor.member().name() + " loses");
    awaitWrite();
    assertKeysExist();

    lost.forEach(cluster::restart);
    cluster.awaitReady();
    Path replaced = master.member().dataDir(cluster.cluster().dir()).resolve("shard-0/replaced");
    await().atMost(WAIT_TIMEOUT).untilAsserted(() -> assertThat(replaced).isNotEmptyDirectory());
    assertThat(run("status").text()).contains("data loss: shard-0: " + survivor.member().name());
    assertThat(run("recover", "--acknowledge").status()).isZero();
    assertThat(cluster.view().document().recovery().dataLosses()).isEmpty();
  }

  private static void rewriteAof(Address copy) throws IOException {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, PASSWORD)) {
      client.require("BGREWRITEAOF");
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(client.call("INFO", "persistence").text())
                  .contains("aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
    }
  }

  private static List<Running> nodesOtherThan(Running node) {
    return cluster.state().members(ProcessRole.NODE).stream()
        .filter(other -> !other.member().equals(node.member()))
        .toList();
  }

  private static ExternalProgram.Output run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addAll(List.of("--dir", cluster.cluster().dir().toString()));
    return Launcher.ofCheckout().run(WAIT_TIMEOUT, command);
  }

  /** Waits until every sentinel has noticed both the stopped nodes and the restarted one. */
  private static void awaitOnlyRunningCopy(Running node) {
    ClusterInventory all = cluster.state().inventory();
    for (ClusterInventory.Entry sentinel : all.members(ProcessRole.SENTINEL)) {
      RecoveryClient client =
          new RecoveryClient(
              new ClusterInventory(all.shards(), all.replicas(), List.of(sentinel), all.access()),
              WAIT_TIMEOUT,
              System.out::println);
      await()
          .atMost(WAIT_TIMEOUT)
          .ignoreException(ClusterException.class)
          .untilAsserted(() ->
              assertThat(client.survey().recovery().blocked())
                  .filteredOn(RecoveryView.BlockedShard::needsMaster)
                  .flatMap(RecoveryView.BlockedShard::copies)
                  .filteredOn(RecoveryView.Holding::isRunning)
                  .map(RecoveryView.Holding::node)
                  .containsExactly(node.member().name()));
    }
  }

  private static void awaitProblem(String text) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(
            () -> assertThat(cluster.view().missing()).anyMatch(problem -> problem.contains(text)));
  }

  private static void awaitWrite() {
    await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(() -> call("SET", "probe", "1").is("OK"));
  }

  private static void assertKeysExist() {
    String[] exists =
        Stream.concat(Stream.of("EXISTS"), IntStream.range(0, KEYS).mapToObj(i -> "key:" + i))
            .toArray(String[]::new);
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(call(exists)).isEqualTo(new Reply.Number(KEYS)));
  }

  private static Reply call(String... command) throws IOException {
    try (RespClient client = cluster.connect()) {
      return client.call(command);
    }
  }
}
