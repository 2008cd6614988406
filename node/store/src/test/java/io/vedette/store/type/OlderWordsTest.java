package io.vedette.store.type;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that newer commands are replicated as commands that Redis 7.0 supports. */
class OlderWordsTest {
  private final CommandRunner redis = new CommandRunner(Types::register);

  @ParameterizedTest
  @CsvSource({
    "BITOP ANDOR d a a, SET d 1",
    "BITOP ONE a none, DEL a",
    "ZUNIONSTORE d 2 z z AGGREGATE COUNT, DEL d ZADD d 2.0 m"
  })
  void newerCommandsAreReplicatedAsTheirResults(String command, String effects) {
    redis.run("SET a 1");
    redis.run("ZADD z 7 m");
    redis.run(command);
    assertThat(redis.effects()).isEqualTo(effects);
  }

  @Test
  void aRedis8PayloadIsReplicatedAsRdbVersion10() {
    byte[] payload = HexFormat.of().parseHex("0004746578740e000ea8fe129986b140");
    redis.runArguments("RESTORE", "k", "0", new String(payload, StandardCharsets.ISO_8859_1));
    assertThat(redis.effects()).startsWith("RESTORE k 0 \0\4text\n\0");
  }
}
