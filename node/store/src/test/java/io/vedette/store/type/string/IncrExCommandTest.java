package io.vedette.store.type.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.type.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected replies are those of Redis 8.8. */
class IncrExCommandTest {
  private final CommandRunner redis =
      new CommandRunner(commands -> {
        Types.register(commands);
        KeyCommands.register(commands);
      });

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "1; BYINT 5; *2 :6 :5; SET n 6 KEEPTTL",
        "1; BYINT 5 UBOUND 3; *2 :1 :0; ''",
        "1; BYINT 5 UBOUND 3 SATURATE; *2 :3 :2; SET n 3 KEEPTTL",
        "3; BYINT -1 LBOUND 10 SATURATE; *2 :10 :7; SET n 10 KEEPTTL",
        "9223372036854775806; BYINT 5; *2 :9223372036854775806 :0; ''",
        "9223372036854775806; BYINT 5 SATURATE; *2 :9223372036854775807 :1; SET n 9223372036854775807 KEEPTTL",
        "9223372036854775807; UBOUND -5 SATURATE; -ERR applied increment would overflow; ''",
        "1.1; BYFLOAT 0.2; *2 $3 1.3 $3 0.2; SET n 1.3 KEEPTTL",
        "1.1; BYFLOAT 0.2 UBOUND 1.2; *2 $3 1.1 $1 0; ''",
        "1.1; BYFLOAT 0.2 UBOUND 1.2 SATURATE; *2 $3 1.2 $3 0.1; SET n 1.2 KEEPTTL",
        "1; BYFLOAT 1 LBOUND -inf UBOUND inf; *2 $1 2 $1 1; SET n 2 KEEPTTL",
        "1; PERSIST; *2 :2 :1; SET n 2",
        "1; PXAT 1; *2 :2 :1; DEL n",
        "1.5; SATURATE; -ERR value is not an integer or out of range; ''",
        "inf; BYFLOAT 1; -ERR value cannot be Infinity; ''",
        "1; BYFLOAT inf; -ERR BYFLOAT increment cannot be Infinity; ''",
        "1; UBOUND 1.5 EX 0; -ERR UBOUND is not an integer or out of range; ''",
        "1; LBOUND 2 UBOUND 1; -ERR LBOUND can't be greater than UBOUND; ''",
        "1; ENX; -ERR ENX flag requires an expiration; ''",
        "1; EX 0; -ERR invalid expire time in 'increx' command; ''",
        "1; EX 1 PERSIST; -ERR syntax error; ''",
        "1; BYINT 1 BYFLOAT 1; -ERR syntax error; ''",
      })
  void eachOptionGivesTheExpectedReplyAndReplicatedCommands(
      String value, String options, String reply, String effects) {
    redis.run("SET n " + value);
    assertThat(redis.run("INCREX n " + options)).isEqualTo(reply);
    assertThat(redis.effects()).isEqualTo(effects);
  }

  @Test
  void limitsARateWithinAFixedWindow() {
    String request = "INCREX n UBOUND 2 PX 100 ENX";
    assertThat(redis.run(request)).isEqualTo("*2 :1 :1");
    assertThat(redis.effects()).isEqualTo("SET n 1 PXAT " + (CommandRunner.START_MS + 100));
    redis.passMs(60);
    assertThat(redis.run(request)).isEqualTo("*2 :2 :1");
    assertThat(redis.run(request)).isEqualTo("*2 :2 :0");
    assertThat(redis.run("PTTL n")).isEqualTo(":40");
    redis.passMs(41);
    assertThat(redis.run(request)).isEqualTo("*2 :1 :1");
  }

  @Test
  void aRejectedIncrementCreatesNoKey() {
    assertThat(redis.run("INCREX n UBOUND 0")).isEqualTo("*2 :0 :0");
    assertThat(redis.run("EXISTS n")).isEqualTo(":0");
  }
}
