package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.view.ShardView;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.CommandLineClients;
import io.vedette.tests.process.JavaClients;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.RedisProtocol;

/** Tests unmodified client libraries through the proxy, and with sentinels during a failover. */
@BorrowsCluster(ClusterKind.EMBEDDED_ONE_SHARD)
@SuppressWarnings("deprecation") // Applications still use JedisSentinelPool.
class ClientLibrariesIT {
  private static final String MASTER = "shard-0";

  private static TestDeployment cluster;

  @BeforeAll
  static void start(TestDeployment borrowed) throws IOException {
    cluster = borrowed;
    cluster.configure("confirm-writes", "in-sync");
  }

  /** Sentinels omit replicas that are still recovering from the previous test. */
  @BeforeEach
  void awaitReady() {
    cluster.awaitReady();
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void jedisWorksThroughTheProxy(RedisProtocol protocol) {
    JavaClients.walkWithJedis(cluster.proxy(), protocol);
  }

  @ParameterizedTest
  @EnumSource(ProtocolVersion.class)
  void lettuceWorksThroughTheProxy(ProtocolVersion protocol) {
    JavaClients.walkWithLettuce(cluster.proxy(), protocol);
  }

  @Test
  void cachingClientsReceiveInvalidations() {
    CachingClients.walkWithLettuce(cluster.proxy());
    CachingClients.walkWithJedis(cluster.proxy());
    CachingClients.walkWithLettuce(cluster.masterOf(0));
    CachingClients.walkWithJedis(cluster.masterOf(0));
  }

  @Test
  void cachesScansAndIdempotentProducersSurviveAFailover() throws IOException {
    String fill =
        "for i = 1, 3000 do redis.call('set', 'scan:' .. i, i) redis.call('sadd', 'set', 'm' .. i) end";
    String[] add = {"XADD", "orders", "IDMP", "shop", "17", "*", "total", "5"};
    try (RespClient client = cluster.connect()) {
      client.require("EVAL", fill, "0");
      Reply entry = client.require(add);
      Scan keys = new Scan(client, List.of("SCAN"), "MATCH", "scan:*");
      Scan members = new Scan(client, List.of("SSCAN", "set"));
      for (int i = 0; i < 10; i++) {
        assertThat(keys.next() & members.next()).isTrue();
        cluster.handOver(0);
      }
      Running node = cluster.nodeOfMaster(0);
      try {
        CachingClients.walkWithJedis(cluster.proxy(), () -> cluster.kill(node));
      } finally {
        cluster.restart(node);
      }

      assertThat(keys.rest()).hasSize(3000);
      assertThat(members.rest()).hasSize(3000);
      assertThat(client.require(add)).isEqualTo(entry);
      assertThat(client.require("XLEN", "orders")).isEqualTo(new Reply.Number(1));
    }
  }

  /** A scan that advances in steps of about 100 elements. */
  private static final class Scan {
    private final RespClient client;
    private final List<String> command;
    private final int cursorIndex;
    private final Set<String> found = new HashSet<>();

    Scan(RespClient client, List<String> beforeCursor, String... options) {
      this.client = client;
      this.cursorIndex = beforeCursor.size();
      this.command = new ArrayList<>(beforeCursor);
      Collections.addAll(command, "0", "COUNT", "100");
      Collections.addAll(command, options);
    }

    /** Takes one step, and returns whether the scan continues. */
    boolean next() throws IOException {
      List<Reply> reply = client.require(command.toArray(String[]::new)).items();
      reply.getLast().items().forEach(element -> found.add(element.text()));
      command.set(cursorIndex, reply.getFirst().text());
      return !reply.getFirst().text().equals("0");
    }

    Set<String> rest() throws IOException {
      boolean continues = true;
      while (continues) {
        continues = next();
      }
      return found;
    }
  }

  @Test
  void commandLineToolsWorkThroughTheProxy() {
    CommandLineClients.walkWithRedisCli(cluster.proxy());
    CommandLineClients.walkWithRedisBenchmark(cluster.proxy());
  }

  @Test
  void pythonWorksThroughTheProxy() throws IOException {
    CommandLineClients.walkWithPython(
        cluster.proxy(), TestDirectory.of("client-libraries-python-walk"));
  }

  @Test
  void pythonFindsMasterAndReplicas() {
    RealTools.requirePythonRedis();
    String script =
        String.format(
            Locale.ROOT,
            """
            from redis.sentinel import Sentinel
            s = Sentinel([%s], min_other_sentinels=2, socket_timeout=100)
            print(s.discover_master('shard-0')[1], sorted(p for _, p in s.discover_slaves('shard-0')))
            m = s.master_for('shard-0', socket_timeout=100)
            m.set('py:seen', '1')
            m.wait(2, 60000)
            print(s.slave_for('shard-0', socket_timeout=100).get('py:seen'))
            """,
            pythonSentinels());
    ShardView shard = cluster.view().shards().getFirst();
    // Readiness relies on the copies' own replies. A sentinel learns them from its next health
    // check.
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(
                    Servers.call(cluster.sentinels().getFirst(), "SENTINEL", "REPLICAS", MASTER)
                        .items())
                .map(replica -> replica.fields().get("flags").text())
                .containsExactly("slave", "slave"));
    assertThat(RealTools.run(List.of(RealTools.PYTHON, "-c", script)).ofSuccess())
        .isEqualTo(
            String.format(
                Locale.ROOT,
                "%d %s\nb'1'",
                shard.master().address().port(),
                shard.replicas().stream()
                    .map(replica -> replica.address().port())
                    .sorted()
                    .toList()));
  }

  @Test
  void sentinelsResolveTheDatabaseNameToTheProxy() {
    try (JedisSentinelPool pool = new JedisSentinelPool("vedette", sentinels())) {
      assertThat(pool.getCurrentHostMaster().getPort()).isEqualTo(cluster.proxy().port());
    }
  }

  @Test
  void sentinelClientsFollowAFailover() {
    RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(MASTER);
    for (Address sentinel : cluster.sentinels()) {
      uri.withSentinel(sentinel.host(), sentinel.port());
    }
    try (JedisSentinelPool jedis =
            new JedisSentinelPool(MASTER, sentinels(), new JedisPoolConfig(), TIMEOUT_MS);
        RedisClient lettuce = RedisClient.create();
        StatefulRedisConnection<String, String> connection = lettuce.connect(uri.build());
        StatefulRedisMasterReplicaConnection<String, String> spread =
            MasterReplica.connect(lettuce, StringCodec.UTF8, uri.build())) {
      spread.setReadFrom(ReadFrom.REPLICA);
      setWithJedis(jedis, "before");
      assertThat(connection.sync().set("library", "before")).isEqualTo("OK");
      assertThat(spread.sync().set("spread", "before")).isEqualTo("OK");
      eventually(() -> "before".equals(spread.sync().get("spread")) ? "OK" : "");
      Address oldMaster = cluster.masterOf(0);
      Running node = cluster.nodeOfMaster(0);
      cluster.kill(node);
      eventually(() -> setWithJedis(jedis, "jedis"));
      assertThat(jedis.getCurrentHostMaster().getPort()).isNotEqualTo(oldMaster.port());
      eventually(() -> connection.sync().set("library", "lettuce"));
      eventually(() -> spread.sync().set("spread", "after"));
      cluster.restart(node);
      cluster.awaitReady();
      assertThat(cluster.masterOf(0)).isNotEqualTo(oldMaster);
    }
  }

  @Test
  void pythonRedisFollowsAFailover() throws IOException {
    RealTools.requirePythonRedis();
    Path script = TestDirectory.of("client-libraries-python").resolve("follow.py");
    Files.writeString(script, pythonThatFollows());
    Process python =
        new ProcessBuilder(RealTools.PYTHON, script.toString()).redirectErrorStream(true).start();
    try (BufferedReader said = python.inputReader()) {
      assertThat(said.readLine()).isEqualTo("ready");
      Running node = cluster.nodeOfMaster(0);
      cluster.kill(node);
      python.outputWriter().append('\n').flush();
      assertThat(said.readLine()).isEqualTo("True");
      cluster.restart(node);
      cluster.awaitReady();
    } finally {
      python.destroyForcibly();
    }
  }

  private static String setWithJedis(JedisSentinelPool pool, String value) {
    try (Jedis jedis = pool.getResource()) {
      return jedis.set("library", value);
    }
  }

  private static String pythonThatFollows() {
    return String.format(
        Locale.ROOT,
        """
        import time
        from redis.exceptions import RedisError
        from redis.sentinel import Sentinel
        master = Sentinel([%s], socket_timeout=5).master_for('%s', socket_timeout=5)
        master.set('python', 'before')
        print('ready', flush=True)
        input()
        until = time.time() + 100
        while time.time() < until:
            try:
                print(master.set('python', 'after'), flush=True)
                break
            except RedisError:
                time.sleep(0.05)
        """,
        pythonSentinels(),
        MASTER);
  }

  private static String pythonSentinels() {
    return cluster.sentinels().stream()
        .map(at -> "('" + at.host() + "'," + at.port() + ")")
        .collect(Collectors.joining(","));
  }

  private static void eventually(Callable<String> write) {
    await()
        .atMost(WAIT_TIMEOUT)
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptions()
        .until(() -> "OK".equals(write.call()));
  }

  private static Set<String> sentinels() {
    return cluster.sentinels().stream().map(Address::toString).collect(Collectors.toSet());
  }
}
