package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.SteadyWriter;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Tests node failures and restarts in a single-shard cluster, the most severe last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@BorrowsCluster(ClusterKind.ONE_SHARD)
class ClusterFaultIT {
  private static final int PLANNED = Integer.getInteger("vedette.handovers", 3);

  /** The number of full rolling restarts; 0 restarts one process of each role. */
  private static final int RESTARTS = Integer.getInteger("vedette.restarts", 0);

  private static final int WRITERS = 4;
  private static final long WRITE_EVERY_NS = 500_000;
  private static final String SHARD = "shard-0";

  private static TestDeployment cluster;

  @BeforeAll
  static void start(TestDeployment borrowed) {
    cluster = borrowed;
  }

  @Test
  @Order(1)
  void aPlannedFailoverLosesNoWritesAndCausesNoErrors() throws Exception {
    SteadyWriter writer = SteadyWriter.start(cluster.proxy());
    try {
      for (int round = 0; round < PLANNED; round++) {
        writer.awaitMore(200);
        Address master = cluster.masterOf(0);
        cluster.handOver(0);
        cluster.awaitReady();
        assertThat(Servers.call(master, "ROLE").items().getFirst().text()).isEqualTo("slave");
      }
      writer.awaitMore(200);
    } finally {
      writer.stop();
    }
    System.out.printf(
        Locale.ROOT,
        "planned failovers: %d writes, longest write %d ms%n",
        writer.acknowledged().size(),
        writer.longestMs());
    assertThat(writer.errors()).isEmpty();
    assertThatAllIsThere(writer);
  }

  @Test
  @Order(1)
  void aNodeHandsItsMastersOverWhenAsked() {
    Running node = cluster.nodeOfMaster(0);
    String sentinel = cluster.sentinels().getFirst().toString();
    ExternalProgram.Output output =
        Launcher.ofCheckout()
            .run(WAIT_TIMEOUT, List.of("handover", node.member().name(), "--sentinel", sentinel));
    assertThat(output.text()).contains("handed over " + SHARD);
    assertThat(cluster.nodeOfMaster(0)).isNotEqualTo(node);
    ExternalProgram.Output typo =
        Launcher.ofCheckout()
            .run(WAIT_TIMEOUT, List.of("handover", "node-99", "--sentinel", sentinel));
    assertThat(typo.text()).contains("no node is named node-99");
    assertThat(typo.status()).isEqualTo(1);
    cluster.awaitReady();
  }

  private static void assertThatAllIsThere(SteadyWriter writer) throws IOException {
    try (RespClient client = cluster.connect()) {
      for (String key : writer.acknowledged()) {
        client.send("GET", key);
      }
      client.flush();
      for (String key : writer.acknowledged()) {
        assertThat(client.read()).isEqualTo(new Reply.Text(key));
      }
    }
  }

  @Test
  @Order(2)
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void aRollingRestartCausesNoErrorsForProxyClients() throws Exception {
    List<SteadyWriter> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(SteadyWriter.start(cluster.proxy(), "restart-" + i, WRITERS * WRITE_EVERY_NS));
    }
    List<Running> some =
        List.of(
            cluster.state().members(ProcessRole.PROXY).getFirst(),
            cluster.state().members(ProcessRole.SENTINEL).getFirst(),
            cluster.nodeOfMaster(0));
    List<Running> chosen = RESTARTS == 0 ? some : cluster.state().processes();
    try {
      for (int round = 0; round < Math.max(1, RESTARTS); round++) {
        cluster.restart(chosen.stream().map(one -> one.member().name()).toList());
      }
    } finally {
      for (SteadyWriter writer : writers) {
        writer.stop();
      }
    }
    System.out.printf(
        Locale.ROOT,
        "restarts: %d writes, longest writes %s ms%n",
        writers.stream().mapToInt(writer -> writer.acknowledged().size()).sum(),
        writers.stream().map(SteadyWriter::longestMs).toList());
    assertThat(chosen).noneMatch(one -> one.id().isAlive());
    for (SteadyWriter writer : writers) {
      assertThat(writer.errors()).isEmpty();
      assertThatAllIsThere(writer);
    }
  }

  @Test
  @Order(2)
  void aNodeHandsOverItsMastersOnShutdown() throws Exception {
    Running node = cluster.nodeOfMaster(0);
    SteadyWriter writer = SteadyWriter.start(cluster.proxy(), "farewell", WRITE_EVERY_NS);
    try {
      writer.awaitMore(200);
      node.id().signal("TERM");
      await().atMost(WAIT_TIMEOUT).until(() -> !node.id().isAlive());
      writer.awaitMore(200);
    } finally {
      writer.stop();
    }
    System.out.printf(
        Locale.ROOT, "a master's node ended: longest write %d ms%n", writer.longestMs());
    assertThat(writer.errors()).isEmpty();
    assertThatAllIsThere(writer);
    cluster.restart(node);
    cluster.awaitReady();
  }

  /** Without sentinels and a replica, the master rejects writes but keeps its role and data. */
  @Test
  @Order(2)
  void aMasterConfirmsItsWritesAfterBrieflyLosingItsLease() throws Exception {
    // A restarted replica grants leases only once a topology records it, which this one does.
    cluster.handOver(0);
    cluster.awaitReady();
    Address master = cluster.masterOf(0);
    List<Running> sentinels = cluster.state().members(ProcessRole.SENTINEL);
    List<Running> replicas = new ArrayList<>(cluster.state().members(ProcessRole.NODE));
    replicas.remove(cluster.nodeOfMaster(0));
    try (RespClient client = cluster.connect();
        RespClient other = cluster.connect();
        RespClient direct = RespClient.connect(master, TIMEOUT_MS)) {
      assertThat(client.call("SET", "before", "1")).isEqualTo(new Reply.Text("OK"));
      assertThat(other.call("SELECT", "3")).isEqualTo(new Reply.Text("OK"));
      sentinels.forEach(cluster::pause);
      try {
        await()
            .atMost(WAIT_TIMEOUT)
            .until(() -> direct.call("INFO", "replication").text().contains("replica_lease:1"));
        assertThat(client.call("SET", "before", "2")).isEqualTo(new Reply.Text("OK"));
        cluster.pause(replicas.getFirst());
        await().atMost(WAIT_TIMEOUT).until(() -> isReadOnly(direct));
        String refusedSoFar = refusals(direct);
        client.send("SET", "meanwhile", "2");
        client.send("WAIT", "2", "60000");
        client.flush();
        await().atMost(WAIT_TIMEOUT).until(() -> !refusals(direct).equals(refusedSoFar));
        other.send("SET", "elsewhere", "3");
        other.flush();
      } finally {
        cluster.resume(replicas.getFirst());
        sentinels.forEach(cluster::resume);
      }
      assertThat(client.read()).isEqualTo(new Reply.Text("OK"));
      assertThat(client.read()).isEqualTo(new Reply.Number(2));
      assertThat(other.read()).isEqualTo(new Reply.Text("OK"));
      assertThat(other.call("GET", "elsewhere")).isEqualTo(new Reply.Text("3"));
      assertThat(client.call("EXISTS", "elsewhere")).isEqualTo(new Reply.Number(0));
    }
    assertThat(cluster.masterOf(0)).isEqualTo(master);
  }

  private static boolean isReadOnly(RespClient client) throws IOException {
    return client.call("SET", "probe", "1").text().startsWith("READONLY");
  }

  /** Returns the count of rejected writes from INFO. */
  private static String refusals(RespClient client) throws IOException {
    return client
        .call("INFO", "errorstats")
        .text()
        .lines()
        .filter(line -> line.startsWith("errorstat_READONLY"))
        .collect(Collectors.joining());
  }

  /** The old master opens its port only after it learns that it is a replica. */
  @Test
  @Order(3)
  void aReturningMasterIsAReplicaBeforeItServes() throws Exception {
    Address master = cluster.masterOf(0);
    Running node = cluster.nodeOfMaster(0);
    cluster.kill(node);
    await().atMost(WAIT_TIMEOUT).until(() -> !cluster.masterOf(0).equals(master));
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("SET", "while-away", "new")).isEqualTo(new Reply.Text("OK"));
    }
    cluster.restart(node);
    List<String> roles = new ArrayList<>();
    assertThat(Await.until(WAIT_TIMEOUT, () -> sawAsReplica(master, roles))).isTrue();
    assertThat(roles).containsOnly("slave");
    cluster.awaitReady();
  }

  /** Queries the copy as soon as its port opens. It must never act as a master. */
  private static boolean sawAsReplica(Address at, List<String> roles) {
    try (RespClient client = RespClient.connect(at, TIMEOUT_MS)) {
      client.send("SET", "while-away", "old");
      client.send("INFO", "replication");
      client.send("ROLE");
      client.flush();
      Reply write = client.read();
      assertThat(write).as("a write at the old master").isInstanceOf(Reply.Failure.class);
      assertThat(client.read().text()).contains("role:slave").doesNotContain("role:master");
      Reply role = client.read();
      roles.add(role.items().getFirst().text());
      return role.items().get(3).is("connected");
    } catch (IOException e) {
      // Not open yet.
      return false;
    }
  }

  @Test
  @Order(4)
  void aDirectoryInUseIsRefused() {
    List<Running> nodes = cluster.state().members(ProcessRole.NODE);
    assertThat(refusal(nodes.getFirst(), "data/node-1", "data/node-3"))
        .contains("data/node-3", "in use");
    assertThat(nodes).allMatch(node -> node.id().isAlive());
  }

  @Test
  @Order(5)
  void fewerSentinelsThanTheQuorumAreRefused() {
    assertThat(
            refusal(
                cluster.state().members(ProcessRole.SENTINEL).getFirst(), "quorum 2", "quorum 4"))
        .contains("quorum 4", "number of sentinels (3)");
  }

  /** Returns the startup error of a process with this configuration change. */
  private static String refusal(Running process, String found, String replacement) {
    String name = process.member().name();
    Path dir = cluster.cluster().dir();
    Path changed = dir.resolve("refused-" + name + ".conf");
    try {
      String text = Files.readString(dir.resolve("config").resolve(name + ".conf"));
      assertThat(text).contains(found);
      Files.writeString(changed, text.replace(found, replacement));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    RealTools.Output output =
        RealTools.run(
            List.of(
                "env",
                "VEDETTE_BUILD=never",
                Launcher.ofCheckout().script(),
                process.member().role().command(),
                "--config",
                changed.toString()));
    assertThat(output.status()).as(output.text()).isEqualTo(1);
    return output.text();
  }

  /**
   * A single copy out of three must not become the master. A restarted replica does not change
   * that, because the stopped master may have saved writes that only it and that replica had.
   */
  @Test
  @Order(6)
  void aSingleSurvivingCopyAcceptsNoWrites() throws Exception {
    try (RespClient direct = RespClient.connect(cluster.masterOf(0), TIMEOUT_MS)) {
      assertThat(direct.call("SAVE")).isEqualTo(new Reply.Text("OK"));
    }
    try (RespClient client = cluster.connect()) {

      assertThat(client.call("SET", "kept", "safe")).isEqualTo(new Reply.Text("OK"));
      assertThat(client.call("WAIT", "2", "60000")).isEqualTo(new Reply.Number(2));
    }
    ShardView shard = cluster.view().shards().getFirst();
    Address survivor = shard.replicas().getLast().address();
    Running master = cluster.nodeOfMaster(0);
    Running replica = cluster.state().nodeAt(shard.replicas().getFirst().address()).orElseThrow();
    long epoch = shard.epoch();
    long abandoned = abandoned();
    cluster.kill(replica);
    cluster.kill(master);
    await().atMost(WAIT_TIMEOUT).until(() -> abandoned() >= abandoned + 2);
    assertThat(cluster.view().shards().getFirst().epoch()).isEqualTo(epoch);
    String mine = "data/" + master.member().name();
    String other = "data/" + replica.member().name();
    assertThat(refusal(master, mine, other))
        .as("another node's folder")
        .contains(master.member().name(), replica.member().name());
    try (RespClient alone = RespClient.connect(survivor, TIMEOUT_MS)) {
      assertThat(alone.call("SET", "kept", "no").text()).startsWith("READONLY");
      assertThat(alone.call("GET", "kept")).isEqualTo(new Reply.Text("safe"));
    }
    cluster.restart(replica);
    Address restarted = shard.replicas().getFirst().address();
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(() -> CopyInfo.ask(restarted, ClientAccess.OPEN).role().equals("slave"));
    long beforeRestart = abandoned();
    await().atMost(WAIT_TIMEOUT).until(() -> abandoned() >= beforeRestart + 2);
    assertThat(cluster.view().shards().getFirst().epoch()).isEqualTo(epoch);
    cluster.restart(master);
    await().atMost(WAIT_TIMEOUT).until(() -> CopyInfo.ask(survivor, ClientAccess.OPEN).isMaster());
    awaitWrite("after");
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("GET", "kept")).isEqualTo(new Reply.Text("safe"));
    }
    cluster.awaitReady();
  }

  /** Without persistence the data is lost, but the cluster serves again. */
  @Test
  @Order(7)
  void theClusterAcceptsWritesAfterAllNodesCrashAndRestart() {
    List<Running> nodes = cluster.state().members(ProcessRole.NODE);
    nodes.forEach(cluster::kill);
    await().atMost(WAIT_TIMEOUT).until(() -> nodes.stream().noneMatch(node -> node.id().isAlive()));
    nodes.forEach(cluster::restart);
    cluster.awaitReady();
    awaitWrite("reborn");
  }

  /** Returns the number of aborted failovers. */
  private static long abandoned() throws IOException {
    long count = 0;
    for (Running sentinel : cluster.state().members(ProcessRole.SENTINEL)) {
      Path log = sentinel.member().logFile(cluster.cluster().dir());
      try (Stream<String> lines = Files.lines(log)) {
        count += lines.filter(line -> line.contains("-failover-abort")).count();
      }
    }
    return count;
  }

  private static void awaitWrite(String value) {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> {
          try (RespClient client = cluster.connect()) {
            assertThat(client.call("SET", "written", value)).isEqualTo(new Reply.Text("OK"));
            assertThat(client.call("GET", "written")).isEqualTo(new Reply.Text(value));
          }
        });
  }
}
