package io.vedette.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

class VedetteTest {
  private static final int SEVERAL = 5;
  private static final int WAIT_TIMEOUT_MS = 30_000;

  @Test
  void multipleServersRunWithIndependentOptions() {
    try (Vedette plain = Vedette.start();
        Vedette closed = Vedette.with("requirepass", "a b").with("maxmemory", "10mb").start();
        Jedis one = client(plain);
        Jedis two = client(closed)) {
      one.set("key", "one");
      assertThatThrownBy(() -> two.get("key")).hasMessageStartingWith("NOAUTH");
      two.auth("a b");
      assertThat(two.get("key")).isNull();
      assertThat(two.configGet("maxmemory")).containsEntry("maxmemory", "10485760");
      two.set("key", "two");
      closed.flush();
      assertThat(two.get("key")).isNull();
      assertThat(one.get("key")).isEqualTo("one");
    }
  }

  @Test
  void leavesNoThreadAndNoFile() {
    Vedette.start().close();
    List<Path> directories = new ArrayList<>();
    for (int i = 0; i < SEVERAL; i++) {
      try (Vedette redis = Vedette.start();
          Jedis client = client(redis)) {
        directories.add(Path.of(client.configGet("dir").get("dir")));
        assertThat(directories.getLast()).isDirectory();
        assertThat(client.incr("starts")).isOne();
        if (i == 0) {
          client.save();
        }
      }
    }
    assertThat(directories).noneMatch(Files::exists);
    await().until(VedetteTest::threads, List::isEmpty);
  }

  @Test
  void shutdownStopsOnlyTheServer() {
    try (Vedette redis = Vedette.start();
        Jedis client = client(redis)) {
      assertThatThrownBy(() -> client.sendCommand(() -> "SHUTDOWN".getBytes()))
          .isInstanceOf(JedisConnectionException.class)
          .hasMessageContaining("end of stream");
      await().until(() -> isGone(redis));
    }
  }

  @Test
  void persistsDataAcrossRestartsWhenConfigured(@TempDir Path directory) {
    VedetteOptions options =
        Vedette.with("dir", directory.toString()).with("appendonly", "yes").with("save", "");
    for (int i = 1; i <= 2; i++) {
      try (Vedette redis = options.start();
          Jedis client = client(redis)) {
        assertThat(client.incr("starts")).isEqualTo(i);
      }
    }
  }

  @Test
  void rejectsProcessWideDirectives() {
    assertThatThrownBy(() -> Vedette.with("logfile", "log").start())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'logfile' affects the whole process");
    try (Vedette redis = Vedette.start();
        Jedis client = client(redis)) {
      assertThatThrownBy(() -> client.configSet("loglevel", "debug"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageContaining("affects the whole process");
    }
  }

  @Test
  void reportsWhyItCannotStart(@TempDir Path directory) throws IOException {
    assertThatThrownBy(() -> Vedette.with("maxmemory", "much").start())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("maxmemory");
    Path snapshot = Files.writeString(directory.resolve("dump.rdb"), "REDIS nonsense");
    assertThatThrownBy(() -> Vedette.with("dir", directory.toString()).start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(snapshot.toString());
    await().until(VedetteTest::threads, List::isEmpty);
  }

  /** Eager compilation ensures that errors are logged even if a library is never called. */
  @Test
  void compilesTheLibrariesOfANewerSnapshotBeforeTheirFirstUse(@TempDir Path directory)
      throws IOException {
    String library = "#!lua name=a\nserver.register_function('f', function() end)";
    String rdb = "VALKEY081\u00f5" + (char) library.length() + library + "\u00ff" + "\0".repeat(8);
    Files.writeString(directory.resolve("dump.rdb"), rdb, StandardCharsets.ISO_8859_1);
    try (Vedette redis = Vedette.with("dir", directory.toString()).start();
        Jedis client = client(redis)) {
      await().until(() -> client.info("memory").contains("number_of_functions:1"));
    }
  }

  /** Uses a long timeout, because the first SAVE in a JVM waits for the actor system. */
  private static Jedis client(Vedette redis) {
    return new Jedis(redis.host(), redis.port(), WAIT_TIMEOUT_MS);
  }

  private static boolean isGone(Vedette redis) {
    try (Jedis client = client(redis)) {
      client.ping();
      return false;
    } catch (JedisConnectionException _) {
      return true;
    }
  }

  /** Returns the names of the running server threads. */
  private static List<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.matches("(vedette|loop|alarm|globalEvent).*"))
        .toList();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
  void aClosedServerKeepsNoFileOpen(@TempDir Path directory) throws IOException {
    Vedette.with("appendonly", "yes").with("dir", directory.toString()).start().close();
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      assertThat(descriptors.map(VedetteTest::targetOf))
          .noneMatch(it -> it.startsWith(directory.toString()));
    }
  }

  private static String targetOf(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException _) {
      return "closed meanwhile";
    }
  }
}
