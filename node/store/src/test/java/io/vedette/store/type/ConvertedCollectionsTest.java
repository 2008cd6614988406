package io.vedette.store.type;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.SnapshotCursor;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.FrozenValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Small collections that Redis keeps in a hash table or a skip list stay packed. */
class ConvertedCollectionsTest {
  private static final String LONG = "x".repeat(100);

  /** The commands and the limits of a type. A member is added with the value or score 1. */
  enum Kind {
    HASH("HSET k %s 1", "HDEL", "HSCAN", "hashtable", 4, 24),
    SET("SADD k %s", "SREM", "SSCAN", "hashtable", 2, 16),
    SORTED_SET("ZADD k 1 %s", "ZREM", "ZSCAN", "skiplist", 5, 8);

    final String add;
    final String remove;
    final String scan;
    final String encoding;
    final int rdbType;
    final int maxElements;

    Kind(String add, String remove, String scan, String encoding, int rdbType, int maxElements) {
      this.add = add;
      this.remove = remove;
      this.scan = scan;
      this.encoding = encoding;
      this.rdbType = rdbType;
      this.maxElements = maxElements;
    }
  }

  private final CommandRunner redis =
      new CommandRunner(commands -> {
        Types.register(commands);
        KeyCommands.register(commands);
      });
  private final Database database = redis.keyspace().database(0);

  private void add(Kind kind, String... members) {
    for (String member : members) {
      assertThat(redis.run(String.format(Locale.ROOT, kind.add, member))).isEqualTo(":1");
    }
  }

  private Object entry(String key) {
    return database.peek(key.getBytes(ISO_8859_1), 0, key.length());
  }

  private void assertPacked(String key, String encoding) {
    assertThat(entry(key)).isInstanceOf(byte[].class);
    assertThat(redis.run("OBJECT ENCODING " + key)).endsWith(" " + encoding);
  }

  private String dump(String key) {
    redis.run("DUMP " + key);
    return redis.lastBulk();
  }

  @ParameterizedTest
  @EnumSource
  void theEncodingOutlastsTheLongElement(Kind kind) {
    add(kind, "1", "a", LONG);
    assertPacked("k", kind.encoding);
    redis.run(kind.remove + " k " + LONG);
    redis.run("EXPIRE k 100");
    redis.run("COPY k copy");
    redis.run("RENAME k renamed");
    assertPacked("copy", kind.encoding);
    assertPacked("renamed", kind.encoding);

    assertThat((int) dump("copy").charAt(0)).isEqualTo(kind.rdbType);
    assertThat(redis.runArguments("RESTORE", "restored", "0", dump("copy"))).isEqualTo("+OK");
    assertPacked("restored", "listpack");
  }

  @ParameterizedTest
  @EnumSource
  void loadingProducesThePackedStorage(Kind kind) throws RdbException {
    add(kind, "1", "a", LONG);
    byte[] digest = redis.keyspace().digest(Types::value);
    String payload = dump("k");
    byte[] rdb = OneValueRdb.of(Types.value(entry("k")).freeze());

    assertThat(redis.runArguments("RESTORE", "k", "0", payload, "REPLACE")).isEqualTo("+OK");
    assertPacked("k", kind.encoding);
    assertThat(redis.keyspace().digest(Types::value)).isEqualTo(digest);

    redis.run("DEL k");
    OneValueRdb.load(redis.keyspace(), rdb);
    assertPacked("k", kind.encoding);
    assertThat(redis.keyspace().digest(Types::value)).isEqualTo(digest);
  }

  @ParameterizedTest
  @EnumSource
  void anyCursorReturnsAllElements(Kind kind) {
    add(kind, "first", LONG, "last");
    for (String cursor : List.of("0", "1", "4611686018427387904")) {
      assertThat(redis.run(kind.scan + " k " + cursor + " COUNT 1"))
          .startsWith("*2 $1 0 ")
          .contains("first", LONG, "last");
    }
  }

  @ParameterizedTest
  @EnumSource
  void oneElementTooManyUnpacks(Kind kind) {
    add(kind, LONG);
    for (int i = 1; i < kind.maxElements; i++) {
      add(kind, "m" + i);
    }
    assertPacked("k", kind.encoding);
    add(kind, "more");
    assertThat(entry("k")).isNotInstanceOf(byte[].class);
    assertThat(Entry.encoding(entry("k"))).isEqualTo(kind.encoding);
    assertThat(Types.value(entry("k")).elements()).isEqualTo(kind.maxElements + 1);
  }

  @ParameterizedTest
  @EnumSource
  void tooManyBytesUnpackAndDeletionReturnsAllMemory(Kind kind) {
    long emptyBytes = database.memoryBytes();
    add(kind, "a".repeat(1_000));
    assertPacked("k", kind.encoding);
    assertThat(database.memoryBytes() - emptyBytes).isBetween(1_000L, 1_100L);
    add(kind, "b".repeat(1_000), "c".repeat(1_000));
    assertThat(entry("k")).isNotInstanceOf(byte[].class);
    assertThat(Types.value(entry("k")).elements()).isEqualTo(3);
    redis.run("DEL k");
    assertThat(database.memoryBytes()).isEqualTo(emptyBytes);
  }

  @ParameterizedTest
  @EnumSource
  void aLowerEntryLimitChangesOnlyTheEncoding(Kind kind) {
    add(kind, "a", "b");
    redis.keyspace().limits().hashMaxListpackEntries = 1;
    redis.keyspace().limits().setMaxListpackEntries = 1;
    redis.keyspace().limits().zsetMaxListpackEntries = 1;
    assertPacked("k", "listpack");
    redis.runArguments("RESTORE", "restored", "0", dump("k"));
    assertPacked("restored", kind.encoding);
    add(kind, "c");
    assertPacked("k", kind.encoding);
  }

  @ParameterizedTest
  @EnumSource
  void writesChangeNeitherASnapshotNorACopy(Kind kind) {
    add(kind, "a", LONG);
    String before = dump("k");
    List<FrozenValue> saved = new ArrayList<>();
    SnapshotCursor snapshot =
        redis
            .keyspace()
            .beginSnapshot((_, entry) -> saved.add(Types.value(entry).copy().freeze()))
            .orElseThrow();
    byte[] rdb = OneValueRdb.of(Types.value(entry("k")).freeze());
    redis.run("COPY k copy");
    redis.run(kind.remove + " k a");
    add(kind, "b");
    snapshot.walk(Integer.MAX_VALUE, Long.MAX_VALUE);

    assertPacked("copy", kind.encoding);
    assertThat(dump("copy")).isEqualTo(before).isNotEqualTo(dump("k"));
    assertThat(saved).map(OneValueRdb::of).containsExactly(rdb);
  }

  @Test
  void aHashKeepsItsEncodingWhileFieldTtlsComeAndGo() {
    redis.run("HSET k a 1 b 2 long " + LONG);
    redis.run("HPEXPIRE k 10 FIELDS 1 a");
    assertPacked("k", "hashtable");
    redis.run("HPERSIST k FIELDS 1 a");
    assertPacked("k", "hashtable");

    redis.run("HPEXPIRE k 10 FIELDS 1 long");
    redis.runArguments("RESTORE", "restored", "0", dump("k"));
    assertPacked("restored", "hashtable");
    redis.passMs(10);
    assertThat(redis.run("HGETALL k")).isEqualTo("*4 $1 b $1 2 $1 a $1 1");
    assertThat(redis.expired()).containsExactly("0:k.long");
    assertPacked("k", "hashtable");
    assertThat(database.hasExpiries()).isTrue();
    redis.run("DEL restored");
    assertThat(database.hasExpiries()).isFalse();
  }

  @Test
  void aSortedSetKeepsAndPrintsScoresLikeASkipList() {
    redis.run("ZADD k 0.1 " + LONG + " -0 zero 3 three -inf low");
    redis.run("ZADD k 5 low -1 three");
    redis.runArguments("RESTORE", "restored", "0", dump("k"));
    redis.run("ZUNIONSTORE union 1 k");
    redis.run("ZRANGESTORE range k 0 -1");
    for (String key : List.of("k", "restored", "union", "range")) {
      assertPacked(key, "skiplist");
      assertThat(redis.run("ZRANGE " + key + " 0 -1"))
          .isEqualTo("*4 $5 three $4 zero $100 " + LONG + " $3 low");
      assertThat(redis.run("ZSCAN " + key + " 0")).contains(" 0.10000000000000001 ");
    }
    assertThat(redis.run("ZSCORE k zero")).isEqualTo("$2 -0");
    assertThat(redis.run("ZSCORE restored zero")).isEqualTo("$2 -0");
  }

  @ParameterizedTest
  @CsvSource({"SUNIONSTORE result k k", "SINTERSTORE result k k", "SDIFFSTORE result k none"})
  void theResultsOfSetCommandsArePacked(String command) {
    add(Kind.SET, "1", "2", LONG);
    assertThat(redis.run(command)).isEqualTo(":3");
    assertPacked("result", "hashtable");
  }
}
