package io.vedette.store.type.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.Crc64;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.type.Types;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies are those of redis-server 7.0.15; payloads are exchanged with it by DifferentialIT. */
class DumpCommandsTest {
  private final CommandRunner redis =
      new CommandRunner(commands -> {
        Types.register(commands);
        KeyCommands.register(commands);
      });

  private String dump(String key) {
    String reply = redis.run("DUMP " + key);
    return reply.substring(reply.indexOf(' ') + 1);
  }

  @Test
  void dumpAndRestoreRoundTripStringsAndHashes() {
    redis.run("SET s value");
    redis.run("HSET h field one other two");
    for (String key : new String[] {"s", "h"}) {
      String payload = dump(key);
      assertThat(redis.runArguments("RESTORE", key, "0", payload))
          .isEqualTo("-BUSYKEY Target key name already exists.");
      assertThat(redis.runArguments("RESTORE", key + "2", "0", payload)).isEqualTo("+OK");
      assertThat(dump(key + "2")).isEqualTo(payload);
    }
    assertThat(redis.run("GET s2")).isEqualTo("$5 value");
    assertThat(redis.run("HGET h2 other")).isEqualTo("$3 two");
    assertThat(redis.run("DUMP none")).isEqualTo("$-1");
  }

  @Test
  void damagedPayloadsAreRefused() {
    redis.run("SET s value");
    String payload = dump("s");
    assertThat(redis.runArguments("RESTORE", "t", "0", payload.replace('v', 'w')))
        .isEqualTo("-ERR DUMP payload version or checksum are wrong");
    assertThat(redis.runArguments("RESTORE", "t", "0", "short"))
        .isEqualTo("-ERR DUMP payload version or checksum are wrong");
    assertThat(redis.runArguments("RESTORE", "t", "-1", payload))
        .isEqualTo("-ERR Invalid TTL value, must be >= 0");
    assertThat(redis.run("EXISTS t")).isEqualTo(":0");
  }

  /** The payloads have no elements but a valid checksum. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void collectionsWithoutElementsAreRefused(int type) {
    byte[] payload = DumpPayload.of(type, out -> out.length(0));
    assertThat(redis.runArguments("RESTORE", "t", "0", new String(payload, ISO_8859_1)))
        .isEqualTo("-ERR Bad data format");
    assertThat(redis.run("EXISTS t")).isEqualTo(":0");
  }

  @Test
  void replicatesTheAbsoluteExpiry() {
    redis.run("SET s value");
    String payload = dump("s");
    redis.runArguments("RESTORE", "t", "1000", payload, "IDLETIME", "77");
    String at = Long.toString(CommandRunner.START_MS + 1000);
    assertThat(redis.effects()).startsWith("RESTORE t " + at).endsWith("IDLETIME 77 ABSTTL");
    assertThat(redis.run("OBJECT IDLETIME t")).isEqualTo(":77");
    redis.runArguments("RESTORE", "t", "1", payload, "ABSTTL", "REPLACE");
    assertThat(redis.effects()).isEqualTo("DEL t");
    assertThat(redis.run("EXISTS t")).isEqualTo(":0");
  }

  private static String payload(int version, String hex) {
    byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
    ByteBuffer payload = ByteBuffer.allocate(value.length + 10).order(ByteOrder.LITTLE_ENDIAN);
    payload.put(value).putShort((short) version);
    payload.putLong(Crc64.update(0, payload.array(), 0, value.length + 2));
    return new String(payload.array(), ISO_8859_1);
  }

  @ParameterizedTest
  @ValueSource(ints = {15, 79, 81, 65535})
  void aNewerPayloadIsRestoredAndReplicatedInTheWrittenVersion(int version) {
    assertThat(redis.runArguments("RESTORE", "k", "0", payload(version, "00 0176")))
        .isEqualTo("+OK");
    String effects = redis.effects();
    assertThat(redis.run("GET k")).isEqualTo("$1 v");
    assertThat(effects).isEqualTo("RESTORE k 0 " + payload(10, "00 0176") + " ABSTTL");
  }

  @ParameterizedTest
  @CsvSource({
    "16, 22 00, RDB type 34 is not supported (Redis RDB version 16)",
    "13, f3 00, RDB opcode 243 is not supported (Redis RDB version 13)",
    // Type 24 is a hash in Redis only.
    "81, 18 e703000000000000 01 00 0161 0162, RDB type 24 is not supported (Valkey RDB version 81)",
    "16, 00 0176 00, unknown data follows the value of RDB type 0 (Redis RDB version 16)"
  })
  void anUnreadableNewerPayloadIsExplained(int version, String hex, String reason) {
    assertThat(redis.runArguments("RESTORE", "k", "0", payload(version, hex)))
        .isEqualTo("-ERR Bad data format: key 'k': " + reason);
    assertThat(redis.run("EXISTS k")).isEqualTo(":0");
  }

  @Test
  void anUnknownTypeInAnOldPayloadGetsTheErrorOfRedis() {
    assertThat(redis.runArguments("RESTORE", "k", "0", payload(10, "3c 00")))
        .isEqualTo("-ERR Bad data format");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1d 01 02 0161 0162 0e 0e000000 0300 0701 0501 817802 ff",
        "1f 00 0d 0d000000 0200 816102 816202 ff c005 0178"
      })
  void restoresHashesWithATemplateEvenWithoutAChecksum(String hash) {
    String payload = payload(15, hash);
    String unchecked =
        payload.substring(0, payload.length() - Long.BYTES) + "\0".repeat(Long.BYTES);
    assertThat(redis.runArguments("RESTORE", "h", "0", unchecked)).isEqualTo("+OK");
    assertThat(redis.run("HGETALL h")).isEqualTo("*4 $1 a $1 5 $1 b $1 x");
  }
}
