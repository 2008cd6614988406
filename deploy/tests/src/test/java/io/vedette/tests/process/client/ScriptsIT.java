package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static io.vedette.tests.process.Servers.awaitEqual;
import static io.vedette.tests.process.Servers.call;
import static io.vedette.tests.process.Servers.connect;
import static io.vedette.tests.process.Servers.follow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests scripts and functions through the proxy, and in replication and files with Redis. */
@BorrowsCluster(ClusterKind.CONTAINER)
class ScriptsIT {
  private static final String[] DEBUG = {"--enable-debug-command", "yes"};
  private static final String ENDLESS_PUSH =
      "local value = string.rep('x', 10000) while true do redis.call('rpush', KEYS[1], value) end";
  private static final String LIBRARY =
      """
      #!lua name=counters
      redis.register_function('hit', function(keys, args)
        redis.call('incrby', keys[1], args[1])
        return redis.call('get', keys[1])
      end)
      """;

  @AutoClose private static RealRedis redis;
  @AutoClose private static TestServer vedette;

  @BeforeAll
  static void start() {
    redis = RealRedis.start("scripts-redis", "--enable-debug-command", "yes");
    vedette = TestServer.start("scripts-vedette", DEBUG);
  }

  @Test
  void scriptEffectsAndFunctionsReplicateToRedis() throws IOException {
    assertFollowed(vedette.address(), redis.address());
  }

  @Test
  void scriptEffectsAndFunctionsReplicateFromRedis() throws IOException {
    assertFollowed(redis.address(), vedette.address());
  }

  private static void assertFollowed(Address master, Address replica) throws IOException {
    call(master, "FUNCTION", "FLUSH");
    call(master, "FUNCTION", "LOAD", LIBRARY);
    follow(replica, master);
    assertThat(call(replica, "FUNCTION", "LIST", "WITHCODE").toString()).contains("counters");
    call(master, "FUNCTION", "LOAD", LIBRARY.replace("counters", "more").replace("hit", "more"));
    call(
        master,
        "EVAL",
        "for i = 1, 20 do redis.call('rpush', KEYS[1], i, math.random()) end"
            + " redis.call('incr', KEYS[2]) redis.call('expire', KEYS[2], 1000)",
        "2",
        "list",
        "number");
    assertThat(call(master, "FCALL", "hit", "1", "n", "5").text()).isEqualTo("5");
    awaitEqual(master, replica);
    call(replica, "REPLICAOF", "NO", "ONE");
    assertThat(call(replica, "FCALL", "hit", "1", "n", "1").text()).isEqualTo("6");
    assertThat(call(replica, "FCALL", "more", "1", "n", "1").text()).isEqualTo("7");
    call(replica, "FLUSHALL");
    call(master, "FLUSHALL");
  }

  @Test
  void persistedFunctionsLoadInVedetteAndRedis() throws IOException {
    Path directory = TestDirectory.of("scripts-files");
    // The server is killed, so every acknowledged write must already be in the file.
    String[] kept = {"--appendonly", "yes", "--appendfsync", "always"};
    String sha;
    try (TestServer writer = TestServer.startIn(directory, kept)) {
      call(writer.address(), "FUNCTION", "LOAD", LIBRARY);
      sha = call(writer.address(), "SCRIPT", "LOAD", "return 'known'").text();
      call(writer.address(), "FCALL", "hit", "1", "n", "2");
      call(writer.address(), "SAVE");
    }
    try (TestServer reader = TestServer.startIn(directory, kept)) {
      assertThat(call(reader.address(), "FCALL", "hit", "1", "n", "2").text()).isEqualTo("4");
      assertThat(call(reader.address(), "EVALSHA", sha, "0").text()).isEqualTo("known");
      endAmidAScript(reader);
    }
    try (RealRedis reader = RealRedis.startIn(directory, "--appendonly", "yes")) {
      assertThat(call(reader.address(), "FCALL", "hit", "1", "n", "2").text()).isEqualTo("6");
    }
  }

  /** Shuts the server down during a script, whose writes must not reach any file. */
  private static void endAmidAScript(TestServer server) throws IOException {
    Address at = server.address();
    call(at, "CONFIG", "SET", "busy-reply-threshold", "100");
    try (RespClient running = connect(at)) {
      running.send("EVAL", "redis.call('incr', 'n') while true do end", "0");
      running.flush();
      await().atMost(WAIT_TIMEOUT).until(() -> call(at, "GET", "n").text().startsWith("BUSY "));
      assertThat(call(at, "SCRIPT", "KILL").text()).startsWith("UNKILLABLE ");
      assertThat(call(at, "SHUTDOWN").text()).startsWith("BUSY ");
      try (RespClient other = connect(at)) {
        other.send("SHUTDOWN", "NOSAVE");
        other.flush();
        await().atMost(WAIT_TIMEOUT).until(() -> !server.process().isAlive());
      }
    }
  }

  @Test
  void aLongScriptDelaysOnlyCommandsThatNeedItsData() throws IOException {
    Address at = vedette.address();
    call(at, "CONFIG", "SET", "busy-reply-threshold", "100");
    try (RespClient running = connect(at)) {
      running.send("EVAL", "while true do end", "0");
      running.flush();
      await().atMost(WAIT_TIMEOUT).until(() -> call(at, "GET", "k").text().startsWith("BUSY "));
      assertThat(call(at, "SCRIPT", "KILL").text()).isEqualTo("OK");
      assertThat(running.read().text()).startsWith("ERR Script killed by user with SCRIPT KILL");
    }
    assertThat(call(at, "PING").text()).isEqualTo("PONG");
  }

  @Test
  void aLoopOverASlowCommandCanBeKilled() throws IOException {
    Address at = vedette.address();
    call(at, "CONFIG", "SET", "busy-reply-threshold", "100");
    call(at, "EVAL", "for i = 1, 1e5 do redis.call('rpush', 'jobs', i) end", "0");
    try (RespClient running = connect(at)) {
      running.send("EVAL", "while #redis.call('lrange', 'jobs', 0, -1) > 0 do end", "0");
      running.flush();
      await().atMost(WAIT_TIMEOUT).until(() -> call(at, "GET", "k").text().startsWith("BUSY "));
      assertThat(call(at, "SCRIPT", "KILL").text()).isEqualTo("OK");
      assertThat(running.read().text()).startsWith("ERR Script killed by user with SCRIPT KILL");
    }
    call(at, "DEL", "jobs");
  }

  @Test
  void writesDoNotCountTowardTheLimitForLuaValues() throws IOException {
    Launcher small = Launcher.ofCheckout().withJvmOptions("-Xmx256m");
    try (TestServer server =
        TestServer.startIn(small, TestDirectory.of("scripts-writes"), "--save", "")) {
      String fill =
          "for i = 1, 9e3 do redis.call('rpush', 'list', string.rep('x', 1e4)) end return redis.call('llen', 'list')";
      assertThat(call(server.address(), "EVAL", fill, "0")).isEqualTo(new Reply.Number(9_000));
    }
  }

  @Test
  void aServerOutlivesScriptsThatFillItsMemory() throws IOException {
    try (TestServer server = TestServer.start("scripts-memory", "--maxmemory", "50mb");
        RespClient running = connect(server.address())) {
      Address at = server.address();
      call(at, "SETRANGE", "large", "200000", "x");
      String hoard = "local t = {} while true do t[#t + 1] = redis.call('get', 'large') end";
      assertThat(running.call("EVAL", hoard, "0").text()).contains("not enough memory");

      String overwrite =
          "local v = string.rep('x', 1e5) for i = 1, 3e3 do redis.call('set', 'k', v) end return 1";
      assertThat(running.call("EVAL", overwrite, "0")).isEqualTo(new Reply.Number(1));

      assertThat(running.call("EVAL", ENDLESS_PUSH, "1", "list").text())
          .startsWith("ERR Script killed: not enough memory. Its writes remain.");
      String retry = "redis.call('del', 'k') " + ENDLESS_PUSH;
      assertThat(running.call("EVAL", retry, "1", "list").text()).startsWith("OOM ");
      String move = "return redis.call('rpush', 'done', redis.call('lpop', 'list'))";
      assertThat(running.call("EVAL", move, "0")).isEqualTo(new Reply.Number(1));
      assertThat(call(at, "DEL", "list")).isEqualTo(new Reply.Number(1));
    }
  }

  @Test
  void aMasterWhoseScriptFillsItsMemoryHandsOverAndKeepsRunning() throws IOException {
    try (TestDeployment cluster =
            TestDeployment.startSmall("scripts-handover", 1, "maxmemory=50mb");
        RespClient client = cluster.connect()) {
      client.require("RPUSH", "list", "kept");
      cluster.awaitReady();
      Address first = cluster.masterOf(0);

      assertThat(client.call("EVAL", ENDLESS_PUSH, "1", "list").text()).startsWith("UNKNOWN ");

      // Readiness needs the old master's process, and its resync.
      cluster.awaitReady();
      assertThat(cluster.masterOf(0)).isNotEqualTo(first);
      assertThat(client.call("RPUSH", "list", "later")).isEqualTo(new Reply.Number(2));
    }
  }

  @Test
  void scriptsLoadedThroughTheProxyRunOnEveryShard(TestDeployment cluster) throws IOException {
    try (RespClient client = cluster.connect()) {
      String sha = client.require("SCRIPT", "LOAD", "return redis.call('incr', KEYS[1])").text();
      for (int i = 0; i < 20; i++) {
        assertThat(client.call("EVALSHA", sha, "1", "k" + i).text()).isEqualTo("1");
      }
      client.require("EVAL", "return KEYS[1]", "1", "a");
      String ofEval = "4a2267357833227dd98abdedb8cf24b15a986445";
      assertThat(client.call("SCRIPT", "EXISTS", sha).items().getFirst().text()).isEqualTo("1");
      for (int i = 0; i < 20; i++) {
        assertThat(client.call("EVALSHA", ofEval, "1", "k" + i).text()).isEqualTo("k" + i);
      }
      client.require("FUNCTION", "LOAD", LIBRARY);
      for (int i = 0; i < 20; i++) {
        assertThat(client.call("FCALL", "hit", "1", "k" + i, "1").text()).isEqualTo("2");
      }
      assertUndeclaredKeysWork(client);
      assertBusyDuringALongScript(cluster, client);
      // Replication is asynchronous, and the replicas need the function.
      cluster.awaitReady();
      cluster.kill(cluster.nodeOfMaster(0));
      assertKnown(client, sha);
      Running proxy = cluster.state().members(ProcessRole.PROXY).getFirst();
      cluster.kill(proxy);
      cluster.restart(proxy);
      // The proxy answers PING itself, even before it knows the topology.
      await()
          .atMost(WAIT_TIMEOUT)
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> call(cluster.proxy(), "DBSIZE") instanceof Reply.Number);
      try (RespClient other = cluster.connect()) {
        assertKnown(other, sha);
      }
    }
  }

  /** The keys b and a are on the first and the last shard. */
  private static void assertBusyDuringALongScript(TestDeployment cluster, RespClient running)
      throws IOException {
    running.require("CONFIG", "SET", "busy-reply-threshold", "50");
    running.send("EVAL", "while true do end", "1", "b");
    running.send("INCR", "b");
    running.flush();
    try (RespClient other = cluster.connect()) {
      await().atMost(WAIT_TIMEOUT).until(() -> other.call("TYPE", "b").text().startsWith("BUSY "));
      // Each RESP version and confirmation policy has its own upstream connection.
      for (String setup : List.of("PING", "SELECT 1", "CLIENT CONFIRM replica")) {
        other.require(setup.split(" "));
        for (String command :
            List.of("INCR b", "MGET a b", "RENAME a b", "BLPOP b 0", "BLPOP a b 0")) {
          assertThat(other.call(command.split(" ")).text())
              .as(setup + ", " + command)
              .startsWith("BUSY ");
        }
        other.require("MULTI");
        other.require("INCR", "b");
        assertThat(other.call("EXEC").text()).matches("EXECABORT .*: BUSY .*");
      }
      assertThat(other.call("TYPE", "a").text()).isEqualTo("none");
      assertThat(other.call("SCRIPT", "KILL").text()).isEqualTo("OK");
    }
    assertThat(running.read().text()).startsWith("ERR Script killed");
    assertThat(running.read()).isEqualTo(new Reply.Number(1));
    running.require("CONFIG", "SET", "busy-reply-threshold", "5000");
  }

  /**
   * Checks that every shard has the script and the function. A write that was in flight when its
   * master failed may return UNKNOWN.
   */
  private static void assertKnown(RespClient client, String sha) throws IOException {
    for (int i = 0; i < 20; i++) {
      assertThat(client.call("EVALSHA", sha, "1", "k" + i).text()).matches("\\d+|UNKNOWN .*");
      assertThat(client.call("FCALL", "hit", "1", "k" + i, "1").text()).matches("\\d+|UNKNOWN .*");
    }
  }

  /** A script reaches undeclared keys of any shard and database, and takes effect once. */
  private static void assertUndeclaredKeysWork(RespClient client) throws IOException {
    String push = "redis.call('rpush', KEYS[1], 'x') ";
    String read = "for i = 1, 50 do redis.call('get', 'any' .. i) end";
    client.require("EVAL", push + read, "1", "own");
    assertThat(client.call("LLEN", "own").text()).isEqualTo("1");
    client.require("EVAL", push + "redis.call('select', 1) " + read, "1", "own");
    assertThat(client.call("LLEN", "own").text()).isEqualTo("2");
    Reply random = client.require("EVAL", push + "return redis.call('randomkey')", "1", "own");
    assertThat(client.call("EXISTS", random.text()).text()).isEqualTo("1");
    assertThat(client.call("LLEN", "own").text()).isEqualTo("3");
  }
}
