package io.vedette.node.subsystem.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.engine.RecoveredAof;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofBlock;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.command.Commands;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.string.StringCommands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AofLoaderTest {
  private static final String ID = "a".repeat(40);
  private static final String OTHER_ID = "b".repeat(40);
  private static final String NAME = "appendonly.aof";

  @TempDir Path dir;
  private Path directory;
  private final List<String> warnings = new ArrayList<>();

  @BeforeEach
  void makeDirectory() throws IOException {
    directory = Files.createDirectories(dir.resolve("appendonlydir"));
  }

  private static Keyspace keyspace() {
    return new Keyspace(16, new Random(1), (database, key) -> {});
  }

  private static AofReplayer executor(Keyspace keyspace) {
    Commands commands = new Commands(CommandTable.standard());
    StringCommands.register(commands);
    KeyCommands.register(commands);
    return new ReplicationStreamExecutor(keyspace, commands, null, ShardClock.SYSTEM);
  }

  private RecoveredState load(boolean truncated) throws LoadException {
    return load(
        new DataFiles(
            dir.resolve("dump.rdb"),
            Optional.of(new AofLocation(directory, NAME, truncated)),
            false));
  }

  private RecoveredState loadOfMember(boolean appendOnly) throws LoadException {
    AofLocation aof = new AofLocation(directory, NAME, true);
    return load(DataFiles.ofMember(dir.resolve("dump.rdb"), aof, appendOnly));
  }

  private RecoveredState load(DataFiles files) throws LoadException {
    LoadObserver observer =
        new LoadObserver() {
          @Override
          public void onStart(long bytes) {}

          @Override
          public void onProgress(long bytes) {}

          @Override
          public void writerMemory(long bytes) {}

          @Override
          public void warning(String text) {
            warnings.add(text);
          }
        };
    return new DataLoader(
            new LoadRequest(
                files, AofLoaderTest::keyspace, AofLoaderTest::executor, () -> 1_000, () -> 0),
            observer)
        .load();
  }

  private static String command(String... words) {
    StringBuilder out = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      out.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return out.toString();
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static AofAnnotation.History head(String id, long offset, long epoch, int database) {
    return new AofAnnotation.History(id, offset, OTHER_ID, 77, epoch, database);
  }

  /** Builds an incremental AOF with a header and one block for each string. */
  private byte[] increment(AofAnnotation.History head, String... blocks) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    AofBlock block = new AofBlock(head.streamOffset());
    byte[] line = new byte[AofAnnotation.HISTORY_BYTES];
    out.write(line, 0, block.annotation(head, line, 0));
    out.write(line, 0, block.close(line, 0));
    for (String text : blocks) {
      byte[] bytes = ascii(text);
      block.stream(bytes, 0, bytes.length);
      out.writeBytes(bytes);
      out.write(line, 0, block.close(line, 0));
    }
    return out.toByteArray();
  }

  private static byte[] rdb(String id, long offset, String... keys) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, true);
    out.writeHeader();
    out.writeAux("repl-id", id);
    out.writeAux("repl-offset", Long.toString(offset));
    out.writeAux("repl-stream-db", "0");
    out.writeAux("vedette-epoch", "3");
    out.writeAux("aof-base", "1");
    out.selectDatabase(0, keys.length, 0);
    for (String key : keys) {
      byte[] k = ascii(key);
      out.string(k, 0, k.length, k, 0, k.length, RdbFormat.NO_EXPIRY);
    }
    out.finish();
    return bytes.toByteArray();
  }

  private Path file(String name, byte[] content) throws IOException {
    return Files.write(directory.resolve(name), content);
  }

  private void manifest(AofManifest manifest) throws IOException {
    file(AofManifest.fileName(NAME), manifest.toBytes());
  }

  private static AofManifest increments(int count) {
    AofManifest manifest = AofManifest.empty();
    for (int i = 0; i < count; i++) {
      manifest = manifest.withNextIncrement(NAME);
    }
    return manifest;
  }

  private static AofManifest baseAnd(int increments) {
    AofManifest manifest = increments(increments);
    return manifest.withBase(manifest.nextBase(NAME), increments);
  }

  private static boolean has(RecoveredState recovered, int database, String key) {
    byte[] bytes = ascii(key);
    return recovered.keyspace().database(database).peek(bytes, 0, bytes.length) != null;
  }

  /** Writes a snapshot, and an append-only file of epoch 3 that ends one SET after offset 1000. */
  private void snapshotBesideAof(long snapshotOffset, long snapshotAgeMs) throws IOException {
    file(NAME + ".1.base.rdb", rdb(ID, 1000, "base"));
    file(NAME + ".1.incr.aof", increment(head(ID, 1000, 3, 0), command("SET", "logged", "1")));
    manifest(baseAnd(1));
    Path rdb = Files.write(dir.resolve("dump.rdb"), rdb(ID, snapshotOffset, "saved"));
    Files.setLastModifiedTime(rdb, FileTime.fromMillis(System.currentTimeMillis() - snapshotAgeMs));
  }

  @Test
  void aMemberLoadsTheSnapshotThatIsNewerThanItsOldAof() throws Exception {
    snapshotBesideAof(5000, -60_000);
    for (boolean appendOnly : new boolean[] {true, false}) {
      RecoveredState recovered = loadOfMember(appendOnly);
      assertThat(has(recovered, 0, "saved")).as("appendonly %s", appendOnly).isTrue();
      assertThat(has(recovered, 0, "logged")).isFalse();
      assertThat(recovered.aof()).isEmpty();
    }
  }

  @Test
  void aMemberLoadsTheAofThatIsNewerThanItsSnapshot() throws Exception {
    snapshotBesideAof(900, 60_000);
    assertThat(has(loadOfMember(true), 0, "logged")).isTrue();
    assertThat(loadOfMember(true).aof()).isPresent();
    RecoveredState withoutAof = loadOfMember(false);
    assertThat(has(withoutAof, 0, "logged")).isTrue();
    assertThat(withoutAof.aof()).as("nothing is appended with appendonly no").isEmpty();
  }

  @Test
  void aMemberLoadsTheAofIfItsSnapshotHasTheSameOffset() throws Exception {
    snapshotBesideAof(1000 + command("SET", "logged", "1").length(), -60_000);
    assertThat(loadOfMember(true).aof()).isPresent();
  }

  @Test
  void loadsTheBaseAndThenEveryIncrementalFile() throws Exception {
    String first = command("SELECT", "0") + command("SET", "a", "1") + command("PING");
    String second =
        command("MULTI") + command("INCR", "a") + command("SET", "b", "x") + command("EXEC");
    String third = command("SELECT", "5") + command("SET", "c", "y");
    byte[] one = increment(head(ID, 1000, 4, 0), first, second);
    byte[] two = increment(head(ID, 1000 + first.length() + second.length(), 9, 0), third);
    file(NAME + ".1.base.rdb", rdb(ID, 1000, "base"));
    file(NAME + ".1.incr.aof", one);
    file(NAME + ".2.incr.aof", two);
    manifest(baseAnd(2));

    RecoveredState recovered = load(true);
    assertThat(recovered.keyspace().size()).isEqualTo(4);
    assertThat(has(recovered, 0, "base")).isTrue();
    assertThat(has(recovered, 0, "b")).isTrue();
    assertThat(has(recovered, 5, "c")).isTrue();
    assertThat(recovered.history())
        .isEqualTo(
            new RecoveredState.History(
                ID, OTHER_ID, 77, 1000 + first.length() + second.length() + third.length(), 5));
    assertThat(recovered.epoch()).isEqualTo(9);
    assertThat(recovered.aof().orElseThrow())
        .isEqualTo(
            new RecoveredAof(
                baseAnd(2),
                two.length,
                Files.size(directory.resolve(NAME + ".1.base.rdb")),
                one.length + two.length,
                true));
    assertThat(warnings).isEmpty();
  }

  @Test
  void cutsATailThatIsTornAtAnyByte() throws Exception {
    String kept = command("SELECT", "0") + command("SET", "a", "1");
    String lost = command("SET", "b", "2");
    byte[] whole = increment(head(ID, 0, 1, 0), kept, lost);
    byte[] valid = increment(head(ID, 0, 1, 0), kept);
    for (int length = valid.length; length < whole.length; length++) {
      Path path = file(NAME + ".1.incr.aof", Arrays.copyOf(whole, length));
      manifest(increments(1));
      for (int start = 0; start < 2; start++) {
        RecoveredState recovered = load(true);
        assertThat(recovered.keyspace().size()).as("%d bytes", length).isEqualTo(1);
        assertThat(recovered.history().offsetBytes()).isEqualTo(kept.length());
        assertThat(recovered.aof().orElseThrow().validBytes()).isEqualTo(valid.length);
        assertThat(Files.size(path)).isEqualTo(valid.length);
      }
      assertThat(warnings).hasSize(length == valid.length ? 0 : 1);
      warnings.clear();
    }
  }

  @Test
  void refusesATornTailIfAofLoadTruncatedIsNo() throws Exception {
    byte[] whole = increment(head(ID, 0, 1, 0), command("SET", "a", "1"));
    Path path = file(NAME + ".1.incr.aof", Arrays.copyOf(whole, whole.length - 3));
    manifest(increments(1));
    assertThatThrownBy(() -> load(false))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining(path.toString())
        .hasMessageContaining("aof-load-truncated is no")
        .hasMessageContaining("at byte");
    assertThat(Files.size(path)).isEqualTo(whole.length - 3);
  }

  @Test
  void refusesATornTailInAnyButTheLastIncrementalFile() throws Exception {
    String text = command("SET", "a", "1");
    byte[] whole = increment(head(ID, 0, 1, 0), text);
    file(NAME + ".1.incr.aof", Arrays.copyOf(whole, whole.length - 3));
    file(NAME + ".2.incr.aof", increment(head(ID, text.length(), 1, 0)));
    manifest(increments(2));
    assertThatThrownBy(() -> load(true))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining("not the last AOF file");
  }

  @Test
  void refusesACorruptFileAndSuggestsCheckAof() throws Exception {
    byte[] whole = increment(head(ID, 0, 1, 0), command("SET", "a", "1"), command("SET", "b", "2"));
    int at = new String(whole, StandardCharsets.US_ASCII).indexOf("\r\n1\r\n") + 2;
    whole[at] ^= 1;
    file(NAME + ".1.incr.aof", whole);
    manifest(increments(1));
    assertThatThrownBy(() -> load(true))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining("check-aof --fix")
        .hasMessageContaining("at byte");
  }

  @Test
  void refusesAGapBetweenTwoFiles() throws Exception {
    file(NAME + ".1.base.rdb", rdb(ID, 1000, "base"));
    file(NAME + ".1.incr.aof", increment(head(ID, 1001, 1, 0)));
    manifest(baseAnd(1));
    assertThatThrownBy(() -> load(true))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining("starts at replication offset 1001")
        .hasMessageContaining("ends at 1000");
  }

  @Test
  void refusesAnUnknownCommand() throws Exception {
    file(
        NAME + ".1.incr.aof",
        increment(head(ID, 0, 1, 0), command("SET", "a", "1") + command("NOSUCH", "b")));
    manifest(increments(1));
    assertThatThrownBy(() -> load(true))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining("Unknown command 'NOSUCH' at byte");
  }

  @Test
  void refusesAManifestWhoseFileIsMissing() throws Exception {
    manifest(increments(1));
    assertThatThrownBy(() -> load(true))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining(NAME + ".1.incr.aof")
        .hasMessageContaining("listed in the manifest");
  }

  @Test
  void loadsWhatRedisWrites() throws Exception {
    String text =
        "#TS:1700000000\r\n"
            + command("SELECT", "2")
            + command("SET", "a", "1")
            + "#TS:1700000001\r\n"
            + command("MULTI")
            + command("APPEND", "a", "2")
            + command("EXEC");
    file(NAME + ".1.base.rdb", rdb(ID, 1000, "base"));
    file(NAME + ".1.incr.aof", ascii(text));
    file(
        NAME + ".manifest",
        ascii(
            "file appendonly.aof.1.base.rdb seq 1 type b\n"
                + "file appendonly.aof.1.incr.aof seq 1 type i\n"));
    RecoveredState recovered = load(true);
    assertThat(recovered.keyspace().size()).isEqualTo(2);
    assertThat(has(recovered, 2, "a")).isTrue();
    assertThat(recovered.history()).isEqualTo(RecoveredState.History.NONE);
    assertThat(recovered.aof().orElseThrow().checksummed()).isFalse();
  }

  @Test
  void truncatesARedisAofAtAnUnfinishedTransaction() throws Exception {
    String kept = command("SELECT", "0") + command("SET", "a", "1");
    Path path =
        file(NAME + ".1.incr.aof", ascii(kept + command("MULTI") + command("SET", "b", "1")));
    manifest(increments(1));
    assertThat(load(true).keyspace().size()).isEqualTo(1);
    assertThat(Files.size(path)).isEqualTo(kept.length());
    assertThat(warnings).hasSize(1);
  }

  @Test
  void upgradesASingleFileAofWithAnRdbPreamble() throws Exception {
    ByteArrayOutputStream old = new ByteArrayOutputStream();
    old.writeBytes(rdb(ID, 1000, "base"));
    old.writeBytes(ascii(command("SELECT", "0") + command("SET", "a", "1")));
    Files.delete(directory);
    Files.write(dir.resolve(NAME), old.toByteArray());
    for (int start = 0; start < 2; start++) {
      RecoveredState recovered = load(true);
      assertThat(recovered.keyspace().size()).isEqualTo(2);
      assertThat(recovered.history()).isEqualTo(RecoveredState.History.NONE);
      assertThat(recovered.aof().orElseThrow().manifest())
          .isEqualTo(AofManifest.ofSingleFile(NAME));
    }
    assertThat(dir.resolve(NAME)).doesNotExist();
    assertThat(directory.resolve(NAME)).exists();
    assertThat(warnings).hasSize(1);
  }

  @Test
  void withoutAManifestThereIsNoAppendOnlyFile() throws Exception {
    Files.write(dir.resolve("dump.rdb"), rdb(ID, 5, "dumped"));
    assertThat(load(true).keyspace().size()).isZero();
  }

  @Test
  void namesTheCommandsThatFailOnReplay() throws Exception {
    Files.writeString(directory.resolve(NAME + ".manifest"), "file a.aof seq 1 type i\n");
    Files.writeString(
        directory.resolve("a.aof"),
        command("SELECT", "2")
            + command("SET", "a", "secret", "NEWOPTION")
            + command("SETNX", "b", "secret", "NEWOPTION")
            + command("SET", "c", "1"));
    assertThat(load(false).keyspace().size()).isEqualTo(1);
    assertThat(warnings)
        .containsExactly(
            "Dropped a failed 'set' command: key 'a' in database 2: ERR syntax error",
            "Dropped a failed 'setnx' command: key 'b' in database 2: ERR wrong number of arguments for 'setnx' command");
  }
}
