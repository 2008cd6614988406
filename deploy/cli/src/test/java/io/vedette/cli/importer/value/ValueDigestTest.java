package io.vedette.cli.importer.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.hash.HashFieldsReader;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ValueDigestTest {
  private static final int SET = 2;
  private static final int LIST = 1;

  private static DumpedKey payload(int type, String... elements) {
    return dumped(
        type,
        out -> {
          out.length(elements.length);
          for (String element : elements) {
            write(out, element);
          }
        });
  }

  private static DumpedKey dumped(int type, Consumer<RdbWriter> value) {
    return new DumpedKey(
        "k", new DumpedKey.Payload(DumpPayload.of(type, value)), DumpedKey.Expiry.NEVER);
  }

  private static void write(RdbWriter out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    out.writeString(bytes, 0, bytes.length);
  }

  @Test
  void comparesValuesByContentNotByEncoding() {
    ValueDigest digest = new ValueDigest(false);
    assertThat(digest.areEqual(payload(SET, "a", "b"), payload(SET, "b", "a"))).isTrue();
    assertThat(digest.areEqual(payload(SET, "a", "b"), payload(SET, "a", "c"))).isFalse();
    assertThat(digest.areEqual(payload(LIST, "a", "b"), payload(LIST, "b", "a"))).isFalse();
    assertThat(digest.areEqual(payload(LIST, "a"), payload(SET, "a"))).isFalse();
  }

  private static DumpedKey expiringField(long atMs) {
    return dumped(
        HashFieldsReader.TABLE,
        out -> {
          out.writeLittleEndian(atMs, Long.BYTES);
          out.length(1);
          out.length(1);
          write(out, "field");
          write(out, "value");
        });
  }

  @Test
  void differentFieldExpiryTimesMakeValuesUnequal() {
    assertThat(new ValueDigest(false).areEqual(expiringField(1000), expiringField(2000))).isFalse();
  }
}
