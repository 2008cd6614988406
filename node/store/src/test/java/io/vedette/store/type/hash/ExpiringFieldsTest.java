package io.vedette.store.type.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.Crc64;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.type.Types;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Expected replies and errors are those in the sources of Redis 8. */
class ExpiringFieldsTest {
  private static final long NOW = CommandRunner.START_MS;

  private final CommandRunner redis =
      new CommandRunner(commands -> {
        Types.register(commands);
        KeyCommands.register(commands);
      });

  private String run(String words) {
    return redis.run(words);
  }

  @Test
  void fieldsExpireOnTimeAndTheLastExpiryDeletesTheKey() {
    run("HSET h a 1 b 2 c 3");
    assertThat(run("HEXPIRE h 10 FIELDS 3 a b none")).isEqualTo("*3 :1 :1 :-2");
    assertThat(redis.effects()).isEqualTo("HPEXPIREAT h " + (NOW + 10_000) + " FIELDS 2 a b");
    assertThat(run("HPEXPIRE h 30000 FIELDS 1 c")).isEqualTo("*1 :1");
    redis.passMs(9_999);
    assertThat(run("HLEN h")).isEqualTo(":3");
    assertThat(run("HTTL h FIELDS 2 a c")).isEqualTo("*2 :1 :21");
    redis.passMs(1);
    assertThat(run("HLEN h")).isEqualTo(":1");
    assertThat(redis.expired()).containsExactlyInAnyOrder("0:h.a", "0:h.b");
    assertThat(run("HGETALL h")).isEqualTo("*2 $1 c $1 3");
    redis.passMs(20_000);
    assertThat(run("EXISTS h")).isEqualTo(":0");
    assertThat(run("HSETNX h c 4")).isEqualTo(":1");
    assertThat(run("HTTL h FIELDS 1 c")).isEqualTo("*1 :-1");
    assertThat(run("OBJECT ENCODING h")).isEqualTo("$8 listpack");
  }

  @ParameterizedTest
  @CsvSource({
    // a has 100 s, b has none
    "NX, :0, :1",
    "XX, :1, :0",
    "GT, :0, :0",
    "LT, :1, :1"
  })
  void expiryConditionsApplyPerField(String condition, String timed, String untimed) {
    run("HSET h a 1 b 2");
    run("HEXPIRE h 100 FIELDS 1 a");
    assertThat(run("HEXPIRE h 50 " + condition + " FIELDS 2 a b"))
        .isEqualTo("*2 " + timed + " " + untimed);
    assertThat(run("HTTL h FIELDS 1 a")).isEqualTo(timed.equals(":1") ? "*1 :50" : "*1 :100");
    assertThat(run("HEXPIRE h 200 FIELDS 1 a GT")).isEqualTo("*1 :1");
  }

  @Test
  void expiriesAreReturnedInEveryUnitAndRemoved() {
    run("HSET h a 1 b 2");
    assertThat(run("HPEXPIREAT h " + (NOW + 1_500) + " FIELDS 1 a")).isEqualTo("*1 :1");
    assertThat(run("HPTTL h FIELDS 3 a b c")).isEqualTo("*3 :1500 :-1 :-2");
    assertThat(run("HTTL h FIELDS 1 a")).isEqualTo("*1 :2");
    assertThat(run("HEXPIRETIME h FIELDS 1 a")).isEqualTo("*1 :" + (NOW / 1000 + 2));
    assertThat(run("HPEXPIRETIME h FIELDS 1 a")).isEqualTo("*1 :" + (NOW + 1_500));
    assertThat(run("HPERSIST h FIELDS 3 a b c")).isEqualTo("*3 :1 :-1 :-2");
    assertThat(redis.effects()).isEqualTo("HPERSIST h FIELDS 3 a b c");
    assertThat(redis.keyspace().isPartlyExpiring()).isFalse();
    assertThat(run("HPERSIST h FIELDS 1 a")).isEqualTo("*1 :-1");
    assertThat(redis.effects()).isEmpty();
    assertThat(run("HEXPIREAT h 5 FIELDS 1 a")).isEqualTo("*1 :2");
    assertThat(redis.effects()).isEqualTo("HDEL h a");
    assertThat(run("HEXPIRE h 0 FIELDS 1 b")).isEqualTo("*1 :2");
    assertThat(run("EXISTS h")).isEqualTo(":0");
    assertThat(run("HTTL h FIELDS 1 a")).isEqualTo("*1 :-2");
  }

  @Test
  void writesClearOrKeepTheFieldTtl() {
    run("HSETEX h EX 10 FIELDS 4 a 1 b 2 c 3 d 4.5");
    assertThat(redis.effects())
        .isEqualTo("HSETEX h PXAT " + (NOW + 10_000) + " FIELDS 4 a 1 b 2 c 3 d 4.5");
    run("HSET h a 5");
    run("HINCRBY h b 5");
    assertThat(run("HINCRBYFLOAT h d 1")).isEqualTo("$3 5.5");
    assertThat(redis.effects()).isEqualTo("HSETEX h KEEPTTL FIELDS 1 d 5.5");
    run("HSETEX h KEEPTTL FIELDS 1 c 6");
    assertThat(redis.effects()).isEqualTo("HSETEX h KEEPTTL FIELDS 1 c 6");
    assertThat(run("HTTL h FIELDS 4 a b c d")).isEqualTo("*4 :-1 :10 :10 :10");
    run("HSETEX h FIELDS 1 c 7");
    assertThat(redis.effects()).isEqualTo("HSET h c 7");
    redis.passMs(10_000);
    assertThat(run("HMGET h a b c d")).isEqualTo("*4 $1 5 $-1 $1 7 $-1");
    assertThat(run("HSETEX new PXAT 1 FIELDS 1 a 1")).isEqualTo(":1");
    assertThat(redis.effects()).isEqualTo("HDEL new a");
    assertThat(run("EXISTS new")).isEqualTo(":0");
  }

  @Test
  void hSetExSetsAllOrNone() {
    assertThat(run("HSETEX h FXX FIELDS 1 a 1")).isEqualTo(":0");
    assertThat(run("HSETEX h FNX PX 500 FIELDS 1 a 1")).isEqualTo(":1");
    assertThat(run("HSETEX h FNX FIELDS 2 b 1 a 2")).isEqualTo(":0");
    assertThat(run("HSETEX h FXX FIELDS 2 b 1 a 2")).isEqualTo(":0");
    assertThat(redis.effects()).isEmpty();
    assertThat(run("HGETALL h")).isEqualTo("*2 $1 a $1 1");
    redis.passMs(500);
    assertThat(run("HSETEX h FIELDS 1 a 3 FNX")).isEqualTo(":1");
  }

  @Test
  void hgetexSetsTtlsAndHgetdelDeletesFields() {
    run("HSET h a 1 b 2 c 3");
    assertThat(run("HGETEX h FIELDS 2 a none")).isEqualTo("*2 $1 1 $-1");
    assertThat(redis.effects()).isEmpty();
    assertThat(run("HGETEX h PX 700 FIELDS 2 a none")).isEqualTo("*2 $1 1 $-1");
    assertThat(redis.effects()).isEqualTo("HPEXPIREAT h " + (NOW + 700) + " FIELDS 1 a");
    assertThat(run("HGETEX h PERSIST FIELDS 2 a b")).isEqualTo("*2 $1 1 $1 2");
    assertThat(redis.effects()).isEqualTo("HPERSIST h FIELDS 1 a");
    assertThat(run("HGETEX h EXAT 1 FIELDS 1 b")).isEqualTo("*1 $1 2");
    assertThat(redis.effects()).isEqualTo("HDEL h b");
    assertThat(run("HGETDEL h FIELDS 3 a b a")).isEqualTo("*3 $1 1 $-1 $-1");
    assertThat(redis.effects()).isEqualTo("HDEL h a b a");
    assertThat(run("HGETDEL h FIELDS 1 c")).isEqualTo("*1 $1 3");
    assertThat(run("EXISTS h")).isEqualTo(":0");
    assertThat(run("HGETDEL h FIELDS 1 c")).isEqualTo("*1 $-1");
    assertThat(run("HGETEX h FIELDS 1 c")).isEqualTo("*1 $-1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "HEXPIRE s x FIELDS 1 a; -WRONGTYPE Operation against a key holding the wrong kind of value",
        "HEXPIRE h x FIELDS 1 a; -ERR value is not an integer or out of range",
        "HEXPIRE h -1 FIELDS 1 a; -ERR invalid expire time, must be >= 0",
        "HEXPIRE h 70368744178 FIELDS 1 a; -ERR invalid expire time in 'hexpire' command",
        "HPEXPIREAT h 70368744177664 FIELDS 1 a; -ERR invalid expire time in 'hpexpireat' command",
        "HEXPIRE h 1 NX XX FIELDS 1 a; -ERR Multiple condition flags specified",
        "HEXPIRE h 1 FIELDS 0 a; -ERR Parameter `numFields` should be greater than 0",
        "HEXPIRE h 1 FIELDS 2 a; -ERR wrong number of arguments",
        "HEXPIRE h 1 FIELDS 1 a b; -ERR unknown argument: b",
        "HEXPIRE h 1 NX GT LT; -ERR missing FIELDS argument",
        "HEXPIRE h 1 NX FIELDS 1; -ERR FIELDS requires at least numfields and one field argument",
        "HEXPIRE h 1 FIELDS 1 a FIELDS 1 a; -ERR FIELDS keyword specified multiple times",
        "HTTL h FIELD 1 a; -ERR Mandatory argument FIELDS is missing or not at the right position",
        "HTTL h FIELDS 0 a; -ERR Number of fields must be a positive integer",
        "HPERSIST h FIELDS 2 a; -ERR The `numfields` parameter must match the number of arguments",
        "HGETEX h EX 1 PERSIST FIELDS 1 a; -ERR Only one of EX, PX, EXAT, PXAT or PERSIST arguments"
            + " can be specified",
        "HSETEX h EX 1 KEEPTTL FIELDS 1 a 1; -ERR Only one of EX, PX, EXAT, PXAT or KEEPTTL"
            + " arguments can be specified",
        "HSETEX h FNX FXX FIELDS 1 a 1; -ERR Only one of FXX or FNX arguments can be specified",
        "HSETEX h FIELDS 2 a 1 b; -ERR wrong number of arguments",
        "HSETEX h FIELDS x a 1 b; -ERR invalid number of fields",
        "HSETEX h FIELDS 1 a 1 EX; -ERR missing expire time",
        "HSETEX h GT FIELDS 1 a 1; -ERR unknown argument: GT",
        "HSETEX h KEEPTTL FNX FXX FIELDS; -ERR Only one of FXX or FNX arguments can be specified",
        "HGETEX h PERSIST FIELDS; -ERR wrong number of arguments for 'hgetex' command",
      })
  void answersErrorsAsRedisDoes(String command, String reply) {
    run("SET s 1");
    run("HSET h a 1");
    assertThat(run(command)).isEqualTo(reply);
    assertThat(redis.effects()).isEmpty();
    assertThat(run("HTTL h FIELDS 1 a")).isEqualTo("*1 :-1");
  }

  @Test
  void fieldTtlsSurviveCopyRenameAndMove() {
    run("HSETEX h EX 10 FIELDS 1 a 1");
    run("HSET h b 2");
    run("COPY h copy");
    run("RENAME h renamed");
    run("MOVE renamed 3");
    assertThat(run("HTTL copy FIELDS 2 a b")).isEqualTo("*2 :10 :-1");
    run("HPERSIST copy FIELDS 1 a");
    redis.session().select(3);
    assertThat(run("HTTL renamed FIELDS 2 a b")).isEqualTo("*2 :10 :-1");
    redis.passMs(10_000);
    assertThat(run("HKEYS renamed")).isEqualTo("*1 $1 b");
    redis.session().select(0);
    assertThat(run("HLEN copy")).isEqualTo(":2");
  }

  @Test
  void aReplicaHidesExpiredFieldsWithoutDeletingThem() {
    run("HSETEX h EX 10 FIELDS 2 a 1 b 2");
    run("HSET h c 3");
    run("HSETEX gone EX 10 FIELDS 1 a 1");
    redis.passMs(10_000);
    redis.keyspace().expiryPolicy(ExpiryPolicy.HIDE);
    assertThat(run("HGETALL h")).isEqualTo("*2 $1 c $1 3");
    assertThat(run("HEXISTS h a")).isEqualTo(":0");
    assertThat(run("EXISTS gone")).isEqualTo(":0");
    assertThat(new ActiveExpiry(redis.keyspace()).run(() -> 0, 1)).isZero();
    redis.keyspace().expiryPolicy(ExpiryPolicy.KEEP);
    assertThat(run("HLEN h")).isEqualTo(":3");
    assertThat(run("HPEXPIREAT h 1 FIELDS 1 c")).isEqualTo("*1 :1");
    assertThat(redis.expired()).isEmpty();
    run("HDEL h a");
    redis.keyspace().expiryPolicy(ExpiryPolicy.HIDE);
    assertThat(run("EXISTS h")).isEqualTo(":0");
  }

  @Test
  void aWritableReplicaSavesAPlainHashOnceItsTtlFieldsAreGone() {
    run("HSETEX h EX 10 FIELDS 1 a 1");
    run("HSET h b 2");
    redis.passMs(10_000);
    redis.keyspace().expiryPolicy(ExpiryPolicy.HIDE);
    assertThat(run("HDEL h a")).isEqualTo(":0");
    assertThat(run("HGETALL h")).isEqualTo("*2 $1 b $1 2");
    byte[] key = {'h'};
    assertThat(Types.value(redis.keyspace().database(0).peek(key, 0, 1)).freeze().rdbType())
        .isEqualTo(HashRdb.LISTPACK);
  }

  @Test
  void fieldsExpireWithoutAccess() {
    for (int i = 0; i < 5_000; i++) {
      run("HSETEX h PX " + (100 + i % 7) + " FIELDS 1 f" + i + " v");
    }
    run("HSET h kept v");
    run("HSETEX other PX 50 FIELDS 1 f v");
    run("HSETEX stays PX 5000 FIELDS 1 f v");
    run("HSET stays g v");
    ActiveExpiry active = new ActiveExpiry(redis.keyspace());
    active.run(() -> 0, 1);
    assertThat(redis.expired()).isEmpty();
    redis.passMs(200);
    active.run(() -> 0, 1);
    assertThat(redis.expired()).hasSize(5_001);
    assertThat(redis.keyspace().size()).isEqualTo(2);
    redis.passMs(5_000);
    active.run(() -> 0, 1);
    assertThat(redis.expired()).contains("0:stays.f").hasSize(5_002);
    assertThat(redis.keyspace().isPartlyExpiring()).isFalse();
  }

  @Test
  void onlyHashesWithFieldTtlsUseExtraMemory() {
    for (int i = 0; i < 1_000; i++) {
      run("HSET h field" + i + " value");
    }
    long before = redis.keyspace().memoryBytes();
    run("HEXPIRE h 100 FIELDS 1 field1");
    long with = redis.keyspace().memoryBytes();
    assertThat(with).isGreaterThan(before);
    run("HDEL h field1");
    run("HSET h field1 value");
    assertThat(redis.keyspace().memoryBytes()).isEqualTo(before);
  }

  /** Redis release candidates and Valkey use this type number for different formats. */
  @ParameterizedTest
  @CsvSource({
    "12, 1601810000018bcfe568000161 0162, *1 :-2",
    "14, 1601810000028bcfe568000161 0162, *1 :2799511627776",
    "80, 1601016101620068e5cf8b020000, *1 :2799511627776",
    "81, 1601016101620068e5cf8b020000, *1 :2799511627776",
    "15, 1601810000028bcfe568000161 0162, *1 :2799511627776",
  })
  void restoresWhatNewerServersDumped(int version, String hex, String time) {
    byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
    ByteBuffer payload = ByteBuffer.allocate(value.length + 10).order(ByteOrder.LITTLE_ENDIAN);
    payload.put(value).putShort((short) version);
    payload.putLong(Crc64.update(0, payload.array(), 0, value.length + 2));
    String reply =
        redis.runArguments(
            "RESTORE", "h", "0", new String(payload.array(), StandardCharsets.ISO_8859_1));
    assertThat(reply).isEqualTo("+OK");
    assertThat(run("HPEXPIRETIME h FIELDS 1 a")).isEqualTo(time);
  }

  private void expireManyFields() {
    for (int i = 0; i < 20_000; i++) {
      run("HSETEX h PX 100 FIELDS 1 f" + i + " 7");
    }
    redis.passMs(100);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commandsHideAllExpiredFieldsButDeleteOnlyALimitedNumber(boolean isReplica) {
    run("HSETEX h PX 5000 FIELDS 1 live v");
    expireManyFields();
    redis.keyspace().expiryPolicy(isReplica ? ExpiryPolicy.HIDE : ExpiryPolicy.DELETE);
    assertThat(run("HMGET h f1 live f19999 f9999")).isEqualTo("*4 $-1 $1 v $-1 $-1");
    assertThat(run("HPTTL h FIELDS 2 f7777 live")).isEqualTo("*2 :-2 :4900");
    assertThat(run("HSCAN h 0 COUNT 100000")).isEqualTo("*2 $1 0 *2 $4 live $1 v");
    assertThat(run("HGETALL h")).isEqualTo("*2 $4 live $1 v");
    assertThat(run("HDEL h f5555")).isEqualTo(":0");
    assertThat(run("HINCRBY h f4444 1")).isEqualTo(":1");
    assertThat(run("HSETNX h f3333 x")).isEqualTo(":1");
    assertThat(redis.expired()).hasSizeLessThan(2_000);
    assertThat(redis.expired().contains("0:h.f4444")).as("replicated").isEqualTo(!isReplica);
    assertThat(run("HDEL h live f4444 f3333")).isEqualTo(":3");
    assertThat(run("EXISTS h")).isEqualTo(":0");
  }

  @Test
  void aRandomFieldIsPickedAfterAllExpiredFieldsAreDeleted() {
    run("HSET h live v");
    expireManyFields();

    assertThat(run("HRANDFIELD h")).isEqualTo("$4 live");
    assertThat(redis.expired()).hasSize(20_000);
  }

  @Test
  void aHashWithoutLiveFieldsIsDeletedInOneStep() {
    expireManyFields();
    assertThat(run("HLEN h")).isEqualTo(":0");
    assertThat(redis.keyspace().size()).isZero();
    assertThat(redis.expired()).isEmpty();
  }
}
