package io.vedette.store.type.hash;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.store.type.OneValueRdb;
import io.vedette.store.type.Types;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HashRdbTest {
  private final Keyspace keyspace = new Keyspace(16, new Random(5), (database, key) -> {});

  private HashValue load(byte[] rdb, int step) throws RdbException {
    return OneValueRdb.load(keyspace, HashValue.KIND, rdb, step);
  }

  private static Map<String, String> content(HashValue hash) {
    Map<String, String> pairs = new TreeMap<>();
    hash.forEach((field, at, length, value, valueAt, valueLength) ->
        pairs.put(
            new String(field, at, length, ISO_8859_1),
            new String(value, valueAt, valueLength, ISO_8859_1)));
    return pairs;
  }

  @ParameterizedTest
  @CsvSource({
    // zipmap, with a free byte behind the first value
    "9, 02 01 61 01 01 31 00 01 62 03 00 74 77 6f ff",
    // ziplist
    "13, 18 00 00 00 12 00 00 00 04 00 00 01 61 03 f2 02 01 62 03 03 74 77 6f ff",
    // listpack
    "16, 14 00 00 00 04 00 81 61 02 01 01 81 62 02 83 74 77 6f 04 ff",
  })
  void readsTheFormsOfEveryVersion(int type, String hex) throws Exception {
    byte[] form = HexFormat.ofDelimiter(" ").parseHex(hex);
    HashValue entry =
        load(OneValueRdb.of(type, out -> out.writeString(form, 0, form.length)), 1_000);
    assertThat(content(entry)).isEqualTo(Map.of("a", "1", "b", "two"));
    assertThat(entry.encoding()).isEqualTo("listpack");
    keyspace.limits().hashMaxListpackEntries = 1;
    HashValue large =
        load(OneValueRdb.of(type, out -> out.writeString(form, 0, form.length)), 1_000);
    assertThat(content(large)).isEqualTo(Map.of("a", "1", "b", "two"));
    assertThat(large.encoding()).isEqualTo("hashtable");
  }

  @ParameterizedTest
  @CsvSource({"5, 3, listpack", "1000, 7, hashtable", "128, 100000, listpack", "3, 1, listpack"})
  void readsPairsWhereverTheBytesAreCut(int fields, int step, String encoding) throws Exception {
    byte[] rdb =
        OneValueRdb.of(
            4,
            out -> {
              out.length(fields);
              for (int i = 0; i < fields; i++) {
                OneValueRdb.string(out, "field" + i);
                OneValueRdb.string(out, Integer.toString(i));
              }
            });
    HashValue entry = load(rdb, step);
    assertThat(content(entry)).hasSize(fields).containsEntry("field2", "2");
    assertThat(entry.encoding()).isEqualTo(encoding);
  }

  @Test
  void skipsAnEmptyHashAndRejectsAMalformedOne() throws Exception {
    assertThat(load(OneValueRdb.of(4, out -> out.length(0)), 100)).isNull();
    Consumer<RdbWriter> twice =
        out -> {
          out.length(2);
          for (int i = 0; i < 2; i++) {
            OneValueRdb.string(out, "field");
            OneValueRdb.string(out, "value");
          }
        };
    assertThatThrownBy(() -> load(OneValueRdb.of(4, twice), 100))
        .isInstanceOf(RdbException.class)
        .hasMessageContaining("Duplicate");
    byte[] odd = HexFormat.ofDelimiter(" ").parseHex("0a 00 00 00 01 00 81 61 02 ff");
    assertThatThrownBy(
            () -> load(OneValueRdb.of(16, out -> out.writeString(odd, 0, odd.length)), 100))
        .isInstanceOf(RdbException.class)
        .hasMessageContaining("without a value");
    byte[] cut = HexFormat.ofDelimiter(" ").parseHex("0a 00 00 00 01 00 85 61 02 ff");
    assertThatThrownBy(
            () -> load(OneValueRdb.of(16, out -> out.writeString(cut, 0, cut.length)), 100))
        .isInstanceOf(RdbException.class);
  }

  @Test
  void aFrozenViewIsWrittenInPartsAndIgnoresLaterWrites() throws Exception {
    PackedLimits limits = new PackedLimits();
    HashValue hash = new HashValue();
    for (int i = 0; i < 5_000; i++) {
      byte[] text = ("text" + i).getBytes(ISO_8859_1);
      hash.set(limits, text, 0, text.length, text, 0, text.length);
    }
    var frozen = hash.freeze();
    assertThat(frozen.rdbType()).isEqualTo(4);
    byte[] rdb =
        OneValueRdb.of(
            4,
            out -> {
              int parts = 1;
              byte[] late = "late".getBytes(ISO_8859_1);
              while (frozen.writeSome(out, 1_000)) {
                byte[] gone = ("text" + parts).getBytes(ISO_8859_1);
                assertThat(hash.remove(gone, 0, gone.length)).isTrue();
                hash.set(limits, ("text0").getBytes(ISO_8859_1), 0, 5, late, 0, 4);
                parts++;
              }
              assertThat(parts).isBetween(60, 150);
            });
    HashValue read = load(rdb, 10_000);
    assertThat(content(read))
        .hasSize(5_000)
        .containsEntry("text0", "text0")
        .containsEntry("text1", "text1");
    assertThat(read.elements()).isEqualTo(5_000);
  }

  private static final String TRIPLETS = "180000000600816102816202c3e802816302816402 0001ff";

  /** Field a expires after a second, c does not. */
  @ParameterizedTest
  @CsvSource({
    "REDIS0012, 22, 02 8100000000000003e8 0161 0162 00 0163 0164",
    "REDIS0012, 23, 18" + TRIPLETS,
    "REDIS0013, 24, e703000000000000 02 02 0161 0162 00 0163 0164",
    "REDIS0014, 25, 0000000000000000 18" + TRIPLETS,
    "VALKEY080, 22, 02 0161 0162 e803000000000000 0163 0164 ffffffffffffffff",
  })
  void readsFieldExpiriesInRedisAndValkeyFormats(String header, int type, String hex)
      throws Exception {
    byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
    byte[] rdb = OneValueRdb.of(type, out -> out.writeRaw(value, 0, value.length));
    System.arraycopy(header.getBytes(ISO_8859_1), 0, rdb, 0, header.length());
    Arrays.fill(rdb, rdb.length - 8, rdb.length, (byte) 0);
    for (int step : new int[] {1, 1_000}) {
      HashValue hash = load(rdb, step);
      assertThat(content(hash)).isEqualTo(Map.of("a", "b", "c", "d"));
      assertThat(hash.expiresAtMs(new byte[] {'a'}, 0, 1)).isEqualTo(1000);
      assertThat(hash.expiresAtMs(new byte[] {'c'}, 0, 1)).isEqualTo(FieldTimes.NONE);
    }
  }

  @ParameterizedTest
  @CsvSource({"REDIS, REDIS0012", "VALKEY, VALKEY080"})
  void aRedis8FileWithFieldTtlsSurvivesARoundTrip(RdbDialect dialect, String header)
      throws Exception {
    try (var in = HashRdbTest.class.getResourceAsStream("/rdb/redis-8-hash-fields.rdb")) {
      byte[] file = in.readAllBytes();
      new RdbReader(new SnapshotLoader(keyspace)).feed(file, 0, file.length);
    }
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    KeyspaceSnapshots snapshots = new KeyspaceSnapshots(keyspace, () -> true, () -> 0);
    var walk =
        snapshots.begin(new SnapshotIdentity("", 0, 0), written::write, SlotSet.NONE, dialect);
    while (walk.orElseThrow().walk(100, 1_000)) {
      assertThat(keyspace.hasSnapshot()).isTrue();
    }
    assertThat(written.toString(ISO_8859_1)).startsWith(header);
    Keyspace copy = new Keyspace(1, new Random(6), (database, key) -> {});
    new RdbReader(new SnapshotLoader(copy)).feed(written.toByteArray(), 0, written.size());
    for (Keyspace data : new Keyspace[] {keyspace, copy}) {
      assertThat(data.size()).isEqualTo(5);
      assertThat(times(data, "small")).isEqualTo(Map.of("a", IN_2100, "b", IN_2100, "c", -1L));
      assertThat(times(data, "plain")).containsOnly(Map.entry("x", -1L));
      Map<String, Long> large = times(data, "large");
      assertThat(large).hasSize(300).containsEntry("f299", IN_2100).containsEntry("f300", -1L);
      assertThat(Collections.frequency(large.values(), IN_2100)).isEqualTo(150);
    }
    assertThat(copy.digest(Types::value)).isEqualTo(keyspace.digest(Types::value));
  }

  private static final Long IN_2100 = 4_102_444_800_000L;

  private static Map<String, Long> times(Keyspace keyspace, String key) {
    byte[] name = key.getBytes(ISO_8859_1);
    HashValue hash = HashValue.KIND.of(keyspace.database(0).peek(name, 0, name.length));
    Map<String, Long> times = new TreeMap<>();
    for (String field : content(hash).keySet()) {
      times.put(field, hash.expiresAtMs(field.getBytes(ISO_8859_1), 0, field.length()));
    }
    return times;
  }
}
