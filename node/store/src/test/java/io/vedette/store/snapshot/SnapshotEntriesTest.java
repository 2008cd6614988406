package io.vedette.store.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.Types;
import io.vedette.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotEntriesTest {
  private final long seed = Seeds.one();
  private final Random random = new Random(seed);
  private final CommandRunner redis =
      new CommandRunner(commands -> {
        Types.register(commands);
        KeyCommands.register(commands);
      });
  private final Keyspace keyspace = redis.keyspace();
  private final KeyspaceSnapshots snapshots = new KeyspaceSnapshots(keyspace, () -> true, () -> 0);
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private void write() {
    String large = "large" + random.nextInt(4);
    String small = "small" + random.nextInt(300);
    switch (random.nextInt(14)) {
      case 0 -> redis.run("HSET " + small + " a " + random.nextInt(100_000) + " b 2");
      case 1 -> redis.run("HINCRBY " + small + " a 1");
      case 2 -> redis.run("SET text" + random.nextInt(300) + " " + random.nextInt());
      case 3 -> redis.run("APPEND text" + random.nextInt(300) + " more");
      case 4 -> redis.run("DEL " + (random.nextInt(500) == 0 ? large : small));
      case 5 -> redis.run("RENAME " + small + " " + large + random.nextInt(5));
      case 6 -> redis.run("COPY " + large + " copy" + random.nextInt(3) + " REPLACE");
      case 7 -> redis.run("EXPIRE " + (random.nextBoolean() ? small : large) + " 1000");
      case 8, 9 -> {
        redis.run("ZADD ranks " + random.nextInt(100) + " m" + random.nextInt(6_000));
        redis.run("ZADD ranks GT " + random.nextInt(100) + " m" + random.nextInt(6_000));
        redis.run("ZREM ranks m" + random.nextInt(6_000));
      }
      default -> {
        String field = "f" + random.nextInt(6_000);
        redis.run("HSET " + large + " " + field + " " + random.nextInt());
        redis.run("HDEL " + large + " f" + random.nextInt(6_000));
      }
    }
  }

  private byte[] loaded() throws Exception {
    return load().digest(Types::value);
  }

  private Keyspace load() throws Exception {
    Keyspace fresh = new Keyspace(16, new Random(1), (database, key) -> {});
    RdbReader reader = new RdbReader(new SnapshotLoader(fresh));
    byte[] bytes = out.toByteArray();
    reader.feed(bytes, 0, bytes.length);
    assertThat(reader.isComplete()).isTrue();
    return fresh;
  }

  @Test
  void isPointInTimeWhileLargeValuesAreWrittenInParts() throws Exception {
    for (int i = 0; i < 10_000; i++) {
      write();
    }
    for (int round = 0; round < 3; round++) {
      out.reset();
      for (int i = 0; i < 4_000; i++) {
        redis.run("HSET large" + round + " f" + i + " value" + i);
      }
      byte[] then = keyspace.digest(Types::value);
      SnapshotSource.Walk walk = begin();

      int slices = 1;
      while (walk.walk(1, 1 + random.nextInt(4_000))) {
        slices++;
        for (int i = random.nextInt(20); i > 0; i--) {
          write();
        }
      }
      assertThat(slices).as("seed %d", seed).isGreaterThan(20);
      assertThat(loaded()).as("seed %d round %d", seed, round).isEqualTo(then);
      assertThat(keyspace.digest(Types::value)).isNotEqualTo(then);
    }
  }

  @Test
  void digestsArePointInTimeAndIndependentOfTheEncoding() throws Exception {
    for (int i = 0; i < 10_000; i++) {
      write();
      redis.run("XADD stream " + (i + 1) + "-1 f " + i);
      redis.run("RPUSH list " + i);
      redis.run("SADD set m" + i);
      redis.run("HSETEX expiring EX 1000 FIELDS 1 f" + i + " " + i);
    }
    redis.run("XGROUP CREATE stream g 0");
    redis.run("XREADGROUP GROUP g c COUNT 9000 STREAMS stream >");
    redis.run("SETRANGE string 500000 x");
    // A reload packs this set again.
    redis.run("SADD shrunk 1 2 " + "x".repeat(5_000));
    redis.run("SREM shrunk " + "x".repeat(5_000));
    for (SnapshotSource.Walk all = begin(); all.walk(1_000, 1 << 20); ) {}
    Map<String, Long> reloaded = digests(load(), () -> {});

    Map<String, Long> underWrites =
        digests(
            keyspace,
            () -> {
              int n = 1 + random.nextInt(10_000);
              write();
              redis.run("XDEL stream " + n + "-1");
              redis.run("XACK stream g " + n + "-1");
              redis.run("LSET list " + (n - 1) + " changed");
              redis.run("SREM set m" + n);
              redis.run("HPERSIST expiring FIELDS 1 f" + n);
              redis.run("SETRANGE string " + 50 * n + " y");
            });

    assertThat(underWrites).as("seed %d", seed).isEqualTo(reloaded);
    Map<String, Long> later = digests(keyspace, () -> {});
    assertThat(List.of("stream", "list", "set", "expiring", "string", "ranks"))
        .noneMatch(key -> later.get(key).equals(reloaded.get(key)));
  }

  private static Map<String, Long> digests(Keyspace of, Runnable betweenSlices) {
    Map<String, Long> digests = new HashMap<>();
    DigestOutput.Listener listener =
        (_, key, at, length, _, digest) ->
            digests.merge(
                new String(key, at, length, StandardCharsets.US_ASCII), digest, Long::sum);
    SnapshotSource.Walk walk =
        new KeyspaceSnapshots(of, () -> false, () -> 0)
            .beginDigests(SlotSet.NONE, listener, () -> {})
            .orElseThrow();
    while (walk.walk(1, 2_000)) {
      betweenSlices.run();
    }
    return digests;
  }

  @Test
  void finishesALargeValueWhenTheEntriesQueuedBehindItReachTheLimit() throws Exception {
    for (int i = 0; i < 5_000; i++) {
      redis.run("HSET large f" + i + " value" + i);
    }
    for (int i = 0; i < 1_300; i++) {
      byte[] key = ("text" + i).getBytes(StandardCharsets.US_ASCII);
      keyspace
          .database(0)
          .putString(key, 0, key.length, new byte[60_000], 0, 60_000, Database.NO_EXPIRY);
    }
    byte[] then = keyspace.digest(Types::value);
    KeyspaceSnapshots.FileWalk walk =
        (KeyspaceSnapshots.FileWalk)
            snapshots
                .begin(
                    new SnapshotIdentity("a".repeat(40), 0, 0, 0),
                    out::write,
                    SlotSet.NONE,
                    RdbDialect.REDIS)
                .orElseThrow();
    redis.run("HSET large f0 changed");
    walk.walk(1, 1);
    long maximum = 0;
    for (int i = 0; i < 1_300; i++) {
      redis.run("SET text" + i + " changed");
      maximum = Math.max(maximum, walk.waitingBytes());
    }
    assertThat(maximum).isBetween(60L << 20, SnapshotEntries.MAX_WAITING_BYTES);
    while (walk.walk(1_000, 1 << 20)) {
      assertThat(walk.waitingBytes()).isLessThan(SnapshotEntries.MAX_WAITING_BYTES);
    }
    assertThat(walk.waitingBytes()).isZero();
    assertThat(loaded()).isEqualTo(then);
  }

  private SnapshotSource.Walk begin() {
    return snapshots
        .begin(
            new SnapshotIdentity("a".repeat(40), 0, 0, 0),
            out::write,
            SlotSet.NONE,
            RdbDialect.REDIS)
        .orElseThrow();
  }

  private static void finish(SnapshotSource.Walk walk) {
    boolean more = true;
    while (more) {
      more = walk.walk(100, 1 << 20);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEL page%d", "HSET page%d data short", "SET page%d v", "FLUSHALL"})
  void countsLargeValuesRetainedOnlyByTheSnapshot(String write) throws Exception {
    for (int i = 0; i < 20; i++) {
      redis.run("HSET page" + i + " data " + "v".repeat(100_000));
    }
    byte[] then = keyspace.digest(Types::value);
    SnapshotSource.Walk walk = begin();
    for (int i = 0; i < 20; i++) {
      redis.run(String.format(Locale.ROOT, write, i));
    }
    assertThat(snapshots.retainedBytes()).isBetween(1_990_000L, 2_100_000L);
    finish(walk);
    assertThat(snapshots.retainedBytes()).isZero();
    assertThat(loaded()).isEqualTo(then);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HSET large f1 changed",
        "RENAME large moved",
        "HEXPIRE large 99 FIELDS 1 f1",
        "SETBIT bits 7 1"
      })
  void aSmallWriteToALargeValueRetainsLittleSnapshotMemory(String write) {
    redis.run("SETBIT bits 8000000 1");
    for (int i = 0; i < 20_000; i++) {
      redis.run("HSET large f" + i + " value" + i);
    }
    SnapshotSource.Walk walk = begin();
    redis.run(write);
    assertThat(snapshots.retainedBytes()).isLessThan(20_000L);
    walk.close();
    assertThat(snapshots.retainedBytes()).isZero();
  }

  @Test
  void theLastValueOfADatabaseIsCountedUntilItIsWritten() {
    redis.run("HSET page data " + "v".repeat(300_000));
    SnapshotSource.Walk walk = begin();
    walk.walk(100, 1 << 20);
    redis.run("DEL page");
    assertThat(snapshots.retainedBytes()).isGreaterThan(300_000L);
    finish(walk);
    assertThat(snapshots.retainedBytes()).isZero();
  }

  @Test
  void countsTheSlabsThatWritesCloneAndStillWritesTheOldMembers() throws Exception {
    int members = 20_000;
    for (int i = 0; i < members; i++) {
      redis.run("HSET hash f" + i + " " + "a".repeat(100));
      redis.run("SADD set m" + i);
    }
    byte[] then = keyspace.digest(Types::value);
    SnapshotSource.Walk walk = begin();
    redis.run("HSET hash new value");
    redis.run("SADD set new");
    assertThat(snapshots.retainedBytes()).isLessThan(1_000);

    // Only a twentieth of the members changes, but nearly every chunk holds one of them.
    for (int i = 0; i < members; i += 20) {
      redis.run("HSET hash f" + i + " " + "b".repeat(100));
      redis.run("SREM set m" + i);
    }
    assertThat(snapshots.retainedBytes()).isGreaterThan(members * 100L);
    while (walk.walk(1_000, 1 << 20)) {
      redis.run("HDEL hash f" + random.nextInt(members));
    }
    assertThat(loaded()).as("seed %d", seed).isEqualTo(then);
  }

  @Test
  void aHashIsStillCountedAfterItsFirstFieldExpiry() {
    redis.run("HSET page small v data " + "v".repeat(300_000));
    SnapshotSource.Walk walk = begin();
    redis.run("HEXPIRE page 99 FIELDS 1 small");
    redis.run("DEL page");
    assertThat(snapshots.retainedBytes()).isGreaterThan(300_000L);
    finish(walk);
    assertThat(snapshots.retainedBytes()).isZero();
  }
}
