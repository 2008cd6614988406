package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Takes Sentinel clients through a rolling restart and the crash of a host. It adds a second proxy
 * meanwhile, and leaves the cluster ready.
 */
record SentinelClientScenario(TestDeployment cluster) {
  private static final String DATABASE = "vedette";

  void run() throws IOException {
    int port = Servers.ports(3);
    ProcessId secondProxy = startProxy(port);
    try (SentinelClientLoad load = new SentinelClientLoad(DATABASE, cluster.sentinels())) {
      awaitSentinels(reply -> reply.items().size() == 2, "REPLICAS");
      checkReplicaPort(Address.local(port + 1));
      load.start();
      load.awaitProgress("at the start");

      // One process of each role, among them the sentinel that the clients ask first.
      cluster.restart(List.of("proxy-1", "sentinel-1", cluster.nodeOfMaster(0).member().name()));
      load.awaitProgress("after a rolling restart");

      cluster.kill(cluster.nodeOfMaster(0));
      int survivor = killAdvertisedProxy(secondProxy, port);
      awaitSentinels(
          reply -> reply.items().getLast().text().equals(Integer.toString(survivor)),
          "GET-MASTER-ADDR-BY-NAME");
      load.awaitProgress("after the crash of a master and a proxy");

      try (RespClient client = RespClient.connect(Address.local(survivor), Servers.TIMEOUT_MS)) {
        load.assertNoWriteIsLost(client);
      }
    } finally {
      secondProxy.signal("TERM");
      await().atMost(WAIT_TIMEOUT).until(() -> !secondProxy.isAlive());
      cluster.revive();
    }
  }

  /** Returns the port of the other proxy. A slow restart can have caused a switch. */
  private int killAdvertisedProxy(ProcessId secondProxy, int secondPort) throws IOException {
    Reply address =
        Servers.call(
            cluster.sentinels().getLast(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", DATABASE);
    if (address.items().getLast().is(Integer.toString(secondPort))) {
      secondProxy.signal("KILL");
      return cluster.proxy().port();
    }
    cluster.kill(firstProxy());
    return secondPort;
  }

  private Running firstProxy() {
    return cluster.state().members(ProcessRole.PROXY).getFirst();
  }

  /**
   * Its file is outside the cluster's directory, so that a restart does not take it for the first
   * proxy.
   */
  private ProcessId startProxy(int port) throws IOException {
    Path directory = TestDirectory.of("applications-second-proxy");
    List<String> lines =
        new ArrayList<>(
            Files.readAllLines(firstProxy().member().configFile(cluster.state().dir())));
    lines.addAll(
        List.of(
            "name proxy-2",
            "port " + port,
            "proxy-replica-port " + (port + 1),
            "control-port " + (port + 2),
            "http-port 0"));
    Path file = Files.write(directory.resolve("proxy.conf"), lines);
    return Launcher.ofCheckout()
        .start(directory.resolve("proxy.log"), List.of("proxy", "--config", file.toString()));
  }

  private void awaitSentinels(Predicate<Reply> condition, String subcommand) {
    for (Address sentinel : cluster.sentinels()) {
      await()
          .atMost(WAIT_TIMEOUT)
          .ignoreExceptions()
          .until(() -> Servers.call(sentinel, "SENTINEL", subcommand, DATABASE), condition);
    }
  }

  /** Only the shards see what a script does. The keys a and b are on different shards. */
  private void checkReplicaPort(Address at) throws IOException {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(() -> Servers.call(at, "EXISTS", "a", "b") instanceof Reply.Number);
    String read = "return redis.call('get', 'a') .. redis.call('get', 'b')";
    String write = "return redis.call('del', 'a', 'b')";
    try (RespClient master = cluster.connect();
        RespClient replica = RespClient.connect(at, Servers.TIMEOUT_MS)) {
      master.require("MSET", "a", "1", "b", "2");
      List<Reply> writes = new ArrayList<>();
      writes.add(replica.call("EVAL", "return redis.call('del', KEYS[1])", "1", "a"));
      writes.add(replica.call("EVAL", write, "2", "a", "b"));
      writes.add(replica.call("EVAL", read.replace("return", "local both =") + " " + write, "0"));
      replica.require("MULTI");
      replica.require("EVAL", write, "2", "a", "b");
      writes.addAll(replica.require("EXEC").items());
      assertThat(writes).hasSize(4).hasOnlyElementsOfType(Reply.Failure.class);
      assertThat(replica.require("EVAL", read, "2", "a", "b").text()).isEqualTo("12");
    }
  }
}
