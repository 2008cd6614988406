package io.vedette.node.subsystem.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.Keyspace;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RdbFileTest {
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final String ID = "0123456789abcdef0123456789abcdef01234567";

  @TempDir Path directory;

  private static Keyspace keyspace() {
    Keyspace keyspace = new Keyspace(16, new Random(1), (database, key) -> {});
    keyspace.advanceTo(NOW_MS);
    return keyspace;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static void put(RdbWriter out, String key, String value, long expireAtMs) {
    byte[] k = ascii(key);
    byte[] v = ascii(value);
    out.string(k, 0, k.length, v, 0, v.length, expireAtMs);
  }

  private static byte[] rdb() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, true);
    out.writeHeader();
    out.writeAux("repl-stream-db", "3");
    out.writeAux("repl-id", ID);
    out.writeAux("repl-offset", "1234567");
    out.writeAux("vedette-epoch", "9");
    out.writeAux("used-mem", "1000");
    out.selectDatabase(0, 100, 2);
    for (int i = 0; i < 100; i++) {
      put(out, "key" + i, "value " + i, RdbFormat.NO_EXPIRY);
    }
    put(out, "gone", "x", NOW_MS - 1);
    put(out, "soon", "x", NOW_MS + 1_000);
    out.selectDatabase(3, 1, 0);
    put(out, "in three", "x", RdbFormat.NO_EXPIRY);
    out.finish();
    return bytes.toByteArray();
  }

  private Path file(byte[] content) throws Exception {
    return Files.write(directory.resolve("dump.rdb"), content);
  }

  @Test
  void returnsTheMetadataOfTheFile() throws Exception {
    Keyspace into = keyspace();
    byte[] content = rdb();
    RdbContents rdb = RdbFile.load(file(content), into, LoadObserver.NO_OP);
    assertThat(rdb)
        .isEqualTo(new RdbContents(content.length, 103, ID, 1_234_567, 3, 9, false, Map.of()));
    assertThat(into.database(0).size()).isEqualTo(102);
    assertThat(into.database(3).size()).isEqualTo(1);
  }

  @Test
  void loadsExpiredKeysToo() throws Exception {
    Keyspace into = keyspace();
    RdbFile.load(file(rdb()), into, LoadObserver.NO_OP);
    assertThat(into.size()).isEqualTo(103);
  }

  @Test
  void aDumpWithoutHistoryHasNoReplicationId() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, true);
    out.writeHeader();
    out.finish();
    RdbContents rdb = RdbFile.load(file(bytes.toByteArray()), keyspace(), LoadObserver.NO_OP);
    assertThat(rdb.hasHistory()).isFalse();
    assertThat(rdb.replicationId()).isEqualTo(ReplicationHistory.NO_ID);
  }

  @Test
  void refusesEveryCutOffFile() throws Exception {
    byte[] content = rdb();
    for (int length = 0; length < content.length; length++) {
      Path cut = file(Arrays.copyOf(content, length));
      assertThatThrownBy(() -> RdbFile.load(cut, keyspace(), LoadObserver.NO_OP))
          .as("%d of %d bytes", length, content.length)
          .isInstanceOf(LoadException.class)
          .hasMessageContaining("dump.rdb")
          .hasMessageContaining("at byte");
    }
  }

  @Test
  void refusesEveryFlippedBit() throws Exception {
    byte[] content = rdb();
    Random random = new Random(3);
    for (int i = 0; i < 500; i++) {
      byte[] flipped = content.clone();
      flipped[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
      Path damaged = file(flipped);
      assertThatThrownBy(() -> RdbFile.load(damaged, keyspace(), LoadObserver.NO_OP))
          .isInstanceOf(LoadException.class);
    }
  }

  @Test
  void namesTheTypeThatItCannotLoad() throws Exception {
    byte[] content = rdb();
    int at = new String(content, StandardCharsets.ISO_8859_1).indexOf("\u0000\u0004key0");
    content[at] = 99;
    assertThatThrownBy(() -> RdbFile.load(file(content), keyspace(), LoadObserver.NO_OP))
        .hasMessageContaining("'key0' has a value of RDB type 99")
        .hasMessageContaining("at byte " + at);
  }

  @Test
  void theErrorForAMissingFileNamesIt() {
    assertThatThrownBy(
            () -> RdbFile.load(directory.resolve("no.rdb"), keyspace(), LoadObserver.NO_OP))
        .isInstanceOf(LoadException.class)
        .hasMessageContaining("no.rdb");
  }

  @Test
  void warnsAboutDataAfterTheEndOfTheRdb() throws Exception {
    List<String> warnings = new ArrayList<>();
    Keyspace into = keyspace();
    into.dropped().reportTo(warnings::add);
    Path file = file(Arrays.copyOf(rdb(), rdb().length + 7));
    RdbFile.load(file, into, LoadObserver.NO_OP);
    assertThat(warnings)
        .containsExactly("Dropped data after the end of the RDB: 7 bytes of " + file);
  }
}
