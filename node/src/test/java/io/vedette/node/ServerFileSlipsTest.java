package io.vedette.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.testkit.FileSlip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Checks that an operator's slips with the files of a standalone server destroy no data. */
class ServerFileSlipsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String AOF = "appendonlydir";
  private static final List<String> TARGETS =
      List.of(
          "",
          AOF,
          AOF + "/appendonly.aof.manifest",
          AOF + "/appendonly.aof.2.base.rdb",
          AOF + "/appendonly.aof.2.incr.aof");

  @TempDir private Path parent;
  private Path dir;

  @BeforeEach
  void createDirectory() throws IOException {
    dir = Files.createDirectory(parent.resolve("data"));
  }

  private static VedetteOptions options(Path directory, String appendOnly) {
    return Vedette.with("dir", directory.toString()).with("appendonly", appendOnly);
  }

  private static Jedis client(Vedette server) {
    return new Jedis(server.host(), server.port(), (int) TIMEOUT.toMillis());
  }

  private static List<String> load(Path directory, String appendOnly) {
    try (Vedette server = options(directory, appendOnly).with("save", "").start();
        Jedis client = client(server)) {
      return client.lrange("list", 0, -1);
    }
  }

  private static void awaitRewrites(Jedis client, int count) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(TIMEOUT)
        .until(() -> client.info("persistence").contains("aof_rewrites:" + count));
  }

  /** Writes 1 to 3, and makes the slip with a copy that lacks the last write. */
  private void writeAndSlip(Jedis client, String target, FileSlip slip) throws IOException {
    client.rpush("list", "1");
    Path older = FileSlip.copy(dir, parent.resolve("older"));
    client.bgrewriteaof();
    awaitRewrites(client, 1);
    client.rpush("list", "2");
    if (target.endsWith(".incr.aof")) {
      FileSlip.copy(dir, older);
    }
    Files.writeString(older.resolve(TARGETS.get(3)), "a base that is still being written");
    client.rpush("list", "3");
    client.waitAOF(1, 0, 0);
    slip.apply(dir.resolve(target), older.resolve(target));
  }

  static Stream<Arguments> slips() {
    return TARGETS.stream()
        .flatMap(target -> Stream.of(FileSlip.values()).map(slip -> Arguments.of(target, slip)));
  }

  @ParameterizedTest
  @MethodSource("slips")
  void aCleanStopKeepsTheData(String target, FileSlip slip) throws IOException {
    try (Vedette server = options(dir, "yes").with("appendfsync", "no").start();
        Jedis client = client(server)) {
      writeAndSlip(client, target, slip);
    }
    assertThat(load(dir, "yes")).containsExactly("1", "2", "3");
    boolean leavesForeignFiles = slip == FileSlip.REPLACE || slip == FileSlip.OVERWRITE;
    assertThat(Files.exists(dir.resolve(AOF + ".kept-1"))).isEqualTo(leavesForeignFiles);
  }

  @ParameterizedTest
  @MethodSource("slips")
  void aRestartFindsWhatWaitAofConfirms(String target, FileSlip slip) throws IOException {
    try (Vedette server = options(dir, "yes").start();
        Jedis client = client(server)) {
      writeAndSlip(client, target, slip);
      client.rpush("list", "4");
      assertThat(client.waitAOF(1, 0, 0).getKey()).isOne();
      assertThat(loadAfterCrash()).containsExactly("1", "2", "3", "4");
    }
  }

  private List<String> loadAfterCrash() throws IOException {
    return load(FileSlip.copy(dir, parent.resolve("crashed")), "yes");
  }

  @Test
  void aReplyUnderAlwaysWaitsForTheNewFiles() throws IOException {
    try (Vedette server = options(dir, "yes").with("appendfsync", "always").start();
        Jedis client = client(server)) {
      writeAndSlip(client, AOF, FileSlip.DELETE);
      client.rpush("list", "4");
      assertThat(loadAfterCrash()).containsExactly("1", "2", "3", "4");
    }
  }

  @Test
  void anIdleServerNoticesByItself() throws IOException {
    try (Vedette server = options(dir, "yes").start();
        Jedis client = client(server)) {
      writeAndSlip(client, "", FileSlip.DELETE);
      awaitRewrites(client, 2);
      assertThat(loadAfterCrash()).containsExactly("1", "2", "3");
    }
  }

  @Test
  void writesAreRefusedOnlyUntilTheDirectoryCanBeCreated() throws IOException {
    try (Vedette server = options(dir, "yes").start();
        Jedis client = client(server)) {
      Path obstacle = Files.writeString(parent.resolve("obstacle"), "in the way");
      writeAndSlip(client, AOF, FileSlip.DELETE);
      FileSlip.moveOver(obstacle, dir.resolve(AOF));
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThatThrownBy(() -> client.set("key", "value"))
                  .hasMessageContainingAll("MISCONF", AOF, "create it as a writable directory"));
      Files.delete(dir.resolve(AOF));
      await().atMost(TIMEOUT).ignoreExceptions().until(() -> client.rpush("list", "4") > 0);
    }
    assertThat(load(dir, "yes")).containsExactly("1", "2", "3", "4");
  }

  @Test
  void aServerWithoutItsDirectorySavesAndStops() throws IOException {
    Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwx------"));
    try (Vedette server = options(dir, "no").with("save", "3600", "1").start();
        Jedis client = client(server)) {
      client.rpush("list", "1");
      FileSlip.DELETE.apply(dir, dir);
    }
    assertThat(load(dir, "no")).containsExactly("1");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dir)))
        .isEqualTo("rwx------");
  }

  @Test
  void aSnapshotThatIsCopiedInIsARestore() throws IOException {
    Path backup = parent.resolve("backup.rdb");
    try (Vedette server = options(dir, "no").start();
        Jedis client = client(server)) {
      client.rpush("list", "1");
      client.save();
      Files.copy(dir.resolve("dump.rdb"), backup);
      client.rpush("list", "2");
      client.save();
      FileSlip.OVERWRITE.apply(dir.resolve("dump.rdb"), backup);
    }
    assertThat(load(dir, "no")).containsExactly("1");
  }

  @Test
  void onlyServersWithTheSameAofExcludeEachOther() {
    try (Vedette first = options(dir, "yes").start();
        Vedette without = options(dir, "no").start();
        Vedette other = options(dir, "yes").with("appendfilename", "other.aof").start();
        Jedis client = client(first);
        Jedis late = client(without);
        Jedis neighbor = client(other)) {
      client.rpush("list", "1");
      assertThat(neighbor.rpush("list", "other")).isOne();
      assertThatThrownBy(() -> options(dir, "yes").start())
          .hasMessageContainingAll("in use", "pid " + ProcessHandle.current().pid());
      late.configSet("appendonly", "yes");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThatThrownBy(() -> late.set("a", "b")).hasMessageContaining("in use"));
      late.configSet("appendonly", "no");
      client.rpush("list", "2");
    }
    assertThat(load(dir, "yes")).containsExactly("1", "2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theAdviceForAnIgnoredSnapshotBringsItsDataBack(boolean hasEmptyAof) throws IOException {
    if (hasEmptyAof) {
      assertThat(load(dir, "yes")).isEmpty();
    }
    try (Vedette server = options(dir, "no").with("save", "3600", "1").start();
        Jedis client = client(server)) {
      client.rpush("list", "1");
    }
    VedetteOptions withAof = options(dir, "yes").with("save", "3600", "1");
    try (Vedette server = withAof.start();
        Jedis client = client(server)) {
      assertThat(client.dbSize()).isZero();
      assertThatThrownBy(client::save).hasMessageContaining("not loaded");
    }
    assertThat(load(dir, "no")).containsExactly("1");
    try (Vedette server = withAof.start();
        Jedis client = client(server)) {
      client.rpush("list", "after the start");
    }
    assertThat(dir.resolve("dump.rdb.kept-2")).doesNotExist();
    Files.delete(dir.resolve("dump.rdb"));
    Files.move(dir.resolve("dump.rdb.kept-1"), dir.resolve("dump.rdb"));
    try (Vedette server = options(dir, "no").start();
        Jedis client = client(server)) {
      client.configSet("appendonly", "yes");
    }
    assertThat(load(dir, "yes")).containsExactly("1");
    assertThat(loadKeptAof()).containsExactly("after the start");
  }

  private List<String> loadKeptAof() throws IOException {
    Path other = Files.createDirectory(parent.resolve("other"));
    Files.move(dir.resolve(AOF + ".kept-1"), other.resolve(AOF));
    return load(other, "yes");
  }

  @Test
  void anAofThatALoadedSnapshotSupersedesIsNotKept() {
    for (int start = 0; start < 2; start++) {
      try (Vedette server = options(dir, "no").with("save", "3600", "1").start();
          Jedis client = client(server)) {
        client.configSet("appendonly", "yes");
        client.rpush("list", "1");
      }
    }
    assertThat(dir.resolve(AOF + ".kept-1")).doesNotExist();
  }

  @Test
  void theTargetOfASymbolicLinkIsRestored() throws IOException {
    Path link = Files.createSymbolicLink(parent.resolve("link"), dir);
    try (Vedette server = options(link, "yes").start();
        Jedis client = client(server)) {
      writeAndSlip(client, "", FileSlip.DELETE);
    }
    assertThat(load(link, "yes")).containsExactly("1", "2", "3");
  }

  @Test
  void anEmptySnapshotIsNotKept() {
    for (int start = 0; start < 2; start++) {
      options(dir, "yes").with("save", "3600", "1").start().close();
    }
    assertThat(dir.resolve("dump.rdb")).exists();
    assertThat(dir.resolve("dump.rdb.kept-1")).doesNotExist();
  }

  @Test
  void filesWithoutAManifestAreKept() throws IOException {
    try (Vedette server = options(dir, "yes").start();
        Jedis client = client(server)) {
      client.rpush("list", "1");
    }
    Path manifest = Files.move(dir.resolve(TARGETS.get(2)), parent.resolve("manifest"));
    assertThat(load(dir, "yes")).isEmpty();
    Files.move(manifest, dir.resolve(AOF + ".kept-1/appendonly.aof.manifest"));
    assertThat(loadKeptAof()).containsExactly("1");
  }

  /** Release 0.10 left this state if it crashed during a repair. */
  @Test
  void aServerDoesNotStartEmptyBesideAnAofThatWasSetAside() throws IOException {
    try (Vedette server = options(dir, "yes").start();
        Jedis client = client(server)) {
      client.rpush("list", "1");
    }
    Files.move(dir.resolve(AOF), dir.resolve(AOF + ".kept-1"));
    Files.createDirectory(dir.resolve(AOF));

    assertThatThrownBy(() -> options(dir, "yes").start())
        .hasMessageContainingAll("no manifest", AOF + ".kept-1");

    Files.delete(dir.resolve(AOF));
    assertThat(load(dir, "yes")).isEmpty();
    assertThat(loadKeptAof()).containsExactly("1");
  }

  @Test
  void anAofThatAppearsWhileAppendonlyIsOffIsKept() throws IOException {
    Path source = Files.createDirectory(parent.resolve("source"));
    try (Vedette server = options(source, "yes").start();
        Jedis client = client(server)) {
      client.rpush("list", "foreign");
    }
    for (String start : List.of("first", "second")) {
      try (Vedette server = options(dir, "no").with("save", "3600", "1").start();
          Jedis client = client(server)) {
        client.rpush("list", start);
        if (start.equals("second")) {
          Files.move(source.resolve(AOF), dir.resolve(AOF));
          client.configSet("appendonly", "yes");
        }
      }
    }

    assertThat(load(dir, "yes")).containsExactly("first", "second");
    assertThat(loadKeptAof()).containsExactly("foreign");
  }

  @Test
  void growthBeforeARestartCountsTowardTheNextRewrite() {
    try (Vedette server = options(dir, "yes").start();
        Jedis client = client(server)) {
      client.set("key", "v".repeat(10_000));
    }
    try (Vedette server = options(dir, "yes").with("auto-aof-rewrite-min-size", "1kb").start();
        Jedis client = client(server)) {
      awaitRewrites(client, 1);
    }
  }
}
