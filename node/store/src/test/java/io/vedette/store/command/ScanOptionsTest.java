package io.vedette.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.type.Types;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScanOptionsTest {
  private final CommandRunner redis = new CommandRunner(Types::register);

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "HSCAN h 0 NOVALUES; *2 $1 0 *2 $1 a $1 b",
        "HSCAN h 0 COUNT 5 NOVALUES MATCH b; *2 $1 0 *1 $1 b",
        "HSCAN h 0 MATCH NOVALUES; *2 $1 0 *0",
        "ZSCAN z 0 NOSCORES; *2 $1 0 *2 $1 a $1 b",
        "ZSCAN z 0 NOVALUES; -ERR NOVALUES option can only be used in HSCAN",
        "HSCAN h 0 NOSCORES; -ERR NOSCORES option can only be used in ZSCAN",
      })
  void omitsValuesOrScoresOnRequest(String command, String reply) {
    redis.run("HSET h a 1 b 2");
    redis.run("ZADD z 1 a 2 b");
    assertThat(redis.run(command)).isEqualTo(reply);
  }
}
