package io.vedette.tests.process.security;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that a sentinel without {@code requirepass} enforces the database's password, wherever
 * that password is set.
 */
class SentinelAccessIT {
  private static final List<String> PROTECTED_COMMANDS =
      List.of(
          "ACL SETUSER extra on >x ~* &* +@all",
          "ACL LIST",
          "CONFIG GET requirepass",
          "CONFIG SET maxmemory 1",
          "SENTINEL FAILOVER shard-0",
          "SENTINEL LEAVE node-1",
          "SHUTDOWN");

  @Test
  void aSentinelFollowsTheDatabasePassword() throws Exception {
    try (TestDeployment cluster =
        TestDeployment.embedSmall("sentinel-access", 1, "requirepass=first")) {
      assertThat(Servers.call(address(cluster), "ACL", "USERS").text()).startsWith("NOAUTH");
      assertRequires(cluster, "first");
      runTool(cluster, "first", "status", "--wait=100");
      runTool(cluster, "first", "reshard", "--shards", "2");

      // Processes that share a secret do not need auth-pass, so only the others have the password.
      Path file = sentinel(cluster).member().configFile(cluster.cluster().dir());
      Files.writeString(file, Files.readString(file).replaceAll("(?m)^auth-pass .*$", ""));
      cluster.kill(sentinel(cluster));
      cluster.restart(sentinel(cluster));
      assertRequires(cluster, "first");

      try (RespClient proxy = cluster.connect()) {
        proxy.require("CONFIG", "SET", "requirepass", "second");
        assertRequires(cluster, "second");
        assertThat(Servers.call(address(cluster), "AUTH", "first").text()).startsWith("WRONGPASS");
        proxy.require("CONFIG", "SET", "requirepass", "");
      }
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> Servers.call(address(cluster), "ACL", "SETUSER", "extra").is("OK"));
    }
  }

  private static void assertRequires(TestDeployment cluster, String password) throws Exception {
    Address sentinel = address(cluster);
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(() -> Servers.call(sentinel, "AUTH", password).is("OK"));
    try (RespClient anonymous = Servers.connect(sentinel);
        RespClient admin = RespClient.connect(sentinel, TIMEOUT_MS, password)) {
      for (String command : PROTECTED_COMMANDS) {
        assertThat(anonymous.call(command.split(" ")).text()).as(command).startsWith("NOAUTH");
      }
      assertThat(anonymous.require("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "shard-0").items())
          .hasSize(2);
      admin.require("ACL", "SETUSER", "app", "on", ">pw");
    }
    int httpPort = sentinel(cluster).member().httpPort();
    assertThat(handOverUnknownShard(httpPort, "")).isIn(401, 403);
    assertThat(handOverUnknownShard(httpPort, password)).isEqualTo(404);
  }

  /** Returns the HTTP status of a dashboard action, which is 404 if the action is permitted. */
  static int handOverUnknownShard(int port, String password)
      throws IOException, InterruptedException {

    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/handover?shard=none"))
            .timeout(WAIT_TIMEOUT)
            .POST(HttpRequest.BodyPublishers.noBody());
    if (!password.isEmpty()) {
      byte[] login = ("default:" + password).getBytes(StandardCharsets.UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }

  /** Runs a command that has only the password, not the cluster's secret. */
  private static void runTool(TestDeployment cluster, String password, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--sentinel", address(cluster).toString(), "--pass", password));
    var output = Launcher.ofCheckout().run(WAIT_TIMEOUT, arguments);
    assertThat(output.status()).as(output.text()).isZero();
  }

  private static Running sentinel(TestDeployment cluster) {
    return cluster.state().members(ProcessRole.SENTINEL).getFirst();
  }

  private static Address address(TestDeployment cluster) {
    return cluster.sentinels().getFirst();
  }
}
