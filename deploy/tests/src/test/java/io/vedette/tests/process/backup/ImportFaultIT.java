package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Imports from Redis over failing connections, and with values that RESTORE cannot deliver. */
@BorrowsCluster(ClusterKind.CONTAINER)
class ImportFaultIT {
  private static final int KEYS = 8;

  /** Shared by the tests, because starting it takes longer than most imports. */
  private static TestServer server;

  @BeforeAll
  static void startServer() {
    server = TestServer.startIn(TestDirectory.of("import-faults"), "--proto-max-bulk-len", "1mb");
  }

  @BeforeEach
  void emptyServer() throws IOException {
    try (RespClient client = server.connect()) {
      client.require("FLUSHALL");
    }
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  private static RealRedis startSource(String name) {
    return RealRedis.start(name, "--repl-backlog-size", "64mb");
  }

  private static ExternalProgram.Output runImport(Address from, Address to, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("import", "--from", "redis://" + from, "--to", to.toString()));
    arguments.addAll(List.of(options));
    return Launcher.ofCheckout().run(WAIT_TIMEOUT, arguments);
  }

  private static String requireImport(Address from, Address to, String... options) {
    ExternalProgram.Output output = runImport(from, to, options);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  /** Makes writes that are not idempotent, until the source rejects them. */
  private static void writeUntilRejected(RealRedis source) {
    try (RespClient client = source.connect()) {
      for (int i = 0; ; i++) {
        int n = i % KEYS;
        for (String command :
            List.of(
                "INCR counter" + n,
                "RPUSH list" + n + " " + i,
                "XADD stream" + n + " * i " + i,
                "LMOVE list" + n + " list" + i % 5 + " LEFT RIGHT",
                "MULTI",
                "INCR counter" + i % 3,
                "RPUSH list" + i % 7 + " " + i,
                "EXEC",
                i % 20 == 0 ? "SORT list0 BY counter* STORE sorted" : "PING",
                // Limits the rate to what cross-shard transactions manage on a busy machine.
                "WAIT 2 20")) {
          if (client.call(command.split(" ")) instanceof Reply.Failure(String message)) {
            assertThat(message).contains("NOREPLICAS");
            return;
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertSame(RespClient source, RespClient target, String command)
      throws IOException {
    assertThat(target.require(command.split(" ")))
        .as(command)
        .isEqualTo(source.require(command.split(" ")));
  }

  private static void switchUnderLoad(
      RealRedis redis, FaultyRelay from, FaultyRelay to, RespClient target, String... options)
      throws IOException {
    from.cutAt("SCAN", 3).cutAt("30000\r\n$5\r\nWRITE", 1).cutAt("\n1000000\r", 1);
    to.cutAt("RESTORE", 3).cutAt("MGET", 2);
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(() -> writeUntilRejected(redis), Thread::startVirtualThread);
    try (RespClient source = redis.connect()) {
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> source.call("EXISTS", "counter7").text().equals("1"));
      String output = requireImport(from.address(), to.address(), options);
      load.join();
      assertThat(from.cutsLeft() + to.cutsLeft()).as(output).isZero();
      assertSame(source, target, "DBSIZE");
      assertSame(source, target, "LRANGE sorted 0 -1");
      for (int n = 0; n < KEYS; n++) {
        assertSame(source, target, "GET counter" + n);
        assertSame(source, target, "LRANGE list" + n + " 0 -1");
        assertSame(source, target, "XRANGE stream" + n + " - +");
      }
    }
  }

  private static void replicateWithCuts(String name, Address address, RespClient target)
      throws IOException {
    try (RealRedis redis = startSource(name);
        FaultyRelay from = new FaultyRelay(redis.address());
        FaultyRelay to = new FaultyRelay(address)) {
      from.cutAt("redis-bits", 2).cutAt("LMOVE", 10);
      // The verification waits, so that the import does not end before the last cut.
      to.cutAt("INCR", 10)
          .delayCutRequestsUntil("RESTORE")
          .holdUntil("MGET", () -> from.cutsLeft("LMOVE") + to.cutsLeft("INCR") == 0);
      switchUnderLoad(redis, from, to, target, "--switch");
    }
  }

  @Test
  void replicationToAServerSurvivesDroppedConnections() throws Exception {
    try (RespClient target = server.connect()) {
      replicateWithCuts("import-cut-server-source", server.address(), target);
    }
  }

  @Test
  void replicationToAProxySurvivesDroppedConnections(TestDeployment cluster) throws Exception {
    try (RespClient target = cluster.connect()) {
      replicateWithCuts("import-cut-proxy-source", cluster.proxy(), target);
    }
  }

  @Test
  void scanningSurvivesDroppedConnectionsAndAnInfoWithoutKeyspace() throws Exception {
    try (RealRedis redis = startSource("import-cut-scan-source");
        FaultyRelay from = new FaultyRelay(redis.address());
        FaultyRelay to = new FaultyRelay(server.address());
        RespClient target = server.connect()) {
      from.cutAt("DUMP\r\n$5\r\nlist", 10).replace("\nkeyspace\r", "\nnonesuch\r");
      to.cutAt("SET\r\n$8\r\ncounter", 10).delayCutRequestsUntil("RESTORE");
      switchUnderLoad(redis, from, to, target, "--scan", "--switch");
    }
  }

  /**
   * A TTL extension may be in transit even if the target is in sync, so only the source may expire
   * keys.
   */
  @Test
  void nothingExpiresOnTheTargetUntilTheImportEnds() throws Exception {
    AtomicBoolean isComparing = new AtomicBoolean();
    AtomicBoolean mayCompare = new AtomicBoolean();
    try (RealRedis redis = startSource("import-expiry-source");
        FaultyRelay to = new FaultyRelay(server.address());
        RespClient source = redis.connect();
        RespClient target = server.connect()) {
      source.require("SET", "key", "value");
      to.holdUntil("MGET", () -> isComparing.getAndSet(true) && mayCompare.get());
      CompletableFuture<String> done =
          CompletableFuture.supplyAsync(
              () -> requireImport(redis.address(), to.address(), "--switch", "--replace"),
              Thread::startVirtualThread);
      try {
        await().atMost(WAIT_TIMEOUT).untilTrue(isComparing);
        target.require("SET", "expired", "value", "PXAT", "1");
        await()
            .during(Duration.ofMillis(300))
            .until(() -> target.call("GET", "expired").is("value"));
      } finally {
        mayCompare.set(true);
        done.join();
      }
      assertThat(target.call("EXISTS", "expired").text()).isEqualTo("0");
    }
  }

  @Test
  void valuesAboveTheTargetsLimitAreWrittenInPieces() throws Exception {
    try (RealRedis redis = startSource("import-large-source");
        FaultyRelay to = new FaultyRelay(server.address());
        RespClient source = redis.connect();
        RespClient target = server.connect()) {
      source.require("CONFIG", "SET", "rdbcompression", "no");
      source.require(
          "EVAL",
          """
          for i = 1, 1200 do
            local x = i .. string.rep('x', 1000)
            redis.call('rpush', 'list', x) redis.call('sadd', 'set', x)
            redis.call('hset', 'hash', i, x) redis.call('zadd', 'zset', i / 7, x)
            redis.call('xadd', 'stream', i, 'field' .. i % 3, x)
          end\
          """,
          "0");
      for (String command :
          List.of(
              "ZADD zset -inf low +inf high",
              "EXPIRE hash 100000",
              "XGROUP CREATE stream group 0",
              "XGROUP CREATECONSUMER stream group idle",
              "XREADGROUP GROUP group reader COUNT 9 STREAMS stream >",
              "XGROUP CREATE stream done 0",
              "XREADGROUP GROUP done reader NOACK STREAMS stream >",
              "XTRIM stream MINID 3",
              "XDEL stream 5-0 1200-0")) {
        source.require(command.split(" "));
      }
      to.cutAt("RPUSH", 1);
      requireImport(redis.address(), to.address(), "--once");
      for (String command :
          List.of(
              "LRANGE list 0 -1",
              "SCARD set",
              "HMGET hash 1 1200",
              "PEXPIRETIME hash",
              "ZRANGE zset 0 -1",
              "XRANGE stream - +",
              "XPENDING stream group",
              "XINFO GROUPS stream")) {
        assertSame(source, target, command);
      }
    }
  }

  @Test
  void failedPreconditionsAreReportedBeforeAnyKeyIsCopied() throws Exception {
    try (RealRedis redis = startSource("import-obstacles-source");
        RealRedis other = startSource("import-obstacles");
        RespClient source = redis.connect();
        RespClient target = other.connect()) {
      source.require("SET", "key", "value");
      source.require("ACL", "SETUSER", "default", "-client|unpause");
      assertThat(runImport(redis.address(), other.address(), "--switch").text())
          .contains("--switch is not possible", "CLIENT UNPAUSE");
      String missing = TestDirectory.of("import-spool").resolve("missing").toString();
      assertThat(runImport(redis.address(), other.address(), "--once", "--spool", missing).text())
          .contains("no such directory", "--spool");
      assertThat(target.call("DBSIZE").text()).isEqualTo("0");
    }
  }

  /** The relay gives a stream the type byte of an encoding that does not exist yet. */
  @Test
  void anUnknownEncodingFallsBackToTheCommandsOfItsType() throws Exception {
    try (RealRedis redis = startSource("import-newer-source");
        RealRedis other = startSource("import-newer");
        FaultyRelay from = new FaultyRelay(redis.address());
        RespClient source = redis.connect();
        RespClient target = other.connect()) {
      for (String command :
          List.of(
              "XADD stream 1 a b",
              "XADD stream 2 c d",
              "XGROUP CREATE stream group 0",
              "XREADGROUP GROUP group reader STREAMS stream >",
              "XDEL stream 2-0")) {
        source.require(command.split(" "));
      }
      char type = source.withBytes().require("DUMP", "stream").text().charAt(0);
      from.replace(type + "\6stream", "c\6stream").replace("\r\n" + type + "\1\20", "\r\nc\1\20");
      assertThat(requireImport(from.address(), other.address(), "--once"))
          .contains("cannot read the snapshot, copying key by key");
      assertSame(source, target, "XRANGE stream - +");
      assertSame(source, target, "XPENDING stream group");
      assertSame(source, target, "XINFO GROUPS stream");
    }
  }
}
