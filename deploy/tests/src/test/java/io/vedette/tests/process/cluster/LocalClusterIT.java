package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ClusterProcesses;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.Drill;
import io.vedette.drill.fault.FaultInjector;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.report.DrillOptions;
import io.vedette.testkit.FileSlip;
import io.vedette.tests.process.LongPipeline;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a new user's first steps: up, a client through the proxy, status, down. */
class LocalClusterIT {
  /** Directives that say which cluster a node belongs to. */
  private static final Set<String> SHARED =
      Set.of("sentinels", "database", "control-secret-file", "appendonly", "confirm-writes");

  /** Without this option, status fails if any process is late with a heartbeat. */
  private static final String WAIT = "--wait=100";

  private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    cluster = TestDeployment.start("local-cluster", 3);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** The cluster may not have noticed the previous test's starts and stops yet. */
  @BeforeEach
  void awaitReady() {
    cluster.awaitReady();
  }

  /** If the machine stalled during startup, masters are rebalanced after a minute. */
  @Test
  void everyShardHasAMasterAndItsReplicasInSync() {
    await().atMost(WAIT_TIMEOUT).untilAsserted(() -> assertWhole(cluster.view()));
  }

  private static void assertWhole(ClusterView view) {
    assertThat(view.missing()).isEmpty();
    assertThat(view.shards()).hasSize(3);
    for (ShardView shard : view.shards()) {
      assertThat(shard.replicas()).hasSize(2).allMatch(CopyInfo::follows);
      assertThat(shard.slots()).isNotEmpty();
    }
    assertThat(
            view.shards().stream()
                .map(shard -> cluster.state().nodeAt(shard.master().address()).orElseThrow()))
        .as("masters are spread over the nodes")
        .doesNotHaveDuplicates();
  }

  @Test
  void writesThroughTheProxyReachEveryReplica() throws IOException {
    try (RespClient client = cluster.connect()) {
      for (int i = 0; i < 30; i++) {
        assertThat(client.call("SET", "key:" + i, "v" + i)).isEqualTo(new Reply.Text("OK"));
      }
      assertThat(client.call("WAIT", "2", "60000")).isEqualTo(new Reply.Number(2));
      assertThat(client.call("MGET", "key:0", "key:29").items())
          .containsExactly(new Reply.Text("v0"), new Reply.Text("v29"));
      assertThat(client.call("DBSIZE")).isInstanceOf(Reply.Number.class);
    }
  }

  /** Without an append-only file, a client that requests disk confirmation gets an error. */
  @Test
  void theProxyAppliesPerClientAndPerUserConfirmPolicies() throws IOException {
    try (RespClient client = cluster.connect();
        RespClient user = cluster.connect()) {
      assertThat(client.call("CLIENT", "CONFIRM", "majority").is("OK")).isTrue();
      assertThat(client.call("SET", "policy", "majority").is("OK")).isTrue();
      assertThat(client.call("CLIENT", "CONFIRM", "disk").is("OK")).isTrue();
      assertThat(client.call("SET", "policy", "disk").toString()).contains("MISCONF");
      client.require("ACL", "SETUSER", "ledger", "on", "nopass", "~*", "+@all");
      await().atMost(WAIT_TIMEOUT).until(() -> user.call("AUTH", "ledger", "any").is("OK"));
      assertThat(user.call("SET", "policy", "none").is("OK")).isTrue();
      client.require("CONFIG", "SET", "confirm-writes-users", "ledger=disk");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> user.call("SET", "policy", "disk").toString().contains("MISCONF"));
      client.require("CONFIG", "SET", "confirm-writes-users", "");
      await().atMost(WAIT_TIMEOUT).until(() -> user.call("SET", "policy", "none").is("OK"));
    }
  }

  @Test
  void aVeryLargeValuePassesWithoutAFailover() throws IOException {
    List<Long> epochs = epochs();
    String value = "v".repeat(100_000_000);
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("SET", "large", value).is("OK")).isTrue();
      assertThat(client.call("WAIT", "2", "60000")).isEqualTo(new Reply.Number(2));
      assertThat(client.call("GET", "large").text().equals(value)).isTrue();
      client.require("UNLINK", "large");
    }
    assertThat(epochs()).isEqualTo(epochs);
  }

  private static List<Long> epochs() {
    return cluster.view().shards().stream().map(ShardView::epoch).toList();
  }

  @Test
  void aClientCanSendALongPipelineBeforeReadingAnyReply() throws IOException {
    try (RespClient client = cluster.connect()) {
      LongPipeline.run(client);
    }
  }

  @Test
  void statusPrintsJsonAndText() {
    String json = vedette("status", "--json", WAIT).ofSuccess();
    assertThat(json)
        .startsWith("{\"proxy\":\"" + cluster.proxy() + "\",\"sentinels\":[\"127.0.0.1:")
        .contains("\"name\":\"shard-2\"", "\"role\":\"node\",\"name\":\"node-1\",\"pid\":")
        .contains("\"ready\":true");
    assertThat(vedette("status", WAIT).ofSuccess())
        .contains("shard-0", "master", "replica", "ready");
  }

  @Test
  void theLogAndStatusWarnOfAShortRetentionWithoutAUnit() throws IOException {
    String warning = "sentinel-1 keeps backups for only 7 SECONDS";
    try (RespClient client = cluster.connect()) {
      client.require("CONFIG", "SET", "backup-retention", "7");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> Files.readString(logOf("sentinel-1")).contains(warning));
      assertThat(vedette("status", WAIT).text()).contains("warning: " + warning);
      client.require("CONFIG", "SET", "backup-retention", "7d");
    }
  }

  @Test
  void cliCommandsNeedOnlyASentinelAddress() {
    String sentinel = cluster.sentinels().getLast().toString();
    Path elsewhere = TestDirectory.of("local-cluster-elsewhere");
    // Another test's process may just have left, and sentinels take three seconds to notice.
    assertThat(
            Await.until(
                WAIT_TIMEOUT,
                () ->
                    ClusterView.look(ClusterInventory.of(cluster.sentinels(), ClientAccess.OPEN))
                        .missing()
                        .isEmpty()))
        .isTrue();
    assertThat(vedetteIn(elsewhere, "status", "--json", WAIT, "--sentinel", sentinel).ofSuccess())
        .contains("\"proxy\":\"" + cluster.proxy(), "\"name\":\"shard-2\"", "\"ready\":true")
        .contains(httpPorts());
    Path backup = elsewhere.resolve("backup");
    assertThat(vedetteIn(elsewhere, "backup", backup.toString(), "--sentinel", sentinel))
        .matches(output -> output.status() == 0);
    assertThat(backup.resolve("shard-2.rdb")).exists();
  }

  /** Returns the expected JSON field for each process's HTTP address. */
  private static List<String> httpPorts() {
    return cluster.state().processes().stream()
        .map(one -> "\"http\":\"" + Address.local(one.member().httpPort()) + "\"")
        .toList();
  }

  @Test
  void aNodeCanRunAnEmbeddedProxy() throws IOException {
    Address proxy = Address.local(Servers.ports(1));
    ProcessId node = startNodeWithProxy("node-4", proxy);
    try {
      assertThat(Await.until(WAIT_TIMEOUT, () -> Await.answersPing(proxy))).isTrue();
      assertThat(Await.until(WAIT_TIMEOUT, () -> answers(proxy, "SET", "through-node-4", "1")))
          .isTrue();
      try (RespClient client = cluster.connect()) {
        assertThat(client.call("GET", "through-node-4")).isEqualTo(new Reply.Text("1"));
      }
      ProcessId rival = startNodeWithProxy("node-5", proxy);
      assertThat(Await.until(WAIT_TIMEOUT, () -> !rival.isAlive())).isTrue();
      assertThat(Launcher.tailOf(logOf("node-5"))).contains("cannot listen", "in use");
    } finally {
      node.signal("TERM");
    }
    assertThat(Await.until(WAIT_TIMEOUT, () -> !node.isAlive())).isTrue();
  }

  private static boolean answers(Address at, String... command) {
    try (RespClient client = RespClient.connect(at, 1000)) {
      return client.call(command).equals(new Reply.Text("OK"));
    } catch (IOException e) {
      return false;
    }
  }

  /** Starts an additional node with an embedded proxy and no shard copy. */
  private static ProcessId startNodeWithProxy(String name, Address proxy) throws IOException {
    Path dir = cluster.cluster().dir();
    int ports = Servers.ports(2);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(dir.resolve("config/node-1.conf"))) {
      if (SHARED.contains(line.split(" ", 2)[0])) {
        lines.add(line);
      }
    }
    lines.add("name " + name);
    lines.add("port-base " + ports);
    lines.add("control-port " + (ports + 1));
    lines.add("dir " + Files.createDirectories(dir.resolve("data").resolve(name)));
    lines.add("proxy-port " + proxy.port());
    Path config = Files.write(dir.resolve("config").resolve(name + ".conf"), lines);
    return Launcher.ofCheckout().start(logOf(name), List.of("node", "--config", config.toString()));
  }

  private static Path logOf(String name) {
    return cluster.cluster().dir().resolve("log").resolve(name + ".log");
  }

  @Test
  void commandsForACopiedDirectoryLeaveTheOriginalAlone() throws IOException {
    Path copy = FileSlip.copy(cluster.cluster().dir(), TestDirectory.of("local-cluster-copy"));
    Servers.call(cluster.proxy(), "SET", "original", "kept");
    assertThat(vedetteIn(copy, "cli", "flushall").text()).contains("no cluster is running");
    assertThat(vedetteIn(copy, "down").ofSuccess()).doesNotContain("stopped");
    assertThat(vedetteIn(copy, "up").text())
        .contains("is a copy of the cluster that is running in " + cluster.cluster().dir());
    assertThat(Servers.call(cluster.proxy(), "GET", "original").text()).isEqualTo("kept");
  }

  @Test
  void aSecondUpReportsTheRunningCluster() {
    assertThat(vedette("up").ofSuccess())
        .contains("running in", "already", "shard-0", "dashboard: http://127.0.0.1:");
    assertThat(cluster.cluster().running().map(ClusterStateFile::processes))
        .contains(cluster.state().processes());
  }

  @Test
  void cliFindsTheClusterAndKeepsBinaryArguments() {
    String script =
        """
        export VEDETTE_BUILD=never
        "$0" cli --dir "$1" set 'cli key' $'-\\xff'
        echo 'getdel "cli key"' | "$0" cli --dir "$1" --no-raw
        """;
    List<String> command =
        List.of(
            "bash",
            "-c",
            script,
            Launcher.ofCheckout().script(),
            cluster.cluster().dir().toString());
    assertThat(RealTools.run(command).ofSuccess()).isEqualTo("OK\n\"-\\xff\"");
  }

  /**
   * The fault is only recorded, because the other tests need the masters to stay where they are.
   */
  @Test
  void aStoppedDrillUndoesItsFaultAndDeletesOnlyItsOwnKeys() throws IOException {
    CompletableFuture<Void> injected = new CompletableFuture<>();
    CompletableFuture<Void> healed = new CompletableFuture<>();
    FaultInjector fault =
        new FaultInjector() {
          @Override
          public String victim() {
            return "none";
          }

          @Override
          public void injectFault() {
            await().atMost(WAIT_TIMEOUT).until(() -> drillKeys().size() > 20);
            injected.complete(null);
          }

          @Override
          public void heal() {
            healed.complete(null);
          }
        };
    Drill drill =
        new Drill(
            cluster.cluster(),
            (_, _, _, _) -> fault,
            new DrillOptions(MasterFault.KILL_MASTER, 0, 100, 6),
            System.out::println);
    injected.thenRun(drill::stop);
    try (RespClient client = cluster.connect()) {
      client.require("SET", "drill:{0}:other", "1");
    }

    assertThatThrownBy(drill::run).hasMessage("the drill was interrupted");

    assertThat(healed).isDone();
    assertThat(drillKeys()).containsExactly("drill:{0}:other");
  }

  private static List<String> drillKeys() throws IOException {
    try (RespClient client = cluster.connect()) {
      return client.require("KEYS", "drill:*").items().stream().map(Reply::text).toList();
    }
  }

  /** SIGTERM takes the path of Ctrl-C, and is not ignored if the tests run in the background. */
  @Test
  void anInterruptedUpStopsWhatItStarted() throws IOException {
    Path parent = Files.createDirectories(TestDirectory.of("local-cluster-interrupted"));
    Path dir = parent.resolve("cluster");
    Path output = parent.resolve("up.log");
    ProcessId up =
        Launcher.ofCheckout()
            .start(
                output,
                List.of(
                    "up",
                    "--nodes=1",
                    "--sentinels=1",
                    "--port=" + Servers.ports(1),
                    "--dir=" + dir));
    try {
      await().atMost(WAIT_TIMEOUT).until(() -> !ClusterProcesses.of(dir).isEmpty());
      up.signal("TERM");
      await().atMost(WAIT_TIMEOUT).until(() -> !up.isAlive());
      assertThat(ClusterProcesses.of(dir)).isEmpty();
      assertThat(output).content().contains("interrupted; no process of the cluster is running");
    } finally {
      up.signal("KILL");
      new LocalCluster(dir, Launcher.ofCheckout()).destroy();
    }
  }

  @Test
  void upRefusesATakenPortAndBadNumbers() throws IOException {
    Path other = TestDirectory.of("local-cluster-refused");
    try (ServerSocket taken = new ServerSocket(0)) {
      assertThat(vedetteIn(other, "up", "--port", Integer.toString(taken.getLocalPort())).text())
          .contains("in use");
    }
    assertThat(vedetteIn(other, "up", "--replicas", "3").text()).contains("needs 4 nodes");
    assertThat(vedetteIn(other, "status").text()).contains("no cluster is running");
    assertThat(vedetteIn(other.getParent(), "up").text()).contains("contains unrelated files");
  }

  @Test
  void upNamesTheProcessThatCannotStart() {
    Path other = TestDirectory.of("local-cluster-bad-directive");
    RealTools.Output output =
        vedetteIn(
            other,
            "up",
            "--port",
            Integer.toString(Servers.ports(1)),
            "--set",
            "no-such-directive=1");
    assertThat(output.status()).isEqualTo(1);
    assertThat(output.text()).contains("node-").contains("no-such-directive");
    assertThat(ClusterStateFile.load(other)).isEmpty();
  }

  @Test
  void downStopsEveryProcessOfItsOwnClusterOnly() throws IOException {
    try (TestDeployment other = TestDeployment.startSmall("local-cluster-down", 1)) {
      ClusterStateFile state = other.state();
      assertThat(vedetteIn(other.cluster().dir(), "down").ofSuccess()).contains("stopped 4");
      assertThat(state.processes()).noneMatch(one -> one.id().isAlive());
      assertThat(vedetteIn(other.cluster().dir(), "down").ofSuccess())
          .contains("no cluster is running");
    }
    assertThat(Servers.call(cluster.proxy(), "PING").text())
        .as("the other cluster stays")
        .isEqualTo("PONG");
  }

  private static RealTools.Output vedette(String... arguments) {
    return vedetteIn(cluster.cluster().dir(), arguments);
  }

  /** Runs the launcher as a user does, on the jars of this build. */
  private static RealTools.Output vedetteIn(Path dir, String... arguments) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("env", "VEDETTE_BUILD=never"));
    command.add(Launcher.ofCheckout().script());
    command.addAll(List.of(arguments));
    command.addAll(List.of("--dir", dir.toString()));
    return RealTools.run(command);
  }
}
