package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs a cluster with the users' persistence and with the warm-up, which other clusters turn off.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DefaultClusterIT {
  private static final String PASSWORD = "test-password";

  private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    cluster =
        TestDeployment.startSmall(
            Launcher.ofCheckout().behind("env", "-u", "VEDETTE_WARM_UP"),
            "default-cluster",
            1,
            "appendonly=yes",
            "confirm-writes=in-sync",
            "enable-drills=yes",
            "requirepass=" + PASSWORD,
            "down-after-milliseconds=5000");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void theNodesAndTheProxyWarmUpUntilClientsArrive() throws IOException {
    List<Running> warming =
        cluster.state().processes().stream()
            .filter(it -> it.member().role() != ProcessRole.SENTINEL)
            .toList();
    warming.forEach(process -> awaitLog(process, "Warming up"));
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(0));
      client.callAll(Collections.nCopies(1_000, List.of("INCR", "counter")));
      warming.forEach(process -> awaitLog(process, "Warm-up (stopped|complete)"));
      assertThat(client.call("DBSIZE")).isEqualTo(new Reply.Number(1));
    }
  }

  @Test
  @Order(2)
  void aMasterThatBlocksInAWriteIsReplacedAndItsDiskIsReported() throws IOException {
    cluster.awaitReady();
    Running node = cluster.nodeOfMaster(0);
    Address master = cluster.masterOf(0);
    try (RespClient client = cluster.connect();
        RespClient direct = RespClient.connect(master, TIMEOUT_MS, PASSWORD)) {
      client.require("SET", "key", "confirmed");
      // No fsync is due after this, so the event loop performs the next write unless the disk was
      // just slow.
      client.require("WAITAOF", "1", "0", "0");
      direct.require("VEDETTE", "DRILL", "SLOW-DISK", "600000", "600000");
    }
    await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(() -> call("SET", "probe", "1").is("OK"));

    assertThat(cluster.masterOf(0)).isNotEqualTo(master);
    assertThat(call("GET", "key").text()).isEqualTo("confirmed");
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(cluster.view().missing())
                .anyMatch(it -> it.contains("the disk of " + node.member().name() + " hangs")));
  }

  private static void awaitLog(Running process, String pattern) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(Files.readString(process.member().logFile(cluster.cluster().dir())))
                .containsPattern(pattern));
  }

  private static Reply call(String... command) throws IOException {
    try (RespClient client = cluster.connect()) {
      return client.call(command);
    }
  }
}
