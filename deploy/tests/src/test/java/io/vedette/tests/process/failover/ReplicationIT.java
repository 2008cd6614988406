package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static io.vedette.tests.process.Servers.awaitEqual;
import static io.vedette.tests.process.Servers.awaitLink;
import static io.vedette.tests.process.Servers.call;
import static io.vedette.tests.process.Servers.connect;
import static io.vedette.tests.process.Servers.follow;
import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replication between Vedette and a real Redis, in both directions and in chains. */
@Tag("quick")
class ReplicationIT {
  private static final String[] DEBUG = {"--enable-debug-command", "yes"};
  private static final int KEYS = 2_000;

  private static TestServer vedette;
  private static TestServer secondVedette;
  private static RealRedis redis;
  private static RealRedis secondRedis;

  @BeforeAll
  static void start() {
    redis = realRedis("replication-redis");
    secondRedis = realRedis("replication-redis-2");
    vedette = TestServer.start("replication-vedette", DEBUG);
    secondVedette = TestServer.start("replication-vedette-2", DEBUG);
  }

  private static RealRedis realRedis(String name) {
    return RealRedis.start(name, "--enable-debug-command", "yes");
  }

  @AfterAll
  static void stop() {
    for (TestServer server : new TestServer[] {vedette, secondVedette}) {
      if (server != null) {
        server.close();
      }
    }
    for (RealRedis server : new RealRedis[] {redis, secondRedis}) {
      if (server != null) {
        server.close();
      }
    }
  }

  @AfterEach
  void everyServerAlone() throws IOException {
    for (Address at : all()) {
      call(at, "REPLICAOF", "NO", "ONE");
      call(at, "FLUSHALL");
    }
  }

  @Test
  void aRealRedisIsReplicaOfVedette() throws IOException {
    assertFollows(vedette.address(), redis.address());
  }

  @Test
  void vedetteIsReplicaOfARealRedis() throws IOException {
    assertFollows(redis.address(), vedette.address());
  }

  @Test
  void vedetteIsReplicaOfVedette() throws IOException {
    assertFollows(vedette.address(), secondVedette.address());
  }

  /** Writes during the snapshot transfer reach the replica after the snapshot. */
  @Test
  void aRealRedisSynchronizesWhileClientsWrite() throws IOException {
    populate(vedette.address());
    AtomicBoolean ended = new AtomicBoolean();
    try (RespClient client = connect(vedette.address())) {
      Thread writer =
          Thread.ofVirtual()
              .start(() -> {
                for (int i = 0; !ended.get(); i++) {
                  try {
                    client.call("SET", "written:" + i % KEYS, "value:" + i);
                  } catch (IOException e) {
                    throw new UncheckedIOException(e);
                  }
                }
              });
      follow(redis.address(), vedette.address());
      ended.set(true);
      await().atMost(WAIT_TIMEOUT).until(() -> !writer.isAlive());
    }
    awaitEqual(vedette.address(), redis.address());
    awaitInfo(vedette.address(), "slave0", ".*state=online.*");
  }

  @Test
  void replicationLinkErrorsAreLogged() throws IOException {
    Address replica = vedette.address();
    try (RespClient master = redis.connect()) {
      master.call("SET", "a", "1");
      master.call("CONFIG", "SET", "requirepass", "secret");
      call(replica, "REPLICAOF", "127.0.0.1", Integer.toString(redis.address().port()));
      await().atMost(WAIT_TIMEOUT).until(() -> vedette.log().contains("NOAUTH"));
      call(replica, "CONFIG", "SET", "masterauth", "wrong");
      await().atMost(WAIT_TIMEOUT).until(() -> vedette.log().contains("WRONGPASS"));
      call(replica, "CONFIG", "SET", "masterauth", "secret");
      awaitLink(replica);
    } finally {
      try (RespClient master = RespClient.connect(redis.address(), TIMEOUT_MS, "secret")) {
        master.call("CONFIG", "SET", "requirepass", "");
      }
      call(replica, "CONFIG", "SET", "masterauth", "");
    }
  }

  @Test
  void replicatesThroughAChainOfRedisAndVedetteServers() throws IOException {
    populate(redis.address());
    follow(vedette.address(), redis.address());
    follow(secondRedis.address(), vedette.address());
    follow(secondVedette.address(), secondRedis.address());
    writeALittle(redis.address());
    for (Address replica : List.of(vedette.address(), secondRedis.address())) {
      awaitEqual(redis.address(), replica);
    }
    awaitEqual(redis.address(), secondVedette.address());
    awaitInfo(vedette.address(), "connected_slaves", "1");
    awaitInfo(vedette.address(), "role", "slave");
  }

  private static void awaitInfo(Address at, String field, String pattern) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> assertThat(info(at, "replication").get(field)).matches(pattern));
  }

  @Test
  void infoReportsTheReplica() throws IOException {
    follow(redis.address(), vedette.address());
    assertThat(call(vedette.address(), "SET", "k", "v")).isEqualTo(new Reply.Text("OK"));
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          Map<String, String> master = info(vedette.address(), "replication");
          assertThat(master).containsEntry("role", "master");
          assertThat(master.get("master_replid")).hasSize(40);
          assertThat(master.get("slave0"))
              .matches(
                  "ip=127.0.0.1,port="
                      + redis.address().port()
                      + ",state=online,offset="
                      + master.get("master_repl_offset")
                      + ",lag=[01]");
          assertThat(info(redis.address(), "replication"))
              .containsEntry("master_replid", master.get("master_replid"))
              .containsEntry("slave_repl_offset", master.get("master_repl_offset"));
        });
  }

  /** Monitoring tools look up the fields by name, on masters and replicas. */
  @Test
  void infoHasTheFieldsOfRedis() throws IOException {
    follow(secondRedis.address(), redis.address());
    follow(secondVedette.address(), vedette.address());
    for (Map.Entry<Address, Address> pair :
        Map.of(
                redis.address(), vedette.address(),
                secondRedis.address(), secondVedette.address())
            .entrySet()) {
      assertThat(info(pair.getValue(), "everything").keySet())
          .containsAll(
              info(pair.getKey(), "everything").keySet().stream()
                  .filter(name -> !name.matches("(?:cmd|error)stat_.*|latency_percentiles_.*"))
                  .toList());
    }
  }

  @Test
  void aNewReplicaCountsTowardMinReplicasImmediately() throws IOException {
    follow(redis.address(), vedette.address());
    try (RespClient client = connect(vedette.address())) {
      client.call("CONFIG", "SET", "min-replicas-to-write", "1");
      Reply written = client.call("SET", "k", "v");
      client.call("CONFIG", "SET", "min-replicas-to-write", "0");
      assertThat(written).isEqualTo(new Reply.Text("OK"));
    }
  }

  @Test
  void theMasterAcceptsAcksAfterPsyncAndRefusesOtherCommands() throws IOException {
    try (RespClient client = connect(vedette.address());
        RespClient replica = connect(vedette.address())) {
      // The first PSYNC creates the backlog.
      follow(secondVedette.address(), vedette.address());
      client.call("SET", "k", "v");
      Map<String, String> master = info(vedette.address(), "replication");
      long offset = count(master, "master_repl_offset");
      replica.send("PSYNC", master.get("master_replid"), Long.toString(offset + 1));
      replica.send(("\nREPLCONF ACK " + offset + " FA").getBytes(StandardCharsets.US_ASCII));
      replica.flush();
      assertThat(replica.read().text()).isEqualTo("CONTINUE");
      replica.send(("CK " + offset + "\r\n").getBytes(StandardCharsets.US_ASCII));
      replica.flush();
      assertThat(client.call("WAITAOF", "0", "1", "0").items().getLast())
          .isEqualTo(new Reply.Number(1));
      String list = client.call("CLIENT", "LIST", "TYPE", "replica").text();
      assertThat(list.lines().toList().getFirst()).contains(" flags=S ", " cmd=replconf ");
      replica.send("SET", "k", "from the replica");
      replica.flush();
      assertThat(replica.input().readAllBytes()).asString().doesNotContain("+OK");
      assertThat(client.call("GET", "k").text()).isEqualTo("v");
    }
  }

  @Test
  void theMasterIsAClientOfItsReplica() throws IOException {
    follow(vedette.address(), redis.address());
    try (RespClient client = connect(vedette.address())) {
      String master = client.call("CLIENT", "LIST", "TYPE", "MASTER").text();
      assertThat(master)
          .contains(" addr=127.0.0.1:" + redis.address().port() + " ", " flags=M ")
          .hasLineCount(1);
      client.call("CONFIG", "RESETSTAT");
      call(redis.address(), "INCR", "n");
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(info(client, "commandstats", "cmdstat_incr")).startsWith("calls=1,"));
      assertThat(client.call("CLIENT", "KILL", "TYPE", "MASTER")).isEqualTo(new Reply.Number(1));
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(client.call("CLIENT", "LIST", "TYPE", "MASTER").text())
                  .contains(" flags=M ")
                  .doesNotContain(master.substring(0, master.indexOf(' ') + 1)));
    }
  }

  /** The replication links break under writes, and must resume with a partial resync. */
  @Test
  void aRealReplicaResumesAfterItsConnectionBroke() throws IOException {
    populate(vedette.address());
    follow(redis.address(), vedette.address());
    assertResumes(vedette.address(), redis.address());
  }

  @Test
  void vedetteResumesAfterItsConnectionToARealMasterBroke() throws IOException {
    populate(redis.address());
    follow(vedette.address(), redis.address());
    assertResumes(redis.address(), vedette.address());
  }

  /** Fetches a snapshot with redis-cli and validates it with redis-check-rdb. */
  @Test
  void aSnapshotPassesRedisCheckRdb() throws IOException {
    RealTools.require("redis-check-rdb", "redis-tools");
    populate(vedette.address());
    Path snapshot = TestDirectory.of("replication-snapshot").resolve("dump.rdb");
    RealTools.run(List.of("redis-cli", "-p", vedette.port(), "--rdb", snapshot.toString()))
        .ofSuccess();
    assertThat(RealTools.run(List.of("redis-check-rdb", snapshot.toString())).ofSuccess())
        .contains("Checksum OK", "RDB looks OK!", (KEYS + 3) + " keys read", "1 expires");
  }

  /** Sends the transaction with which Redis Sentinel reconfigures a server. */
  @Test
  void executesTheReconfigurationTransactionOfRedisSentinel() throws IOException {
    try (RespClient sentinel = vedette.connect();
        RespClient other = vedette.connect()) {
      // Disconnected clients stay listed until the server notices.
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> other.call("CLIENT", "LIST", "TYPE", "normal").text().lines().count() == 2);
      sentinel.call("CLIENT", "SETNAME", "sentinel-01234567-cmd");
      sentinel.send("MULTI");
      sentinel.send("SLAVEOF", redis.address().host(), Integer.toString(redis.address().port()));
      sentinel.send("CONFIG", "REWRITE");
      sentinel.send("CLIENT", "KILL", "TYPE", "normal");
      sentinel.send("CLIENT", "KILL", "TYPE", "pubsub");
      sentinel.send("EXEC");
      sentinel.flush();
      for (int i = 0; i < 5; i++) {
        assertThat(sentinel.read()).isInstanceOf(Reply.Text.class);
      }
      List<Reply> results = sentinel.read().items();
      assertThat(results).hasSize(4);
      assertThat(results.get(0)).isEqualTo(new Reply.Text("OK"));
      assertThat(results.get(1))
          .isEqualTo(new Reply.Failure("ERR The server is running without a config file"));
      assertThat(results.get(2)).isEqualTo(new Reply.Number(1));
      assertThat(results.get(3)).isEqualTo(new Reply.Number(0));
      assertThatIOException()
          .as("clients are sent away, so that they ask who is master")
          .isThrownBy(() -> other.call("PING"));
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> CopyInfo.ask(vedette.address(), ClientAccess.OPEN).follows());
  }

  /** Checks the snapshot, the replication stream, and that WAIT counts the replica. */
  private static void assertFollows(Address masterAt, Address replicaAt) throws IOException {
    populate(masterAt);
    follow(replicaAt, masterAt);
    try (RespClient master = connect(masterAt);
        RespClient replica = connect(replicaAt)) {
      master.call("INCRBY", "late", "41");
      master.call("INCR", "late");
      assertThat(master.call("WAIT", "1", "60000")).isEqualTo(new Reply.Number(1));
      assertThat(replica.call("GET", "late").text()).isEqualTo("42");
      assertThat(Long.parseLong(replica.call("PTTL", "fading").text())).isBetween(1L, 600_000L);
      assertThat(replica.call("SET", "late", "0").text()).startsWith("READONLY");
      writeALittle(masterAt);
      awaitEqual(masterAt, replicaAt);
      assertThat(replica.call("REPLICAOF", "NO", "ONE")).isEqualTo(new Reply.Text("OK"));
      assertThat(replica.call("SET", "late", "0")).isEqualTo(new Reply.Text("OK"));
    }
  }

  private static void assertResumes(Address masterAt, Address replicaAt) throws IOException {
    Map<String, String> before = info(masterAt, "stats");
    try (RespClient master = connect(masterAt)) {
      for (int round = 1; round <= 3; round++) {
        writeALittle(masterAt);
        assertThat(master.call("CLIENT", "KILL", "TYPE", "replica")).isEqualTo(new Reply.Number(1));
        writeALittle(masterAt);
        int resumed = round;
        await()
            .atMost(WAIT_TIMEOUT)
            .untilAsserted(() ->
                assertThat(count(info(masterAt, "stats"), "sync_partial_ok"))
                    .isEqualTo(count(before, "sync_partial_ok") + resumed));
        awaitEqual(masterAt, replicaAt);
      }
    }
    assertThat(info(masterAt, "stats"))
        .as("no snapshot was sent again")
        .containsEntry("sync_full", before.get("sync_full"));
  }

  private static void populate(Address at) throws IOException {
    try (RespClient client = connect(at)) {
      for (int i = 0; i < KEYS; i++) {
        client.send("SET", "early:" + i, "value of " + i + "x".repeat(i % 90));
      }
      client.flush();
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.read()).isEqualTo(new Reply.Text("OK"));
      }
      client.call("SET", "fading", "v", "PX", "600000");
      client.call("SET", "empty", "");
      client.call("SET", "number", "-12345");
    }
  }

  /** One of each kind of write, in several databases. */
  private static void writeALittle(Address at) throws IOException {
    try (RespClient client = connect(at)) {
      client.call("INCR", "counter");
      client.call("APPEND", "text", "more ");
      client.call("SETRANGE", "text", "2", "xyz");
      client.call("INCRBYFLOAT", "float", "0.1");
      client.call("EXPIRE", "early:7", "5000");
      client.call("GETDEL", "early:8");
      client.call("RENAME", "early:9", "renamed");
      client.call("SELECT", "3");
      client.call("MSET", "a", "1", "b", "2");
      client.call("MULTI");
      client.call("INCR", "a");
      client.call("DEL", "b");
      assertThat(client.call("EXEC").items()).hasSize(2);
      client.call("SET", "early:9", "again");
    }
    try (RespClient client = connect(at)) {
      client.call("SET", "early:9", "again");
    }
  }

  private static List<Address> all() {
    return List.of(
        vedette.address(), secondVedette.address(), redis.address(), secondRedis.address());
  }

  private static long count(Map<String, String> info, String field) {
    return Long.parseLong(info.get(field));
  }
}
