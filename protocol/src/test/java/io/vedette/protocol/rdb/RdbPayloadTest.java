package io.vedette.protocol.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.check.RdbValueType;
import io.vedette.protocol.rdb.error.RdbException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests reading the values of a snapshot as RESTORE payloads. */
class RdbPayloadTest {
  /** Keeps payloads in hexadecimal by key. */
  private static final class Payloads implements RdbPayloadVisitor {
    private final Map<String, byte[]> found = new TreeMap<>();

    @Override
    public void payload(Slice key, byte[] payload, long expireAtMs) {
      found.put(key.toString(), payload);
    }

    @Override
    public void aux(String name, String value) {
      assertThat(name).isNotEmpty();
    }

    @Override
    public void selectDatabase(int index) {
      assertThat(index).isNotNegative();
    }

    @Override
    public void sizes(long entries, long expiringEntries) {
      assertThat(entries).isPositive();
    }

    @Override
    public void string(Slice key, Slice value, long expireAtMs) {
      assertThat(key.length()).isPositive();
    }

    @Override
    public void function(Slice code) {
      assertThat(code.length()).isPositive();
    }

    @Override
    public RdbDecoder decoder(int type) {
      return RdbValueType.of(type).check();
    }
  }

  private static Map<String, byte[]> payloads(byte[] rdb, int step) throws RdbException {
    Payloads visitor = new Payloads();
    RdbReader reader = new RdbReader(visitor);
    for (int at = 0; at < rdb.length; at += step) {
      reader.feed(rdb, at, Math.min(step, rdb.length - at));
    }
    assertThat(reader.isComplete()).isTrue();
    return visitor.found;
  }

  @Test
  void payloadsAreCompleteAtAnyChunkSize() throws Exception {
    byte[] rdb;
    try (var in = getClass().getResourceAsStream("/rdb/redis-7.0-all-types.rdb")) {
      rdb = in.readAllBytes();
    }
    Map<String, byte[]> whole = payloads(rdb, rdb.length);
    assertThat(whole).hasSizeGreaterThan(5);
    for (byte[] payload : whole.values()) {
      assertThat(DumpPayload.isIntact(payload, 0, payload.length)).isTrue();
      Object elements =
          DumpPayload.read(payload, 0, payload.length, type -> RdbValueType.of(type).check());
      assertThat(elements).isNotNull();
    }
    for (int step : new int[] {1, 7, 100, 4096}) {
      assertThat(payloads(rdb, step))
          .usingRecursiveComparison()
          .as("in pieces of " + step)
          .isEqualTo(whole);
    }
  }

  @Test
  void aPayloadKeepsTheDialectOfItsFile() throws RdbException {
    // Type 22 in Redis's encoding, in a version that a payload would attribute to Valkey.
    String entry = "16" + "016b" + "01" + "00" + "0161" + "0162";
    byte[] rdb = HexFormat.of().parseHex("524544495330303830" + entry + "ff" + "00".repeat(8));
    byte[] payload = payloads(rdb, rdb.length).get("k");
    assertThat(DumpPayload.read(payload, 0, payload.length, type -> RdbValueType.of(type).check()))
        .isEqualTo(1L);
  }
}
