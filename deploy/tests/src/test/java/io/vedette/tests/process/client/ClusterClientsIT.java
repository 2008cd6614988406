package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/** Tests Redis Cluster clients against the shards' masters during topology changes. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("deprecation") // Applications still use JedisCluster.
class ClusterClientsIT {
  private static final int KEYS = 500;

  private static TestDeployment cluster;
  private static JedisCluster jedis;
  private static RedisClusterClient lettuce;
  private static StatefulRedisClusterConnection<String, String> connection;
  private static RedisAdvancedClusterCommands<String, String> commands;

  @BeforeAll
  static void start() {
    cluster =
        TestDeployment.embed(
            "cluster-clients", 2, "cluster-clients=yes", TestDeployment.TOLERATE_STALLS);
    Address node = cluster.masterOf(0);
    jedis =
        new JedisCluster(
            Set.of(new HostAndPort(node.host(), node.port())),
            DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MS).build(),
            100,
            WAIT_TIMEOUT,
            new ConnectionPoolConfig());
    lettuce = RedisClusterClient.create(RedisURI.create(node.host(), node.port()));
    lettuce.setOptions(
        ClusterClientOptions.builder()
            .topologyRefreshOptions(
                ClusterTopologyRefreshOptions.builder()
                    .enablePeriodicRefresh(Duration.ofMillis(500))
                    .build())
            .build());
    connection = lettuce.connect();
    commands = connection.sync();
  }

  @AfterAll
  static void stop() {
    if (lettuce != null) {
      lettuce.shutdown();
    }
    if (jedis != null) {
      jedis.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Writes the same keys over and over, and keeps the first error. */
  private static final class Writer implements AutoCloseable {
    private final BiFunction<String, String, Object> set;
    private final String prefix;
    private final Thread thread;
    private volatile boolean ends;
    private volatile int written;
    private volatile Exception failure;

    Writer(String prefix, BiFunction<String, String, Object> set) {
      this.prefix = prefix;
      this.set = set;
      this.thread = Thread.ofPlatform().name(prefix).start(this::run);
    }

    private void run() {
      try {
        for (int i = 0; !ends; i++) {
          set.apply(prefix + i % KEYS, "v" + i);
          written = i + 1;
        }
      } catch (RuntimeException e) {
        failure = e;
      }
    }

    void awaitMore(int writes) {
      int before = written;
      await().atMost(WAIT_TIMEOUT).until(() -> failure != null || written >= before + writes);
      assertThat(failure).isNull();
    }

    @Override
    public void close() {
      ends = true;
      await().atMost(WAIT_TIMEOUT).until(() -> !thread.isAlive());
      assertThat(failure).isNull();
    }
  }

  private static void run(String... words) {
    ExternalProgram.Output output = Launcher.ofCheckout().run(WAIT_TIMEOUT, List.of(words));
    assertThat(output.status()).as(output.text()).isZero();
  }

  private static void assertThatAllIsThere(Writer... writers) {
    for (Writer writer : writers) {
      for (int i = Math.max(0, writer.written - KEYS); i < writer.written; i++) {
        assertThat(jedis.get(writer.prefix + i % KEYS)).isEqualTo("v" + i);
      }
    }
  }

  @Test
  @Order(2)
  void clientsSeeNoErrorsDuringHandoversAndSlotMigrations() throws Exception {
    String sentinel = cluster.sentinels().getFirst().toString();
    Writer one = new Writer("jedis:", jedis::set);
    Writer other = new Writer("lettuce:", commands::set);
    List<String> heard = new CopyOnWriteArrayList<>();
    connection.addListener((node, push) -> heard.add(push.getType()));
    try (one;
        other) {
      one.awaitMore(100);
      other.awaitMore(100);
      run("handover", "--sentinel", sentinel, cluster.nodeOfMaster(0).member().name());
      one.awaitMore(100);
      other.awaitMore(100);
      run("reshard", "--sentinel", sentinel, "--shards", "3");
      one.awaitMore(100);
      other.awaitMore(100);
    }
    assertThatAllIsThere(one, other);
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(heard)
                .containsSubsequence("FAILING_OVER", "FAILED_OVER")
                .containsSubsequence("MIGRATING", "MIGRATED"));
    assertThat(scanned("jedis:*")).hasSize(Math.min(KEYS, one.written)).doesNotHaveDuplicates();
  }

  /** Sends each scan step to the same copy and follows its redirection. */
  private static List<String> scanned(String pattern) throws IOException {
    Address any =
        ClusterView.look(cluster.state().inventory()).shards().getLast().master().address();
    List<String> keys = new ArrayList<>();
    String cursor = "0";
    do {
      String[] words = {"CLUSTERSCAN", cursor, "MATCH", pattern, "COUNT", "100"};
      Reply reply = Servers.call(any, words);
      if (reply instanceof Reply.Failure(String moved)) {
        reply = Servers.call(Address.parse(moved.split(" ")[2]), words);
      }
      cursor = reply.items().getFirst().text();
      reply.items().getLast().items().forEach(key -> keys.add(key.text()));
    } while (!cursor.equals("0"));
    return keys;
  }

  @Test
  @Order(1)
  void messagesReachSubscribersOfEveryNode() throws Exception {
    Address first = cluster.masterOf(0);
    Address second = cluster.masterOf(1);
    try (RespClient subscriber = RespClient.connect(first, TIMEOUT_MS);
        RespClient proxied = cluster.connect();
        RespClient publisher = RespClient.connect(second, TIMEOUT_MS)) {
      subscriber.call("SUBSCRIBE", "news");
      proxied.call("SUBSCRIBE", "news");
      publisher.call("PUBLISH", "news", "1");
      publisher.call("PUBLISH", "news", "2");
      for (RespClient hearer : List.of(subscriber, proxied)) {
        assertThat(hearer.read().items().get(2).text()).isEqualTo("1");
        assertThat(hearer.read().items().get(2).text()).isEqualTo("2");
      }
    }
  }

  @Test
  @Order(1)
  void everyNodeReportsAnAnnouncedAddressAndTheStateOfAllCopies() throws Exception {
    Address asked = cluster.masterOf(0);
    Address announcing = cluster.masterOf(1);
    try {
      set(announcing, "cluster-announce-hostname", "localhost");
      set(asked, "cluster-preferred-endpoint-type", "hostname");
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(Servers.call(asked, "CLUSTER", "NODES").text())
                  .containsPattern(":" + announcing.port() + "@\\d+,localhost master")
                  .doesNotContain("disconnected"));
      assertThat(Servers.call(asked, "GET", "a"))
          .asString()
          .contains("MOVED 15495 localhost:" + announcing.port());
    } finally {
      set(asked, "cluster-preferred-endpoint-type", "ip");
      set(announcing, "cluster-announce-hostname", "");
    }
    // Lettuce can learn the hostname from any copy. When the name disappears, it closes its
    // connection, which would fail the commands of a later test.
    for (int port : lettuce.getPartitions().stream().map(it -> it.getUri().getPort()).toList()) {
      Address copy = new Address(asked.host(), port);
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> !Servers.call(copy, "CLUSTER", "NODES").text().contains("localhost"));
    }
    lettuce.refreshPartitions();
    assertThat(lettuce.getPartitions()).noneMatch(it -> it.getUri().getHost().equals("localhost"));
    jedis.set("a", "1");
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(
                    Servers.call(asked, "CLUSTER", "SHARDS")
                        .items()
                        .getLast()
                        .fields()
                        .get("nodes")
                        .items())
                .hasSizeGreaterThan(1)
                .noneMatch(
                    node -> node.fields().get("replication-offset").equals(new Reply.Number(0))));
  }

  private static void set(Address copy, String directive, String value) throws IOException {
    assertThat(Servers.call(copy, "CONFIG", "SET", directive, value).text()).isEqualTo("OK");
  }

  /** redis-cli requests the command documentation at startup. */
  @Test
  @Order(0)
  void clusterCommandsAreDocumented() throws IOException {
    assertThat(Servers.call(cluster.masterOf(0), "COMMAND", "DOCS").items())
        .contains(new Reply.Text("cluster"), new Reply.Text("clusterscan"));
  }

  @Test
  @Order(3)
  void clientsFindTheNewMasterAfterAFailover() throws Exception {
    Writer writer = new Writer("killed:", jedis::set);
    try (writer) {
      writer.awaitMore(100);
      // There are more shards now than the cluster was started with.
      Address master =
          ClusterView.look(cluster.state().inventory()).shards().getFirst().master().address();
      cluster.kill(cluster.state().nodeAt(master).orElseThrow());
      writer.awaitMore(500);
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(commands.set("a", "b")).isEqualTo("OK"));
  }
}
