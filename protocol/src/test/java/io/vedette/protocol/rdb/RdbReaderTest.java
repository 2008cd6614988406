package io.vedette.protocol.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.rdb.error.RdbException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RdbReaderTest {
  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] resource(String name) throws IOException {
    try (var in = RdbReaderTest.class.getResourceAsStream("/rdb/" + name)) {
      return in.readAllBytes();
    }
  }

  private static CollectingVisitor read(byte[] rdb, int step) throws RdbException {
    CollectingVisitor visitor = new CollectingVisitor();
    RdbReader reader = new RdbReader(visitor);
    for (int i = 0; i < rdb.length; i += step) {
      int length = Math.min(step, rdb.length - i);
      assertThat(reader.feed(rdb, i, length)).isEqualTo(length);
    }
    assertThat(reader.isComplete()).isTrue();
    assertThat(reader.consumedBytes()).isEqualTo(rdb.length);
    return visitor;
  }

  private static byte[] sample(boolean compress) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RdbWriter writer = new RdbWriter(out::write, compress);
    writer.writeHeader();
    writer.writeAux("redis-ver", "7.2.0");
    writer.selectDatabase(2, 70_000, 1);
    for (String value :
        new String[] {
          "",
          "0",
          "-1",
          "007",
          "-0",
          "127",
          "128",
          "-32768",
          "2147483647",
          "2147483648",
          "-2147483648",
          "x".repeat(63),
          "y".repeat(70_000)
        }) {
      byte[] v = bytes(value);
      writer.string(
          bytes("k" + value.length()),
          0,
          bytes("k" + value.length()).length,
          v,
          0,
          v.length,
          value.equals("127") ? 4_102_444_800_000L : RdbFormat.NO_EXPIRY);
    }
    writer.beginEntry(1, bytes("typed"), 0, 5, RdbFormat.NO_EXPIRY);
    writer.writeString(bytes("pair"), 0, 4);
    writer.length(20_000);
    writer.finish();
    return out.toByteArray();
  }

  @Test
  void readsWhatRedisWroteAtEveryPieceSize() throws Exception {
    byte[] dump = resource("redis-7.0-strings.rdb");
    for (int step = 1; step <= dump.length; step++) {
      CollectingVisitor found = read(dump, step);
      assertThat(found.aux).containsEntry("redis-ver", "7.0.15").containsKey("ctime");
      assertThat(found.entries)
          .contains(
              "0 plain=value @-1",
              "0 int8=-7 @-1",
              "0 int16=3000 @-1",
              "0 int32=-2000000000 @-1",
              "0 int64=5000000000 @-1",
              "0 expiring=soon @4102444800000",
              "3 other=db @-1",
              "sizes 7 1")
          .anyMatch(e -> e.startsWith("0 long=aaaa") && e.endsWith("bcabcabc @-1"));
    }
  }

  @Test
  void readsBackWhatTheWriterWrote() throws RdbException {
    byte[] plain = sample(false);
    byte[] compressed = sample(true);
    assertThat(compressed.length).isLessThan(plain.length - 60_000);
    CollectingVisitor expected = read(plain, plain.length);
    assertThat(expected.entries)
        .contains(
            "2 k1=0 @-1",
            "2 k3=007 @-1",
            "2 k2=-0 @-1",
            "2 k3=127 @4102444800000",
            "2 k10=2147483648 @-1",
            "2 k0= @-1",
            "2 typed:pair20000 @-1",
            "sizes 70000 1");
    for (int step : new int[] {1, 2, 3, 7, 100, 4096}) {
      assertThat(read(compressed, step).entries).isEqualTo(expected.entries);
    }
  }

  @Test
  void skipsClusterSlotInfo() throws RdbException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RdbWriter writer = new RdbWriter(out::write, false);
    writer.writeHeader();
    writer.selectDatabase(0, 1, 0);
    writer.writeByte(244);
    writer.length(15_495);
    writer.length(1);
    writer.length(0);
    writer.string(bytes("a"), 0, 1, bytes("b"), 0, 1, RdbFormat.NO_EXPIRY);
    writer.finish();
    for (int step : new int[] {1, 100}) {
      assertThat(read(out.toByteArray(), step).entries).contains("0 a=b @-1");
    }
  }

  @Test
  void leavesTheBytesAfterTheEnd() throws RdbException {
    byte[] rdb = sample(true);
    byte[] more = Arrays.copyOf(rdb, rdb.length + 9);
    RdbReader reader = new RdbReader(new CollectingVisitor());
    assertThat(reader.feed(more, 0, more.length)).isEqualTo(rdb.length);
    assertThat(reader.feed(more, rdb.length, 9)).isZero();
  }

  @Test
  void refusesAnUnsupportedTypeWithTheKeyAndTypeInTheError() throws IOException {
    byte[] dump = resource("redis-7.0-list.rdb");
    assertThatThrownBy(() -> read(dump, 64))
        .isInstanceOf(RdbException.class)
        .hasMessage(
            "Key 'l' has a value of RDB type 18, which is not supported (Redis RDB version 10); delete or convert the key on the original server");
  }

  @Test
  void noticesEveryFlippedBit() throws IOException {
    byte[] dump = resource("redis-7.0-strings.rdb");
    // A zero checksum disables verification, but a single bit flip cannot zero this one.
    for (int bit = 0; bit < dump.length * 8; bit++) {
      byte[] broken = dump.clone();
      broken[bit / 8] ^= (byte) (1 << bit % 8);
      RdbReader reader = new RdbReader(new CollectingVisitor());
      try {
        reader.feed(broken, 0, broken.length);
        assertThat(reader.isComplete()).as("bit %d", bit).isFalse();
      } catch (RdbException e) {
        assertThat(e.getMessage()).isNotBlank();
      }
    }
  }

  @Test
  void survivesRandomBytes() {
    Random random = new Random(3);
    for (int run = 0; run < 20_000; run++) {
      byte[] noise = new byte[random.nextInt(80)];
      random.nextBytes(noise);
      byte[] rdb = Arrays.copyOf(bytes("REDIS0010"), 9 + noise.length);
      System.arraycopy(noise, 0, rdb, 9, noise.length);
      RdbReader reader = new RdbReader(new CollectingVisitor());
      try {
        assertThat(reader.feed(rdb, 0, rdb.length)).isBetween(0, rdb.length);
      } catch (RdbException e) {
        assertThat(e.getMessage()).isNotBlank();
      }
    }
  }

  @Test
  void refusesAWrongSignatureOrAnInvalidVersion() {
    assertThatThrownBy(() -> read(bytes("MYSQL0001"), 9)).hasMessageContaining("Wrong signature");
    assertThatThrownBy(() -> read(bytes("REDIS0000"), 9))
        .hasMessage("Invalid version number: not an RDB file");
  }

  /** Builds an RDB file from a header and hex-encoded entries, without a checksum. */
  private static byte[] file(String header, String hex) {
    byte[] entries = HexFormat.of().parseHex(hex.replace(" ", ""));
    byte[] file = Arrays.copyOf(bytes(header), header.length() + entries.length + 9);
    System.arraycopy(entries, 0, file, header.length(), entries.length);
    file[file.length - 9] = (byte) 0xff;
    return file;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REDIS0012",
        "REDIS0013",
        "REDIS0014",
        "REDIS0015",
        "REDIS0080",
        "VALKEY080",
        "VALKEY081"
      })
  void readsTheFilesOfNewerServers(String header) throws RdbException {
    for (int step : new int[] {1, 4, 100}) {
      assertThat(read(file(header, "fe00 00 0161 0162"), step).entries)
          .containsExactly("0 a=b @-1");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS0016, 22 0161 00, '''a'' has a value of RDB type 34, which is not supported (Redis RDB version 16); delete or convert the key'",
    "REDIS0015, 20 0161 07, '''a'' cannot be read: Hash refers to the unknown template 7'",
    "REDIS0016, f1 00, Unknown RDB opcode 241 (Redis RDB version 16)",
    "VALKEY081, 17 0161 00, 'RDB type 23, which is not supported (Valkey RDB version 81)'",
    "VALKEY08x, fe00, Invalid version number: not an RDB file",
    "REDIS0014, 1c 0161 00, 'Key ''a'' has a value of RDB type 28, which is not supported'",
    "VALKEY080, 18 0161 00, 'Key ''a'' has a value of RDB type 24, which is not supported'",
    // ReJSON-RL, in the module's third encoding
    "REDIS0012, 07 0161 8145e25238df912c03, 'Key ''a'' has a value of module ''ReJSON-RL'', which'",
    "REDIS0013, f3 01 002ca8b5 020500 00 0161 0162, 'Key ''a'' has data of module ''tags'', which'",
    "VALKEY080, f3 0161, during a Valkey slot import"
  })
  void rejectsUnsupportedTypesOpcodesAndModuleData(String header, String hex, String why) {
    assertThatThrownBy(() -> read(file(header, hex), 100))
        .isInstanceOf(RdbException.class)
        .hasMessageContaining(why);
  }

  @Test
  void skipsIgnorableKeyMetadata() throws RdbException {
    byte[] file = file("REDIS0013", "f3 01 01000400 020500 00 0161 0162 00 0163 0164");
    assertThat(read(file, 1).entries).containsExactly("0 a=b @-1", "0 c=d @-1");
  }
}
