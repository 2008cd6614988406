package io.vedette.store.type.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.store.snapshot.SnapshotSource;
import io.vedette.store.type.Types;
import io.vedette.store.type.dump.DumpCommands;
import io.vedette.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests small hashes with expiring fields, which are stored in their entries. */
class PackedExpiringFieldsTest {
  private static final String LISTPACKEX = "$10 listpackex";

  private final CommandRunner redis = server();

  private static CommandRunner server() {
    return new CommandRunner(commands -> {
      Types.register(commands);
      KeyCommands.register(commands);
    });
  }

  private static void expireActively(CommandRunner server) {
    new ActiveExpiry(server.keyspace()).run(() -> 0, 1);
  }

  @Test
  void threeFieldsWithATtlNeedAtMost200Bytes() {
    String value = "v".repeat(20);
    for (int i = 0; i < 5_000; i++) {
      redis.run(
          String.format(
              Locale.ROOT, "HSETEX session:%d EX 9000 FIELDS 3 a %s b %2$s c %2$s", i, value));
    }

    assertThat(redis.keyspace().memoryBytes() / 5_000).isLessThanOrEqualTo(200);
  }

  @Test
  void theEncodingFollowsTheTtlsAndTheLimits() {
    redis.keyspace().limits().hashMaxListpackEntries = 3;
    redis.run("HSETEX h EX 10 FIELDS 3 a 1 b 2 c 3");
    assertThat(redis.run("OBJECT ENCODING h")).isEqualTo(LISTPACKEX);
    redis.run("COPY h many");
    redis.run("COPY h long");

    redis.run("HPERSIST h FIELDS 3 a b c");
    redis.run("HSET many d 4");
    redis.run("HSET long a " + "v".repeat(65));

    assertThat(redis.run("OBJECT ENCODING h")).isEqualTo("$8 listpack");
    for (String key : List.of("many", "long")) {
      assertThat(redis.run("OBJECT ENCODING " + key)).isEqualTo("$9 hashtable");
      assertThat(redis.run("HTTL " + key + " FIELDS 2 b c")).isEqualTo("*2 :10 :10");
    }
  }

  /** The expected order is that of Redis 8.8. */
  @Test
  void fieldsAreOrderedByExpiry() {
    redis.run("HSET h a 1 b 2 c 3 d 4 e 5");
    redis.run("HEXPIRE h 20 FIELDS 3 b c e");
    redis.run("HEXPIRE h 10 FIELDS 1 d");
    redis.run("HPERSIST h FIELDS 1 e");

    assertThat(redis.run("HKEYS h")).isEqualTo("*5 $1 d $1 c $1 b $1 a $1 e");
  }

  /** The entry with 300 fields is too long for a slab, so it is edited in place. */
  @ParameterizedTest
  @ValueSource(ints = {3, 300})
  void activeExpiryFindsAShortenedTtl(int fields) {
    for (int i = 0; i < fields; i++) {
      redis.run("HSETEX h EX 100 FIELDS 1 f" + i + " value");
    }
    redis.run("HEXPIRE h 1 FIELDS 1 f1");
    assertThat(redis.run("OBJECT ENCODING h")).isEqualTo(LISTPACKEX);

    redis.passMs(1_000);
    expireActively(redis);

    assertThat(redis.expired()).containsExactly("0:h.f1");
  }

  @Test
  void activeExpiryFindsFieldsAfterSegmentsSplitAndMerge() {
    for (int i = 0; i < 4_000; i++) {
      redis.run("HSETEX h" + i + " EX " + (i % 50 == 0 ? 2 : 1) + " FIELDS 1 f v");
    }
    redis.run("HSET h0 kept v");
    assertThat(redis.run("OBJECT ENCODING h0")).isEqualTo(LISTPACKEX);

    redis.passMs(1_000);
    expireActively(redis);
    assertThat(redis.keyspace().size()).isEqualTo(80);
    redis.passMs(1_000);
    expireActively(redis);

    assertThat(redis.keyspace().size()).isEqualTo(1);
    assertThat(redis.keyspace().isPartlyExpiring()).isFalse();
  }

  @Test
  void dumpWritesTheBytesOfAHashTable() {
    CommandRunner unpacked = server();
    unpacked.keyspace().limits().hashMaxListpackEntries = 0;
    redis.run("HSETEX h EX 10 FIELDS 1 7 value");
    unpacked.run("HSETEX h EX 10 FIELDS 1 7 value");

    assertThat(redis.run("DUMP h")).isEqualTo(unpacked.run("DUMP h"));
    restore(redis, "h", "restored");
    assertThat(redis.run("OBJECT ENCODING restored")).isEqualTo(LISTPACKEX);
  }

  private static void restore(CommandRunner server, String from, String to) {
    byte[] key = from.getBytes(StandardCharsets.ISO_8859_1);
    Object entry = server.keyspace().database(0).peek(key, 0, key.length);
    if (entry != null) {
      String payload =
          new String(DumpCommands.payload(entry, Types::value), StandardCharsets.ISO_8859_1);
      assertThat(server.runArguments("RESTORE", to, "0", payload, "REPLACE")).isEqualTo("+OK");
    }
  }

  @ParameterizedTest
  @EnumSource(ExpiryPolicy.class)
  void packedHashesBehaveLikeHashTables(ExpiryPolicy policy) {
    for (long seed : Seeds.range(3)) {
      compareWithHashTables(policy, seed);
    }
  }

  private static void compareWithHashTables(ExpiryPolicy policy, long seed) {
    Random random = new Random(seed);
    CommandRunner packed = server();
    CommandRunner tables = server();
    packed.keyspace().limits().hashMaxListpackEntries = 36;
    tables.keyspace().limits().hashMaxListpackEntries = 0;
    List<CommandRunner> both = List.of(packed, tables);
    both.forEach(server -> server.keyspace().expiryPolicy(policy));
    int packedSteps = 0;
    for (int step = 0; step < 3_000; step++) {
      String command = command(random);
      String where = String.format(Locale.ROOT, "seed %d, step %d: %s", seed, step, command);
      assertThat(words(packed.run(command), command))
          .as(where)
          .isEqualTo(words(tables.run(command), command));
      assertThat(packed.changes()).as(where).isEqualTo(tables.changes());
      long passedMs = random.nextInt(10);
      int event = random.nextInt(30);
      for (CommandRunner server : both) {
        server.passMs(passedMs);
        if (event == 0) {
          restore(server, "h0", "h1");
        } else if (event < 4) {
          expireActively(server);
        }
      }
      assertThat(content(packed)).as(where).isEqualTo(content(tables));
      assertThat(packed.keyspace().isPartlyExpiring())
          .as(where)
          .isEqualTo(tables.keyspace().isPartlyExpiring());
      assertThat(packed.expired().stream().sorted().toList())
          .as(where)
          .isEqualTo(tables.expired().stream().sorted().toList());
      both.forEach(server -> server.expired().clear());
      if (step % 100 == 0) {
        assertThat(packed.keyspace().digest(Types::value))
            .as(where)
            .isEqualTo(tables.keyspace().digest(Types::value));
      }
      if (step % 10 == 0) {
        packedSteps += packed.run("OBJECT ENCODING h0").equals(LISTPACKEX) ? 1 : 0;
        tables.run("OBJECT ENCODING h0");
      }
    }
    assertThat(packedSteps).as("samples with a packed hash, seed %d", seed).isGreaterThan(30);
  }

  /** Returns every key and field with its expiry time. This is far cheaper than a digest. */
  private static Set<List<Object>> content(CommandRunner server) {
    Set<List<Object>> content = new HashSet<>();
    for (Database database : server.keyspace().nonEmpty()) {
      database.forEach(entry -> {
        ByteBuffer name =
            ByteBuffer.wrap(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
        String key = database.index() + " " + StandardCharsets.ISO_8859_1.decode(name);
        content.add(List.of(key, Entry.expiresAtMs(entry)));
        ((HashValue) Types.value(entry))
            .forEachField((field, value, expireAtMs) ->
                content.add(List.of(key, text(field), text(value), expireAtMs)));
      });
    }
    return content;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** Splits a reply, and sorts it if the order of its fields depends on the encoding. */
  private static List<String> words(String reply, String command) {
    List<String> words = Arrays.asList(reply.split(" "));
    if (command.matches("(HGETALL|HSCAN|HRANDFIELD) .*")) {
      words.sort(null);
    }
    return words;
  }

  private static String command(Random random) {
    String key = "h" + random.nextInt(3);
    String field = field(random);
    String fields = " FIELDS 2 " + field + " " + field(random);
    String pairs = field + " " + value(random) + " " + field(random) + " " + value(random);
    int ttlMs = 100 * random.nextInt(random.nextBoolean() ? 4 : 40);
    String other = "h" + random.nextInt(3);
    return switch (random.nextInt(24)) {
      case 0 -> "HSET " + key + " " + pairs;
      case 1, 2, 3, 4, 5, 6 -> "HSETEX " + key + " PX " + ttlMs + " FIELDS 2 " + pairs;
      case 7 -> "HSETEX " + key + " KEEPTTL FIELDS 2 " + pairs;
      case 8, 9 -> "HPEXPIRE " + key + " " + ttlMs + fields;
      case 10 -> "HPERSIST " + key + fields;
      case 11 -> "HGETEX " + key + (random.nextBoolean() ? " PERSIST" : " PX " + ttlMs) + fields;
      case 12 -> "HGETDEL " + key + fields;
      case 13 -> "HINCRBY " + key + " " + field + " 100";
      case 14 -> "HSETNX " + key + " " + field + " " + value(random);
      case 15 -> "HPTTL " + key + fields;
      case 16 -> "HMGET " + key + " " + pairs;
      case 17 -> "HGETALL " + key;
      case 18 -> "HSCAN " + key + " 0 COUNT 1000";
      case 19 -> "HRANDFIELD " + key + " 100 WITHVALUES";
      case 20 -> "HLEN " + key;
      case 21 -> random.nextInt(3) == 0 ? "PEXPIRE " + key + " " + ttlMs : "PERSIST " + key;
      case 22 -> "HDEL " + key + " " + field;
      default ->
          switch (random.nextInt(8)) {
            case 0 -> "RENAME " + key + " " + other;
            case 1 -> "COPY " + key + " " + other + " REPLACE";
            case 2 -> "MOVE " + key + " 1";
            default -> "HSTRLEN " + key + " " + field;
          };
    };
  }

  /** Some fields are numbers that also occur as values, or that mean "no TTL" in a listpack. */
  private static String field(Random random) {
    int number = random.nextInt(40);
    return number < 5 ? Integer.toString(number - 1) : "field" + number;
  }

  private static String value(Random random) {
    if (random.nextInt(500) == 0) {
      return "v".repeat(65);
    }
    return random.nextInt(4) == 0 ? field(random) : "v".repeat(60 + random.nextInt(2));
  }

  @ParameterizedTest
  @EnumSource(RdbDialect.class)
  void aSnapshotIgnoresLaterWritesAndExpiry(RdbDialect dialect) throws Exception {
    Random random = new Random(Seeds.one());
    for (int i = 0; i < 2_000; i++) {
      redis.run("HSETEX s" + i + " PX " + (1 + random.nextInt(500)) + " FIELDS 2 a 1 b two");
      redis.run("HSET s" + random.nextInt(i + 1) + " c 3");
    }
    for (int i = 0; i < 300; i++) {
      redis.run("HSETEX long EX 100 FIELDS 1 f" + i + " value");
    }
    byte[] before = redis.keyspace().digest(Types::value);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SnapshotSource.Walk walk =
        new KeyspaceSnapshots(redis.keyspace(), () -> true, () -> 0)
            .begin(new SnapshotIdentity("", 0, 0), out::write, SlotSet.NONE, dialect)
            .orElseThrow();
    do {
      redis.run("HEXPIRE long 50 FIELDS 1 f" + random.nextInt(300));
      redis.run("HPERSIST s" + random.nextInt(2_000) + " FIELDS 2 a b");
      redis.passMs(20);
      expireActively(redis);
    } while (walk.walk(1, 1_000));

    Keyspace loaded = new Keyspace(16, new Random(1), (database, key) -> {});
    new RdbReader(new SnapshotLoader(loaded)).feed(out.toByteArray(), 0, out.size());
    assertThat(loaded.digest(Types::value)).isEqualTo(before);
    assertThat(loaded.isPartlyExpiring()).isTrue();
    assertThat(loaded.memoryBytes()).isLessThan(2_000 * 150);
  }
}
