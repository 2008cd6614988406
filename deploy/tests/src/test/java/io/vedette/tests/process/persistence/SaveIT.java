package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static io.vedette.tests.process.Servers.digest;
import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.Directories;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests each trigger of a snapshot, and failed saves, each in its own process. */
class SaveIT {
  /** So many keys that saving them takes some tenths of a second. */
  private static final String LARGE = "300000";

  /** A save can finish before the test observes it, so it is retried. */
  private static final int SAVES_TRIED = 20;

  private TestServer server;
  private Path dump;

  private RespClient start(String name, String... directives) throws IOException {
    String[] all = new String[directives.length + 2];
    all[0] = "--enable-debug-command";
    all[1] = "yes";
    System.arraycopy(directives, 0, all, 2, directives.length);
    server = TestServer.start("save-" + name, all);
    RespClient client = server.connect();
    dump = Path.of(client.call("CONFIG", "GET", "dir").items().get(1).text(), "dump.rdb");
    assertThat(client.call("DEBUG", "POPULATE", "2000", "key", "300").text()).isEqualTo("OK");
    assertThat(client.call("SET", "expiring", "x", "EX", "1000").text()).isEqualTo("OK");
    assertThat(dump).doesNotExist();
    return client;
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  private void awaitDump() {
    assertThat(Await.until(WAIT_TIMEOUT, () -> Files.exists(dump))).as("a dump").isTrue();
  }

  /** Checks that the dump is valid and that redis-server loads the same data from it. */
  private void assertDumpHolds(String digest) throws IOException {
    RealTools.require("redis-check-rdb", "redis-server");
    assertThat(RealTools.run(List.of("redis-check-rdb", dump.toString())).ofSuccess())
        .contains("RDB looks OK");
    try (RealRedis redis =
            RealRedis.start(
                "save-redis-" + dump.getParent().getFileName(),
                "--dir",
                dump.getParent().toString(),
                "--enable-debug-command",
                "yes");
        RespClient client = redis.connect()) {
      assertThat(digest(client)).isEqualTo(digest);
    }
  }

  @Test
  void bgsave() throws IOException {
    try (RespClient client = start("bgsave", "--save", "")) {
      String digest = digest(client);
      assertThat(client.call("BGSAVE").text()).isEqualTo("Background saving started");
      client.call("SET", "later", "is not in it");
      awaitDump();
      assertDumpHolds(digest);
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(client.call("INFO", "persistence").text())
                  .contains("rdb_last_bgsave_status:ok", "rdb_saves:1")
                  .contains("rdb_changes_since_last_save:1"));
    }
  }

  @Test
  void saveBlocksOtherClientsUntilItFinishes() throws IOException {
    try (RespClient client = start("save", "--save", "");
        RespClient other = server.connect()) {
      assertThat(client.call("DEBUG", "POPULATE", LARGE, "large", "300").text()).isEqualTo("OK");
      String digest;
      boolean isAskedBeforeTheEnd;
      int tried = 0;
      do {
        Files.deleteIfExists(dump);
        digest = digest(client);
        client.send("SAVE");
        client.flush();
        assertThat(Await.until(WAIT_TIMEOUT, () -> isSaving() || Files.exists(dump))).isTrue();
        other.send("SET", "k", "v" + tried);
        other.flush();
        isAskedBeforeTheEnd = !Files.exists(dump);
        assertThat(other.read().text()).isEqualTo("OK");
        assertThat(dump).as("answered after the end of the save").exists();
        assertThat(client.read().text()).isEqualTo("OK");
        tried++;
      } while (!isAskedBeforeTheEnd && tried < SAVES_TRIED);
      assertThat(isAskedBeforeTheEnd).as("asked before the end of the save").isTrue();
      assertDumpHolds(digest);
      assertThat(digest(client)).isNotEqualTo(digest);
    }
  }

  /** Returns whether a temporary dump file exists. */
  private boolean isSaving() {
    try (Stream<Path> files = Files.list(dump.getParent())) {
      return files.anyMatch(file -> file.getFileName().toString().startsWith("temp-"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void debugReloadPreservesTheData() throws IOException {
    try (RespClient client = start("reload", "--save", "", "--rdbcompression", "no")) {
      String digest = digest(client);
      assertThat(client.call("DEBUG", "RELOAD").text()).isEqualTo("OK");
      assertThat(digest(client)).isEqualTo(digest);
      assertDumpHolds(digest);
    }
  }

  @Test
  void aSavePointTriggersASnapshot() throws IOException {
    try (RespClient client = start("point", "--save", "")) {
      String digest = digest(client);
      assertThat(client.call("CONFIG", "SET", "save", "1 1").text()).isEqualTo("OK");
      awaitDump();
      assertDumpHolds(digest);
    }
  }

  @Test
  void flushAllWithSavePointsWritesAnEmptySnapshot() throws IOException {
    try (RespClient client = start("flushall")) {
      assertThat(client.call("FLUSHALL").text()).isEqualTo("OK");
      awaitDump();
      assertDumpHolds(digest(client));
      assertThat(client.call("DBSIZE").text()).isEqualTo("0");
    }
  }

  @Test
  void shutdown() throws IOException {
    try (RespClient client = start("shutdown")) {
      String digest = digest(client);
      client.send("SHUTDOWN");
      client.flush();
      assertThat(Await.until(WAIT_TIMEOUT, () -> !server.process().isAlive())).isTrue();
      assertDumpHolds(digest);
    }
  }

  @Test
  void sigterm() throws IOException {
    try (RespClient client = start("sigterm")) {
      String digest = digest(client);
      server.terminate();
      assertDumpHolds(digest);
    }
  }

  @Test
  void redisCliDownloadsASnapshotAndFunctions() throws IOException {
    try (RespClient client = start("sync", "--save", "")) {
      RealTools.require("redis-cli", "redis-tools");
      String digest = digest(client);
      RealTools.run(List.of("redis-cli", "-p", server.port(), "--rdb", dump.toString()))
          .ofSuccess();
      assertDumpHolds(digest);
      String library = "#!lua name=lib\nredis.register_function('f', function() return 1 end)";
      assertThat(client.call("FUNCTION", "LOAD", library).text()).isEqualTo("lib");
      Path functions = dump.resolveSibling("functions.rdb");
      RealTools.run(
              List.of("redis-cli", "-p", server.port(), "--functions-rdb", functions.toString()))
          .ofSuccess();
      assertThat(Files.readString(functions, StandardCharsets.ISO_8859_1))
          .contains("#!lua name=lib")
          .doesNotContain("key:");
    }
  }

  @Test
  void aSaveThatFailsStopsWritesAndKeepsTheProcess() throws IOException {
    try (RespClient client = start("fails", "--save", "900 1")) {
      Path away = dump.getParent().resolveSibling("save-fails-away");
      Directories.delete(away);
      Files.move(dump.getParent(), away);
      // The server would create a missing directory again.
      Files.createFile(dump.getParent());
      assertThat(client.call("SHUTDOWN").text())
          .isEqualTo("ERR Errors trying to SHUTDOWN. Check logs.");
      assertThat(client.call("SET", "k", "v").text()).as("who asked knows").isEqualTo("OK");
      assertThat(client.call("BGSAVE").text()).isEqualTo("Background saving started");
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(client.call("SET", "k", "v").text())
                  .startsWith("MISCONF Redis is configured to save RDB snapshots"));
      assertThat(client.call("PING").text()).startsWith("MISCONF");
      assertThat(client.call("GET", "key:1").text()).startsWith("value:1");
      Files.delete(dump.getParent());
      Files.move(away, dump.getParent());
      assertThat(client.call("SAVE").text()).isEqualTo("OK");
      assertThat(client.call("SET", "k", "v").text()).isEqualTo("OK");
    }
  }

  @Test
  void shutdownWaitsForReplicasAndCanBeAborted() throws IOException {
    try (RespClient client = start("lagging", "--save", "", "--shutdown-timeout", "100");
        TestServer replica =
            TestServer.start(
                "save-lagging-replica", "--replicaof", server.address().host(), server.port());
        RespClient other = server.connect()) {
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> info(other, "replication", "slave0").contains("state=online"));
      replica.pause();
      client.call("SET", "not", "there yet");
      client.send("SHUTDOWN");
      client.flush();
      server.awaitLog("Waiting for replicas");
      assertThat(other.call("GET", "key:1").text()).startsWith("value:1");
      assertThat(other.call("SHUTDOWN", "ABORT").text()).isEqualTo("OK");
      assertThat(client.read().text()).isEqualTo("ERR Errors trying to SHUTDOWN. Check logs.");
      assertThat(other.call("SET", "k", "v").text()).isEqualTo("OK");
      assertThat(other.call("SHUTDOWN", "ABORT").text()).isEqualTo("ERR No shutdown in progress.");
      replica.resume();
      server.terminate();
      try (RespClient follower = replica.connect()) {
        assertThat(follower.call("GET", "not").text()).isEqualTo("there yet");
      }
    }
  }
}
