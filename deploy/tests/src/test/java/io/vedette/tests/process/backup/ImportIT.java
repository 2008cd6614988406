package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.Content;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.SteadyWriter;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests an online import from Redis, including the cutover of its writers. */
class ImportIT {
  private static ExternalProgram.Output attempt(String url, Address to, String... options) {
    List<String> words = new ArrayList<>(List.of("import", "--from", url, "--to", to.toString()));
    words.addAll(List.of(options));
    return Launcher.ofCheckout().run(WAIT_TIMEOUT, words);
  }

  private static String importFrom(String url, Address to, String... options) {
    ExternalProgram.Output output = attempt(url, to, options);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  private static void writeEveryType(RespClient client) throws IOException {
    Content.write(client, "c");
    client.require("SELECT", "0");
    for (int i = 0; i < 300; i++) {
      client.require("RPUSH", "long list", "element " + i);
      client.require("HSET", "long hash", "field " + i, "x".repeat(i));
      client.require("ZADD", "long zset", Integer.toString(i % 7), "member " + i);
    }
    client.require("SADD", "numbers", "1", "2", "3");
    client.require("XADD", "stream", "1-1", "field", "value");
    client.require("XGROUP", "CREATE", "stream", "group", "0");
    client.require("XREADGROUP", "GROUP", "group", "ann", "STREAMS", "stream", ">");
    client.require("SET", "\u00e4 \"key\"\r\n", "any name");
  }

  @Test
  void aSettingThatTheTargetRefusesStopsTheImportBeforeTheData() throws Exception {
    try (RealRedis source =
            RealRedis.startReference("import-newer", "--maxmemory-policy", "allkeys-lrm");
        TestServer target =
            TestServer.start(
                "import-restricted", "--user", "default on nopass ~* &* +@all -config|set")) {
      Servers.call(source.address(), "SET", "k", "v");
      ExternalProgram.Output output =
          Launcher.ofCheckout()
              .run(
                  WAIT_TIMEOUT,
                  List.of(
                      "import",
                      "--from",
                      "redis://" + source.address(),
                      "--to",
                      target.address().toString(),
                      "--copy-settings"));
      assertThat(output.text()).contains("the target rejected maxmemory-policy");
      assertThat(Servers.call(target.address(), "EXISTS", "k")).isEqualTo(new Reply.Number(0));
    }
  }

  /** Redis 8 always loads the module of vector sets. */
  @Test
  void moduleDataStopsTheImportBeforeItCopiesAnything() throws Exception {
    try (RealRedis source =
            RealRedis.startReference("import-modules", "--repl-diskless-sync-delay", "0");
        TestServer target = TestServer.start("import-modules-target");
        RespClient there = source.connect();
        RespClient here = target.connect()) {
      String url = "redis://" + source.address();
      there.require("SET", "k", "v");
      there.require("ACL", "SETUSER", "shop", "on");
      assertThat(importFrom(url, target.address(), "--check", "--switch", "--copy-settings"))
          .contains("modules of the source: vectorset", "the user 'shop'", "the import can start");

      there.require("VADD", "points", "VALUES", "2", "1", "1", "p");
      ExternalProgram.Output refused =
          attempt(url, target.address(), "--switch", "--copy-settings");
      assertThat(refused.status()).as(refused.text()).isOne();
      assertThat(refused.text()).contains("VADD", "key 'points'", "--skip-modules");
      assertThat(here.call("DBSIZE")).isEqualTo(new Reply.Number(0));
      assertThat(here.call("ACL", "USERS").items()).hasSize(1);

      assertThat(importFrom(url, target.address(), "--switch", "--skip-modules"))
          .contains(
              "skipped the values of module 'vectorset', such as key 'points'", "cutover complete");
    }
  }

  @Test
  void writersCutOverAndTheSourceCanReplicateFromTheTarget() throws Exception {
    try (RealRedis redis = RealRedis.start("import-source");
        TestServer server = TestServer.start("import-target");
        RespClient there = redis.connect();
        RespClient here = server.connect()) {
      writeEveryType(there);
      SteadyWriter writer = SteadyWriter.start(redis.address(), "steady", 200_000);
      writer.awaitMore(100);
      there.require("ACL", "SETUSER", "shop", "on", ">word", "~shop:*", "+@all", "(~log:* +get)");
      there.require("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
      String text =
          importFrom("redis://" + redis.address(), server.address(), "--switch", "--copy-settings");
      writer.awaitRefusal();
      writer.stop();
      assertThat(writer.errors()).allMatch(error -> error.startsWith("NOREPLICAS"));
      assertThat(text).contains("sampled keys match", "copied the user 'shop'", "CONFIG REWRITE");
      assertThat(here.call("CONFIG", "GET", "maxmemory-policy"))
          .isEqualTo(there.call("CONFIG", "GET", "maxmemory-policy"));
      try (RespClient shop = server.connect()) {
        shop.require("AUTH", "shop", "word");
        shop.require("GET", "log:1");
        assertThat(shop.call("SET", "log:1", "x").text()).startsWith("NOPERM");
      }
      assertThat(Content.of(here)).containsAllEntriesOf(Content.of(there));
      assertThat(here.call("DBSIZE")).isEqualTo(there.call("DBSIZE"));
      assertThat(here.call("XPENDING", "stream", "group"))
          .isEqualTo(there.call("XPENDING", "stream", "group"));

      // Test the reverse direction.
      here.require("SET", "written", "here");
      there.require("CONFIG", "SET", "min-replicas-to-write", "0");
      there.require("REPLICAOF", "127.0.0.1", Integer.toString(server.address().port()));
      await().atMost(WAIT_TIMEOUT).until(() -> there.call("GET", "written").is("here"));
    }
  }

  /** The snapshot takes 2 s, so a lock's initial TTL has passed when it reaches the target. */
  @Test
  void nothingExpiresUntilTheTargetIsInSync() throws Exception {
    try (RealRedis redis =
            RealRedis.start(
                "import-slow",
                "--repl-diskless-sync-delay",
                "0",
                "--rdb-key-save-delay",
                "100000");
        TestServer server = TestServer.start("import-slow-target");
        RespClient there = redis.connect();
        RespClient here = server.connect()) {
      there.require("EVAL", "for i = 1, 20 do redis.call('set', i, i) end", "0");
      CompletableFuture<String> done =
          CompletableFuture.supplyAsync(
              () -> importFrom("redis://" + redis.address(), server.address(), "--once"));
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> !Servers.info(there, "stats", "total_forks").equals("0"));
      there.require(
          "EVAL",
          "redis.call('set', 'lock', 'mine', 'px', 500) redis.call('expire', 'lock', 3600)",
          "0");
      done.join();
      assertThat(here.call("GET", "lock").text()).isEqualTo("mine");
      here.require("SET", "over", "x", "PXAT", "1");
      assertThat(here.call("EXISTS", "over").text()).isEqualTo("0");
    }
  }

  @Test
  void scansKeysIfReplicationIsNotAllowed() throws Exception {
    try (RealRedis redis = RealRedis.start("import-scanned");
        TestServer server = TestServer.start("import-scanned-target");
        RespClient there = redis.connect();
        RespClient here = server.connect()) {
      writeEveryType(there);
      there.require(
          "FUNCTION",
          "LOAD",
          "#!lua name=l\nredis.register_function('f', function() return 7 end)");
      there.require("ACL", "SETUSER", "reader", "on", ">p@ss", "~*", "&*", "+@all", "-psync");
      String text =
          importFrom("redis://reader:p%40ss@" + redis.address(), server.address(), "--once");
      assertThat(text).contains("replication is not available, copying key by key");
      assertThat(text).containsOnlyOnce("warning: the user 'reader' is missing on the target");
      assertThat(here.call("ACL", "USERS").items()).hasSize(1);
      assertThat(here.call("FCALL", "f", "0").text()).isEqualTo("7");
      assertThat(here.call("DBSIZE")).isEqualTo(there.call("DBSIZE"));
      assertThat(here.call("PEXPIRETIME", "csoon").text()).isNotEqualTo("-1");
      assertThat(here.call("LRANGE", "long list", "0", "-1"))
          .isEqualTo(there.call("LRANGE", "long list", "0", "-1"));
    }
  }

  @Test
  void allMastersOfARedisClusterAreCopied() throws Exception {
    String[] clustered = {"--cluster-enabled", "yes"};
    try (RealRedis one = RealRedis.start("import-cluster-1", clustered);
        RealRedis other = RealRedis.start("import-cluster-2", clustered);
        TestServer server = TestServer.start("import-cluster-target");
        RespClient first = one.connect();
        RespClient second = other.connect();
        RespClient here = server.connect()) {
      first.require("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
      second.require("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
      second.require("CLUSTER", "SET-CONFIG-EPOCH", "2");
      first.require("CLUSTER", "MEET", "127.0.0.1", Integer.toString(other.address().port()));
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() ->
              first.call("CLUSTER", "SLOTS").items().size() == 2
                  && first.call("CLUSTER", "INFO").text().contains("cluster_state:ok")
                  && second.call("CLUSTER", "INFO").text().contains("cluster_state:ok"));
      int written = 0;
      for (int i = 0; i < 100; i++) {
        Reply reply = first.call("SET", "k" + i, "v" + i);
        if (reply instanceof Reply.Failure) {
          second.require("SET", "k" + i, "v" + i);
        }
        written++;
      }
      importFrom("redis://" + one.address(), server.address(), "--once");
      assertThat(here.call("DBSIZE").text()).isEqualTo(Integer.toString(written));
    }
  }
}
