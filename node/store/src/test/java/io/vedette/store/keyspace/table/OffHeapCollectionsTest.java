package io.vedette.store.keyspace.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vedette.offheap.PageBlock;
import io.vedette.offheap.PageMemory;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.SnapshotCursor;
import io.vedette.store.type.Types;
import io.vedette.store.type.hash.HashValue;
import io.vedette.testkit.Seeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packed collections keep their content while off-heap cells are reused, moved and freed. */
class OffHeapCollectionsTest {
  private static final String VALUE = "v".repeat(2_000);

  private final long seed = Seeds.one();
  private final Random random = new Random(seed);
  private final CommandRunner redis = runner();
  private final Database database = redis.keyspace().database(0);

  private static CommandRunner runner() {
    return new CommandRunner(commands -> {
      Types.register(commands);
      KeyCommands.register(commands);
    });
  }

  @BeforeEach
  void makeTheTableLargeEnoughForSlabs() {
    assumeTrue(PageBlock.isReturnable());
    Keys.set(database, "padding", "p".repeat(20 * (int) OffHeapStrings.TABLE_BYTES_PER_SLAB));
  }

  private long spareBytes() {
    return database.table().strings.spareBytes();
  }

  private void assertOnlyTheBufferIsLeft() {
    assertThat(spareBytes()).isEqualTo(PageBlock.BYTES);
  }

  private String randomCommand() {
    int id = random.nextInt(4);
    String hash = " h" + id;
    String field = " f" + random.nextInt(5);
    int number = random.nextInt(5);
    String member = " " + (number + ",").repeat(100 + 50 * number);
    return switch (random.nextInt(24)) {
      case 0 -> "HDEL" + hash + field;
      case 1 -> "HPEXPIRE" + hash + " 9 FIELDS 1" + field;
      case 2 -> "PEXPIRE" + hash + " 200";
      case 3 -> "PERSIST" + hash;
      case 4 -> "RENAME" + hash + " h" + random.nextInt(4);
      case 5 -> "COPY" + hash + " h" + random.nextInt(4) + " REPLACE";
      case 6 -> "HINCRBY" + hash + " count " + random.nextInt(100);
      case 7 -> "PTTL" + hash;
      case 8 -> "DUMP " + "hsz".charAt(random.nextInt(3)) + id;
      case 9 -> "SREM s" + id + member;
      case 10 -> "SMOVE s" + id + " s" + random.nextInt(4) + member;
      case 11, 12 -> "SADD s" + id + member;
      case 13 -> "ZPOPMIN z" + id;
      case 14, 15 -> "ZINCRBY z" + id + " " + random.nextDouble() + member;
      case 16, 17 -> "HGETALL" + hash;
      default -> "HSET" + hash + field + member + "x".repeat(random.nextInt(40));
    };
  }

  @Test
  void commandsReplyAsWithCollectionsOnTheHeap() {
    CommandRunner onHeap = runner();
    for (CommandRunner each : List.of(redis, onHeap)) {
      each.keyspace().limits().setMaxListpackValue = 1_000;
      each.keyspace().limits().zsetMaxListpackValue = 1_000;
    }
    long emptyBytes = database.memoryBytes();
    for (int i = 0; i < 5_000; i++) {
      String command = randomCommand();
      assertThat(redis.run(command)).as("seed %d", seed).isEqualTo(onHeap.run(command));
      redis.passMs(1);
      onHeap.passMs(1);
    }
    assertThat(onHeap.keyspace().database(0).table().strings.spareBytes()).isZero();
    redis.run("DEL h0 h1 h2 h3 s0 s1 s2 s3 z0 z1 z2 z3");
    assertThat(database.hasExpiries()).isFalse();
    assertThat(database.memoryBytes()).isEqualTo(emptyBytes);
    assertOnlyTheBufferIsLeft();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEL %s",
        "SET %s text",
        "HDEL %s long",
        "PEXPIREAT %s 1",
        "HEXPIRE %s 100 FIELDS 1 id",
        "HSET %s a 1 b 1 c 1 d 1 e 1 f 1 g 1 h 1 i 1 j 1 k 1 l 1 m 1 n 1 o 1 p 1 q 1 r 1 s 1 t 1"
            + " u 1 v 1 w 1"
      })
  void cellsAreFreedWhileTheOthersKeepTheirContent(String command) {
    int keys = 1_000;
    for (int i = 0; i < keys; i++) {
      redis.run("HSET k" + i + " id " + i + " long " + VALUE);
    }
    assertThat(spareBytes()).isGreaterThan(PageBlock.BYTES);
    for (int i = 0; i < keys; i++) {
      assertThat(redis.run("HGET k" + i + " id")).endsWith(" " + i);
      redis.run(String.format(Locale.ROOT, command, "k" + i));
    }
    assertOnlyTheBufferIsLeft();
  }

  @Test
  void aSlightlyShorterValueKeepsItsCell() {
    redis.run("HSET k f " + "v".repeat(1_400));
    long beforeBytes = spareBytes();
    redis.run("HSET k f " + "w".repeat(1_200));
    assertThat(spareBytes()).isEqualTo(beforeBytes + 200);
    assertThat(redis.run("HGET k f")).isEqualTo("$1200 " + "w".repeat(1_200));
    redis.run("HSET k f " + "v".repeat(900));
    assertOnlyTheBufferIsLeft();
  }

  @Test
  void anEvictionFreesTheCell() {
    redis.run("HSET k long " + VALUE);
    byte[] key = Keys.bytes("k");
    long hash = database.hash(key, 0, 1);
    Segment segment = database.table().segmentOf(hash);
    assertThat(spareBytes()).isGreaterThan(PageBlock.BYTES);
    database.drop(segment, segment.find(hash, key, 0, 1));
    assertOnlyTheBufferIsLeft();
  }

  @Test
  void readsAndRestoresSetTheAccessClock() {
    redis.run("HSET k long " + VALUE);
    redis.passMs(10_000);
    assertThat(redis.run("OBJECT IDLETIME k")).isEqualTo(":10");
    redis.run("HLEN k");
    assertThat(redis.run("OBJECT IDLETIME k")).isEqualTo(":0");
    redis.run("DUMP k");
    redis.runArguments("RESTORE", "k", "0", redis.lastBulk(), "REPLACE", "IDLETIME", "500");
    assertThat(redis.run("OBJECT IDLETIME k")).isEqualTo(":500");
    assertThat(spareBytes()).isGreaterThan(PageBlock.BYTES);
  }

  private static void awaitReleases() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    PageMemory.releaseLater(() -> done.complete(null));
    assertThat(done).succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void aFlushFreesTheCellsOnlyAfterTheSnapshot() {
    Map<String, Integer> expected = new HashMap<>();
    for (int i = 0; i < 100; i++) {
      redis.run("HSET k" + i + " f " + VALUE + "x".repeat(i));
      expected.put("k" + i, VALUE.length() + i);
    }
    Map<String, Integer> saved = new HashMap<>();
    SnapshotCursor snapshot =
        redis
            .keyspace()
            .beginSnapshot((_, entry) -> {
              if (Entry.type(entry) == HashValue.KIND.type()) {
                saved.put(
                    Keys.key(entry), HashValue.KIND.of(entry).get(Keys.bytes("f"), 0, 1).length);
              }
            })
            .orElseThrow();
    for (int i = 0; i < 30; i++) {
      redis.run("HSET k" + i + " f " + VALUE + "y");
      redis.run("DEL k" + (i + 30));
    }
    EntryTable flushed = database.table();
    database.clear();
    awaitReleases();
    assertThat(snapshot.walk(Integer.MAX_VALUE, Long.MAX_VALUE)).isFalse();
    assertThat(saved).isEqualTo(expected);

    awaitReleases();
    assertThatThrownBy(() -> flushed.get(Keys.bytes("k99"), 0, 3))
        .isInstanceOf(NullPointerException.class);
  }
}
