package io.vedette.store.type.string;

import static io.vedette.store.command.CommandRunner.START_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetCommandTest {
  private final CommandRunner redis = new CommandRunner(StringCommands::register);

  @Test
  void plainSetIsReplicatedVerbatim() {
    assertThat(redis.run("SET k v")).isEqualTo("+OK");
    assertThat(redis.effects()).isEqualTo("SET k v");
    assertThat(redis.run("GET k")).isEqualTo("$1 v");
    assertThat(redis.effects()).isEmpty();
  }

  @Test
  void honoursNxAndXx() {
    assertThat(redis.run("SET k v XX")).isEqualTo("$-1");
    assertThat(redis.effects()).isEmpty();
    assertThat(redis.run("SET k v NX")).isEqualTo("+OK");
    assertThat(redis.run("SET k w NX")).isEqualTo("$-1");
    assertThat(redis.run("SET k w XX")).isEqualTo("+OK");
    assertThat(redis.run("SETNX k x")).isEqualTo(":0");
    assertThat(redis.run("SETNX l x")).isEqualTo(":1");
    assertThat(redis.run("GET k")).isEqualTo("$1 w");
  }

  @Test
  void getAnswersTheOldValueAndIsNotPropagated() {
    assertThat(redis.run("SET k 1 GET")).isEqualTo("$-1");
    assertThat(redis.effects()).isEqualTo("SET k 1");
    assertThat(redis.run("SET k 2 NX GET")).isEqualTo("$1 1");
    assertThat(redis.effects()).isEmpty();
    assertThat(redis.run("SET k 3 KEEPTTL GET")).isEqualTo("$1 1");
    assertThat(redis.effects()).isEqualTo("SET k 3 KEEPTTL");
    assertThat(redis.run("GETSET k 4")).isEqualTo("$1 3");
    assertThat(redis.effects()).isEqualTo("SET k 4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k v EX 10",
        "SET k v PX 10000",
        "SET k v EXAT 1800000010",
        "SET k v PXAT 1800000010000",
        "SETEX k 10 v",
        "PSETEX k 10000 v"
      })
  void everyFormOfExpiryIsPropagatedAsAbsoluteTime(String command) {
    assertThat(redis.run(command)).isEqualTo("+OK");
    assertThat(redis.effects()).isEqualTo("SET k v PXAT " + (START_MS + 10_000));
    redis.passMs(9_999);
    assertThat(redis.run("GET k")).isEqualTo("$1 v");
    redis.passMs(1);
    assertThat(redis.run("GET k")).isEqualTo("$-1");
    assertThat(redis.expired()).containsExactly("0:k");
  }

  @Test
  void keepTtlKeepsAndPlainSetDropsTheExpiry() {
    redis.run("SET k v EX 10");
    redis.run("SET k w KEEPTTL");
    redis.run("SET l v EX 10");
    redis.run("SET l w");
    redis.passMs(10_000);
    assertThat(redis.run("GET k")).isEqualTo("$-1");
    assertThat(redis.run("GET l")).isEqualTo("$1 w");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k v NX XX",
        "SET k v EX",
        "SET k v EX 10 PX 10",
        "SET k v EX 10 KEEPTTL",
        "SET k v KEEPTTL EX 10",
        "SET k v PERSIST",
        "SET k v FOO"
      })
  void rejectsConflictingOptions(String command) {
    assertThat(redis.run(command)).isEqualTo("-ERR syntax error");
  }

  @Test
  void refusesImpossibleExpiries() {
    String invalid = "-ERR invalid expire time in 'set' command";
    assertThat(redis.run("SET k v EX 0")).isEqualTo(invalid);
    assertThat(redis.run("SET k v PX -1")).isEqualTo(invalid);
    assertThat(redis.run("SET k v EX 9223372036854775807")).isEqualTo(invalid);
    assertThat(redis.run("SET k v PX 9223372036854775807")).isEqualTo(invalid);
    assertThat(redis.run("SETEX k 0 v")).isEqualTo("-ERR invalid expire time in 'setex' command");
    assertThat(redis.run("PSETEX k 0 v")).isEqualTo("-ERR invalid expire time in 'psetex' command");
    assertThat(redis.run("SET k v EX x")).isEqualTo("-ERR value is not an integer or out of range");
    assertThat(redis.run("GET k")).isEqualTo("$-1");
  }

  @Test
  void nilRepliesUseTheNullTypeInResp3() {
    redis.session().protocol(3);
    assertThat(redis.run("GET k")).isEqualTo("_");
    assertThat(redis.run("SET k v XX")).isEqualTo("_");
    assertThat(redis.run("MGET k k")).isEqualTo("*2 _ _");
  }

  @Test
  void msetMsetnxAndMgetHandleSeveralKeys() {
    assertThat(redis.run("MSET a 1 b 2")).isEqualTo("+OK");
    assertThat(redis.run("MSETNX b 3 c 4")).isEqualTo(":0");
    assertThat(redis.run("MSETNX c 3 d 4")).isEqualTo(":1");
    assertThat(redis.run("MGET a b c x")).isEqualTo("*4 $1 1 $1 2 $1 3 $-1");
    assertThat(redis.run("MSET a 1 b"))
        .isEqualTo("-ERR wrong number of arguments for 'mset' command");
  }

  @Test
  void getexAndGetdelArePropagatedAsTheirEffects() {
    redis.run("SET k v");
    assertThat(redis.run("GETEX k EX 10")).isEqualTo("$1 v");
    assertThat(redis.effects()).isEqualTo("PEXPIREAT k " + (START_MS + 10_000));
    assertThat(redis.run("GETEX k PERSIST")).isEqualTo("$1 v");
    assertThat(redis.effects()).isEqualTo("PERSIST k");
    assertThat(redis.run("GETEX k PERSIST")).isEqualTo("$1 v");
    assertThat(redis.effects()).isEmpty();
    assertThat(redis.run("GETEX k PXAT 1")).isEqualTo("$1 v");
    assertThat(redis.effects()).isEqualTo("DEL k");
    redis.run("SET k v");
    assertThat(redis.run("GETDEL k")).isEqualTo("$1 v");
    assertThat(redis.effects()).isEqualTo("DEL k");
    assertThat(redis.run("GETDEL k")).isEqualTo("$-1");
    assertThat(redis.effects()).isEmpty();
  }

  @Test
  void ifeqChangesOrDeletesOnlyAMatchingValue() {
    assertThat(redis.run("SET lock me IFEQ me")).isEqualTo("$-1");
    redis.run("SET lock 17 PX 100");
    assertThat(redis.run("SET lock 18 IFEQ 1")).isEqualTo("$-1");
    assertThat(redis.run("SET lock 18 IFEQ 17 KEEPTTL")).isEqualTo("+OK");
    assertThat(redis.effects()).isEqualTo("SET lock 18 KEEPTTL");
    assertThat(redis.run("SET lock me IFEQ 1 GET")).isEqualTo("$2 18");
    assertThat(redis.effects()).isEmpty();
    assertThat(redis.run("SET lock me NX IFEQ 18")).isEqualTo("-ERR syntax error");
    assertThat(redis.run("SET lock me IFEQ")).isEqualTo("-ERR syntax error");
    assertThat(redis.run("DELIFEQ lock 1")).isEqualTo(":0");
    assertThat(redis.run("DELIFEQ lock 18")).isEqualTo(":1");
    assertThat(redis.effects()).isEqualTo("DEL lock");
    assertThat(redis.run("DELIFEQ lock 18")).isEqualTo(":0");
  }

  @Test
  void conditionsCompareWithTheStringOrItsDigest() {
    assertThat(redis.run("SET k v IFEQ v")).isEqualTo("$-1");
    assertThat(redis.run("SET k hello12 IFNE v")).isEqualTo("+OK");
    assertThat(redis.effects()).isEqualTo("SET k hello12");
    assertThat(redis.run("SET k w IFNE hello12")).isEqualTo("$-1");
    assertThat(redis.run("SET k w IFDEQ 547C66dc604fd670")).isEqualTo("$-1");
    assertThat(redis.run("SET k w IFDNE 547c66dc604fd679")).isEqualTo("$-1");
    assertThat(redis.run("SET k w IFDEQ 547C66dc604fd679")).isEqualTo("+OK");
    assertThat(redis.run("SET k w IFDEQ 547c")).startsWith("-ERR must be exactly 16");
    assertThat(redis.run("SET k w IFEQ w NX")).isEqualTo("-ERR syntax error");
    assertThat(redis.run("DELEX k IFEQ v")).isEqualTo(":0");
    assertThat(redis.run("DELEX k IFNE v")).isEqualTo(":1");
    assertThat(redis.effects()).isEqualTo("DEL k");
    assertThat(redis.run("DELEX k IFNE v")).isEqualTo(":0");
    assertThat(redis.run("DELEX k")).isEqualTo(":0");
    assertThat(redis.run("DELEX k IFEQ")).startsWith("-ERR wrong number of arguments");
  }

  /** The expected digests come from xxhsum 0.8. */
  @ParameterizedTest
  @CsvSource({
    "1, e6c632b61e964e1f, a",
    "16, df76ff0d7f0d9edf, x",
    "17, 89975e6b7d2f5a11, x",
    "128, 4ca37e83f6cddd17, x",
    "129, e4f9742108fe27dc, x",
    "240, 3e16ca8a0c6ccb68, x",
    "241, 14da9e5c301a6a1d, x",
    "5000, 8d8567cbc9ee3d90, x"
  })
  void digestsAreThoseOfXxh3(int times, String digest, String character) {
    redis.run("SET k " + character.repeat(times));
    assertThat(redis.run("DIGEST k")).isEqualTo("$16 " + digest);
  }

  @Test
  void severalKeysAreSetTogetherWithTheirExpiry() {
    assertThat(redis.run("MSETEX 2 a 1 b 2 EX 10")).isEqualTo(":1");
    assertThat(redis.effects())
        .isEqualTo("SET a 1 PXAT " + (START_MS + 10_000) + " SET b 2 PXAT " + (START_MS + 10_000));
    assertThat(redis.run("MSETEX 2 b 3 c 4 NX")).isEqualTo(":0");
    assertThat(redis.run("MSETEX 2 b 3 c 4 XX")).isEqualTo(":0");
    assertThat(redis.run("MSETEX 2 a 3 b 4 XX KEEPTTL")).isEqualTo(":1");
    assertThat(redis.effects()).isEqualTo("SET a 3 KEEPTTL SET b 4 KEEPTTL");
    redis.passMs(10_000);
    assertThat(redis.run("MGET a b")).isEqualTo("*2 $-1 $-1");
    assertThat(redis.run("MSETEX 1 a 1 NX")).isEqualTo(":1");
    assertThat(redis.effects()).isEqualTo("MSET a 1");
    assertThat(redis.run("MSETEX 0 a 1")).isEqualTo("-ERR invalid numkeys value");
    assertThat(redis.run("MSETEX 2 a 1 b")).isEqualTo("-ERR wrong number of key-value pairs");
    assertThat(redis.run("MSETEX 1 a 1 b 2")).isEqualTo("-ERR syntax error");
  }
}
