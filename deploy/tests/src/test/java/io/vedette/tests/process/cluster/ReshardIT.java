package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.ShardView;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.SteadyWriter;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests resharding under client load. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReshardIT {
  private static final int KEYS = 5_000;
  private static final int QUEUES = 16;
  private static final int ITEMS = 30;

  private static TestDeployment cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = TestDeployment.embed("reshard", 2, TestDeployment.TOLERATE_STALLS);
    try (RespClient client = cluster.connect()) {
      for (int i = 0; i < KEYS; i++) {
        client.send("SET", "old:" + i, "v" + i);
      }
      client.flush();
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.read().is("OK")).isTrue();
      }
    }
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static String reshard(String... options) {
    List<String> words = new ArrayList<>(List.of("reshard"));
    words.addAll(List.of(options));
    words.addAll(List.of("--sentinel", cluster.sentinels().getFirst().toString()));
    ExternalProgram.Output output = Launcher.ofCheckout().run(WAIT_TIMEOUT, words);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  /**
   * Waits for the end of a reshard. New shards are listed and ready before their slots have moved.
   */
  private static ClusterView awaitShards(int count) {
    ClusterView[] seen = new ClusterView[1];
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          seen[0] = ClusterView.look(cluster.state().inventory());
          assertThat(seen[0].shards()).hasSize(count);
          assertThat(seen[0].missing()).isEmpty();
          // The next reshard goes to the first sentinel.
          assertThat(
                  Servers.call(cluster.sentinels().getFirst(), "SENTINEL", "TOPOLOGY")
                      .fields()
                      .get("moves")
                      .items())
              .isEmpty();
        });
    return seen[0];
  }

  private static void assertThatTheOldKeysAreThere() throws IOException {
    try (RespClient client = cluster.connect()) {
      for (int i = 0; i < KEYS; i++) {
        client.send("GET", "old:" + i);
      }
      client.flush();
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.read()).isEqualTo(new Reply.Text("v" + i));
      }
    }
  }

  private static void save(CopyInfo copy) throws IOException {
    try (RespClient client = RespClient.connect(copy.address(), TIMEOUT_MS)) {
      client.require("SAVE");
    }
  }

  /** Consumes a queue, expecting each item exactly once and in order. */
  private static final class Waiter {
    private final String queue;
    private final List<String> got = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread = new Thread(this::run, "waiter");

    Waiter(int number) {
      queue = "queue:" + number;
      thread.start();
    }

    private void run() {
      try (RespClient client = RespClient.connect(cluster.proxy(), TIMEOUT_MS)) {
        while (got.size() < ITEMS) {
          Reply reply = client.call("BLPOP", queue, "0");
          got.add(reply.items().size() == 2 ? reply.items().get(1).text() : reply.text());
        }
      } catch (IOException e) {
        got.add(e.toString());
      }
    }
  }

  @Test
  @Order(1)
  void reshardingIsTransparentToClients() throws Exception {
    List<Waiter> waiters = new ArrayList<>();
    for (int i = 0; i < QUEUES; i++) {
      waiters.add(new Waiter(i));
    }
    SteadyWriter writer = SteadyWriter.start(cluster.proxy());
    try (RespClient client = cluster.connect()) {
      writer.awaitMore(100);
      reshard("--shards", "4");
      for (int item = 0; item < ITEMS; item++) {
        if (item == ITEMS / 2) {
          reshard("--shards", "1", "--no-wait");
        }
        for (int i = 0; i < QUEUES; i++) {
          client.call("RPUSH", "queue:" + i, "item-" + item);
        }
      }
      awaitShards(1);
      writer.awaitMore(100);
    } finally {
      writer.stop();
    }
    System.out.printf(
        Locale.ROOT,
        "slots moved: %d writes, longest write %d ms%n",
        writer.acknowledged().size(),
        writer.longestMs());
    assertThat(writer.errors()).isEmpty();
    for (Waiter waiter : waiters) {
      waiter.thread.join(TIMEOUT_MS);
      assertThat(waiter.got).as(waiter.queue).hasSize(ITEMS).doesNotHaveDuplicates();
      assertThat(waiter.got.getFirst()).isEqualTo("item-0");
      assertThat(waiter.got.getLast()).isEqualTo("item-" + (ITEMS - 1));
    }
    assertThatTheOldKeysAreThere();
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("DBSIZE"))
          .isEqualTo(new Reply.Number(KEYS + writer.acknowledged().size()));
    }
  }

  @Test
  @Order(2)
  void noConfirmedWriteIsLostWhenAMasterDiesDuringAReshard() throws Exception {
    try (RespClient client = cluster.connect()) {
      client.require("CONFIG", "SET", "confirm-writes", "majority");
    }
    SteadyWriter writer =
        SteadyWriter.start(cluster.proxy(), "confirmed", SteadyWriter.DEFAULT_INTERVAL_NS);
    try {
      writer.awaitMore(100);
      ShardView only = awaitShards(1).shards().getFirst();
      reshard("--shards", "3", "--no-wait");
      Running node = cluster.state().nodeAt(only.master().address()).orElseThrow();
      cluster.kill(node);
      writer.awaitMore(100);
      cluster.restart(node);
      awaitShards(3);
      writer.awaitMore(100);
    } finally {
      writer.stop();
    }
    assertThat(writer.errors()).allMatch(error -> error.startsWith("UNKNOWN"));
    assertThatTheOldKeysAreThere();
    try (RespClient client = cluster.connect()) {
      for (String key : writer.acknowledged()) {
        assertThat(client.call("GET", key)).isEqualTo(new Reply.Text(key));
      }
    }
  }

  @Test
  @Order(3)
  void savedKeysAndScriptsSurviveACrashOfAllNodesAfterAReshard() throws Exception {
    String sha;
    Reply size;
    try (RespClient client = cluster.connect()) {
      sha = client.call("SCRIPT", "LOAD", "return redis.call('GET', KEYS[1])").text();
      size = client.call("DBSIZE");
    }
    List<ShardView> before = ClusterView.look(cluster.state().inventory()).shards();
    for (ShardView shard : before) {
      save(shard.master());
      for (CopyInfo replica : shard.replicas()) {
        save(replica);
      }
    }
    int shards = before.size() + 1;
    reshard("--shards", Integer.toString(shards));
    ShardView added = awaitShards(shards).shards().getLast();
    List<Running> nodes = new ArrayList<>();
    nodes.add(cluster.state().nodeAt(added.master().address()).orElseThrow());
    added.replicas().forEach(copy -> nodes.add(cluster.state().nodeAt(copy.address()).get()));
    nodes.forEach(cluster::kill);
    nodes.forEach(cluster::restart);
    awaitShards(shards);
    assertThatTheOldKeysAreThere();
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("DBSIZE")).isEqualTo(size);
      for (int i = 0; i < 100; i++) {
        assertThat(client.call("EVALSHA", sha, "1", "old:" + i)).isEqualTo(new Reply.Text("v" + i));
      }
    }
  }

  @Test
  @Order(4)
  void aReshardReportsAPortInUseAndContinuesWhenItIsFree() throws Exception {
    List<String> progress = new CopyOnWriteArrayList<>();
    ReshardClient reshard = new ReshardClient(cluster.state().inventory(), progress::add);
    int shards = ClusterView.look(cluster.state().inventory()).shards().size();
    List<Integer> ports =
        cluster.state().members(ProcessRole.NODE).stream()
            .map(node -> node.member().port() + shards)
            .toList();
    CompletableFuture<Void> finished;
    try (var _ = new ServerSocket(ports.get(0), 1, InetAddress.getLoopbackAddress());
        var _ = new ServerSocket(ports.get(1), 1, InetAddress.getLoopbackAddress())) {
      reshard.begin(shards + 1);
      finished = CompletableFuture.runAsync(() -> reshard.await(shards + 1));
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(
              () -> assertThat(progress).anyMatch(it -> it.contains("Address already in use")));
    }
    assertThat(finished).succeedsWithin(WAIT_TIMEOUT);
    assertThatTheOldKeysAreThere();
  }

  @Test
  @Order(5)
  void theSuggestedRulesEndCrossShardTransactions() throws IOException {
    assertThat(runJobsAndCountCrossings()).isPositive();
    assertThat(reshard("--dry-run"))
        .contains("none would: --together 'jobs:*'")
        .doesNotContain("warning");
    try (RespClient client = cluster.connect()) {
      // These keys must be most of the data, however much the earlier tests have written.
      client.require("SELECT", "1");
      for (int i = 0; i < 1_000; i++) {
        client.send("SETRANGE", "large:" + i, "10000", "x");
      }
      client.flush();
      for (int i = 0; i < 1_000; i++) {
        client.read();
      }
      assertThat(reshard("--dry-run", "--together", "large:")).contains("into the group of large:");
      client.require("FLUSHDB");
    }

    reshard("--shards", "1", "--together", "jobs:*");
    awaitShards(1);
    reshard("--shards", "2");
    awaitShards(2);

    assertThatTheOldKeysAreThere();
    assertThat(runJobsAndCountCrossings()).isZero();
    try (RespClient client = cluster.connect()) {
      for (int queue = 0; queue < QUEUES; queue++) {
        assertThat(client.call("GET", "jobs:" + queue + ":done").text()).isEqualTo("2");
      }
    }
  }

  private static long runJobsAndCountCrossings() throws IOException {
    try (RespClient client = cluster.connect()) {
      long before = crossShardTransactions(client);
      for (int queue = 0; queue < QUEUES; queue++) {
        client.require("MULTI");
        for (String key : List.of("id", "started", "done")) {
          client.require("INCR", "jobs:" + queue + ":" + key);
        }
        client.require("EXEC");
      }
      return crossShardTransactions(client) - before;
    }
  }

  private static long crossShardTransactions(RespClient client) throws IOException {
    return Long.parseLong(
        client.require("INFO", "stats").infoFields().get("proxy_cross_shard_transactions"));
  }
}
