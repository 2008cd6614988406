package io.vedette.store.type.zset;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.type.OneValueRdb;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZSetRdbTest {
  private final Keyspace keyspace = new Keyspace(16, new Random(5), (database, key) -> {});

  private static Consumer<RdbWriter> form(String hex) {
    byte[] form = HexFormat.ofDelimiter(" ").parseHex(hex);
    return out -> out.writeString(form, 0, form.length);
  }

  private ZSetValue load(byte[] rdb, int step) throws RdbException {
    return OneValueRdb.load(keyspace, ZSetValue.KIND, rdb, step);
  }

  private static Map<String, Double> content(ZSetValue set) {
    Map<String, Double> pairs = new LinkedHashMap<>();
    ZSetCursor all = set.all();
    while (all.next()) {
      pairs.put(new String(all.bytes(), all.offset(), all.length(), ISO_8859_1), all.score());
    }
    return pairs;
  }

  @ParameterizedTest
  @CsvSource({
    // ziplist: b 1, a 2.5
    "12, 18 00 00 00 12 00 00 00 04 00 00 01 62 03 f2 02 01 61 03 03 32 2e 35 ff",
    // listpack: b 1, a 2.5
    "17, 14 00 00 00 04 00 81 62 02 01 01 81 61 02 83 32 2e 35 04 ff",
    // listpack that is not in order
    "17, 14 00 00 00 04 00 81 61 02 83 32 2e 35 04 81 62 02 01 01 ff",
  })
  void readsThePackedForms(int type, String hex) throws Exception {
    ZSetValue set = load(OneValueRdb.of(type, form(hex)), 1_000);
    assertThat(content(set)).containsExactly(Map.entry("b", 1.0), Map.entry("a", 2.5));
    assertThat(set.encoding()).isEqualTo("listpack");
    keyspace.limits().zsetMaxListpackEntries = 1;
    ZSetValue large = load(OneValueRdb.of(type, form(hex)), 1_000);
    assertThat(content(large)).containsExactly(Map.entry("b", 1.0), Map.entry("a", 2.5));
    assertThat(large.encoding()).isEqualTo("skiplist");
  }

  /** c -inf, c 1, b 2.5; and 17 -inf, 17 1, once as a text and once as a number. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1d 00 00 00 06 00 81 63 02 84 2d 69 6e 66 05 81 63 02 01 01 81 62 02 83 32 2e 35 04 ff",
        "15 00 00 00 04 00 82 31 37 03 84 2d 69 6e 66 05 11 01 01 01 ff",
      })
  void aPackedSetThatNamesAMemberTwiceIsRefused(String hex) {
    assertThatThrownBy(() -> load(OneValueRdb.of(17, form(hex)), 1_000))
        .hasMessageContaining("Duplicate");
  }

  @Test
  void detectsADuplicateAmongManyMembers() {
    MemberHashes members = new MemberHashes();
    for (int i = 0; i < 100; i++) {
      members.add(i);
      assertThat(members.areDifferent()).isTrue();
    }
    members.add("57".getBytes(ISO_8859_1), 0, 2);
    assertThat(members.areDifferent()).isFalse();
  }

  @Test
  void readsScoresAsText() throws Exception {
    byte[] rdb =
        OneValueRdb.of(
            3,
            out -> {
              out.length(4);
              OneValueRdb.string(out, "high");
              out.writeByte(254);
              OneValueRdb.string(out, "low");
              out.writeByte(255);
              OneValueRdb.string(out, "some");
              out.writeByte(3);
              out.writeRaw("0.5".getBytes(ISO_8859_1), 0, 3);
              OneValueRdb.string(out, "12");
              out.writeByte(2);
              out.writeRaw("-7".getBytes(ISO_8859_1), 0, 2);
            });
    assertThat(content(load(rdb, 1)))
        .containsExactly(
            Map.entry("low", Double.NEGATIVE_INFINITY),
            Map.entry("12", -7.0),
            Map.entry("some", 0.5),
            Map.entry("high", Double.POSITIVE_INFINITY));
  }

  @ParameterizedTest
  @CsvSource({"5, 3, listpack", "1000, 7, skiplist", "128, 100000, listpack", "3, 1, listpack"})
  void readsBinaryScoresWhereverTheBytesAreCut(int members, int step, String encoding)
      throws Exception {
    byte[] rdb =
        OneValueRdb.of(
            5,
            out -> {
              out.length(members);
              for (int i = members - 1; i >= 0; i--) {
                OneValueRdb.string(out, "member" + i);
                out.writeLittleEndian(Double.doubleToRawLongBits(i / 4.0), 8);
              }
            });
    ZSetValue set = load(rdb, step);
    assertThat(content(set)).hasSize(members).containsEntry("member2", 0.5);
    assertThat(set.encoding()).isEqualTo(encoding);
    assertThat(set.rank("member2".getBytes(ISO_8859_1), 0, 7)).isEqualTo(2);
  }

  @Test
  void aSkiplistKeepsANegativeZeroLoadedBeforeTheConversion() throws Exception {
    byte[] rdb =
        OneValueRdb.of(
            5,
            out -> {
              out.length(2);
              OneValueRdb.string(out, "zero");
              out.writeLittleEndian(Double.doubleToRawLongBits(-0.0), 8);
              OneValueRdb.string(out, "long".repeat(100));
              out.writeLittleEndian(Double.doubleToRawLongBits(-1), 8);
            });
    ZSetValue set = load(rdb, 5);
    assertThat(set.encoding()).isEqualTo("skiplist");
    assertThat(content(set)).containsEntry("zero", -0.0).hasSize(2);
    assertThat(set.rank("zero".getBytes(ISO_8859_1), 0, 4)).isEqualTo(1);
  }

  @Test
  void skipsAnEmptySetAndRejectsAMalformedOne() throws Exception {
    assertThat(load(OneValueRdb.of(5, out -> out.length(0)), 100)).isNull();
    Consumer<RdbWriter> twice =
        out -> {
          out.length(2);
          for (int i = 0; i < 2; i++) {
            OneValueRdb.string(out, "member");
            out.writeLittleEndian(0, 8);
          }
        };
    assertThatThrownBy(() -> load(OneValueRdb.of(5, twice), 100)).hasMessageContaining("Duplicate");
    Consumer<RdbWriter> notANumber =
        out -> {
          out.length(1);
          OneValueRdb.string(out, "member");
          out.writeByte(253);
        };
    assertThatThrownBy(() -> load(OneValueRdb.of(3, notANumber), 100)).hasMessageContaining("NAN");
    Consumer<RdbWriter> odd = form("0a 00 00 00 01 00 81 61 02 ff");
    assertThatThrownBy(() -> load(OneValueRdb.of(17, odd), 100))
        .hasMessageContaining("without a score");
    Consumer<RdbWriter> noScore = form("0d 00 00 00 02 00 81 61 02 81 62 02 ff");
    assertThatThrownBy(() -> load(OneValueRdb.of(17, noScore), 100)).hasMessageContaining("NAN");
  }

  @Test
  void aFrozenViewIsWrittenInPartsAndIgnoresLaterWrites() throws Exception {
    PackedLimits limits = new PackedLimits();
    ZSetValue set = new ZSetValue();
    for (int i = 0; i < 5_000; i++) {
      byte[] text = ("text" + i).getBytes(ISO_8859_1);
      set.put(limits, i, text, 0, text.length);
    }
    Map<String, Double> then = content(set);
    var frozen = set.freeze();
    assertThat(frozen.rdbType()).isEqualTo(5);
    byte[] rdb =
        OneValueRdb.of(
            5,
            out -> {
              int parts = 1;
              while (frozen.writeSome(out, 1_000)) {
                byte[] gone = ("text" + parts).getBytes(ISO_8859_1);
                assertThat(set.remove(gone, 0, gone.length)).isTrue();
                set.put(limits, -parts, ("text0").getBytes(ISO_8859_1), 0, 5);
                parts++;
              }
              assertThat(parts).isBetween(60, 150);
            });
    assertThat(content(load(rdb, 10_000))).isEqualTo(then);
    assertThat(content(set)).isNotEqualTo(then);
  }
}
