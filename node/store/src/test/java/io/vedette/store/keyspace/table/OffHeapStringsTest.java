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
import io.vedette.store.keyspace.ScratchKeyspace;
import io.vedette.store.keyspace.SnapshotCursor;
import io.vedette.store.keyspace.value.StringSlabs;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.type.Types;
import io.vedette.testkit.Seeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Strings keep their content while off-heap cells are reused, moved and freed. */
class OffHeapStringsTest {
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
    pad(database);
  }

  private static void pad(Database of) {
    Keys.set(of, "padding", "p".repeat(6 * (int) OffHeapStrings.TABLE_BYTES_PER_SLAB));
  }

  private static String text(int id, int length) {
    return (id + ",").repeat(length / 2).substring(0, length - 1) + ".";
  }

  private StringValue value(String key) {
    return Entry.stringValue(Keys.peek(database, key));
  }

  private String randomCommand() {
    String key = " k" + random.nextInt(12);
    String other = " k" + random.nextInt(12);
    int[] lengths = {40, 1_282, 2_048, 2_050, 24_000, 24_000, 24_000};
    String value =
        " "
            + text(
                random.nextInt(1_000), lengths[random.nextInt(lengths.length)] - random.nextInt(3));
    return switch (random.nextInt(24)) {
      case 0 -> "GETDEL" + key;
      case 1 -> "APPEND" + key + " tail";
      case 2 -> "SETRANGE" + key + " 700 middle";
      case 3 -> "SETBIT" + key + " 801 1";
      case 4 -> "RENAME" + key + other;
      case 5 -> "COPY" + key + other + " REPLACE";
      case 6 -> "BITOP XOR" + key + key + other;
      case 7 -> "GETRANGE" + key + " " + random.nextInt(24_000) + " -2";
      case 8 -> "SET" + key + value + " GET PX 9";
      case 9 -> "SET" + key + value + " KEEPTTL";
      case 10 -> "PTTL" + key;
      case 11 -> "DUMP" + key;
      case 12 -> "INCR" + key;
      case 13, 14, 15 -> "MGET" + key + other;
      default -> "SET" + key + value;
    };
  }

  @Test
  void commandsReplyAsWithStringsOnTheHeap() {
    CommandRunner onHeap = runner();
    for (int i = 0; i < 3_000; i++) {
      String command = randomCommand();
      assertThat(redis.run(command)).as("seed %d", seed).isEqualTo(onHeap.run(command));
      redis.passMs(1);
      onHeap.passMs(1);
    }
    assertThat(onHeap.keyspace().database(0).table().strings.spareBytes()).isZero();
    for (int i = 0; i < 12; i++) {
      redis.run("DEL k" + i);
    }
    assertThat(database.expiring()).isZero();
    assertOnlyTheBufferIsLeft();
  }

  private void assertOnlyTheBufferIsLeft() {
    assertThat(database.table().strings.spareBytes()).isEqualTo(PageBlock.BYTES);
  }

  @Test
  void scatteredDeletionsAndNewSizesReturnTheirMemory() {
    for (int length : new int[] {StringSlabs.MIN_BYTES, 5_000, 40_000, PageBlock.BYTES}) {
      int keys = 4_000_000 / length;
      long before = database.memoryBytes();
      for (int i = 0; i < keys; i++) {
        Keys.set(database, "k" + i, text(i, length));
      }
      assertThat(database.memoryBytes() - before).isBetween(3_990_000L, 4_700_000L);
      for (int i = 0; i < keys; i++) {
        if (i % 10 != 0) {
          Keys.delete(database, "k" + i);
        }
      }
      assertThat(database.table().strings.spareBytes()).isLessThan(3 * PageBlock.BYTES);
      for (int i = 0; i < keys; i += 10) {
        assertThat(value("k" + i).isInSlab()).isTrue();
        assertThat(Keys.get(database, "k" + i)).isEqualTo(text(i, length));
        Keys.set(database, "k" + i, "short");
      }
      assertOnlyTheBufferIsLeft();
    }
  }

  @Test
  void manySizesLeaveLittleSpareMemoryInASmallTable() {
    Database small = redis.keyspace().database(1);
    for (int i = 0; small.memoryBytes() < 4 << 20; i++) {
      Keys.set(small, "k" + i, text(i, random.nextInt(StringSlabs.MIN_BYTES, 30_000)));
    }
    assertThat(small.table().strings.spareBytes()).isBetween(1L, small.memoryBytes() / 8);
  }

  @Test
  void theUnusedPartOfACellCountsAsSpareMemory() {
    Keys.set(database, "k", text(1, 10_000));
    long before = database.memoryBytes();
    Keys.set(database, "k", text(2, 10_100));
    assertThat(database.memoryBytes()).isEqualTo(before + 100);
    assertThat(database.table().strings.spareBytes()).isEqualTo(2 * PageBlock.BYTES - 10_100);
  }

  private static void awaitReleases() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    PageMemory.releaseLater(() -> done.complete(null));
    assertThat(done).succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void aFlushFreesTheCellsOnlyAfterTheSnapshotAndSparesMovedKeys() {
    Map<String, String> expected = new HashMap<>();
    for (int i = 0; i < 100; i++) {
      expected.put("k" + i, text(i, 3_000));
    }
    expected.forEach((key, text) -> Keys.set(database, key, text));
    StringValue flushed = value("k99");
    Map<String, String> saved = new HashMap<>();
    SnapshotCursor snapshot =
        redis
            .keyspace()
            .beginSnapshot((_, entry) -> saved.put(Keys.key(entry), Keys.text(entry)))
            .orElseThrow();
    redis.run("MOVE k0 1");
    redis.run("COPY k1 k1 DB 1");
    Object removed = database.remove(Keys.bytes("k2"), 0, 2);
    for (int i = 3; i < 30; i++) {
      Keys.set(database, "k" + i, text(0, 3_000));
      Keys.delete(database, "k" + (i + 30));
    }
    database.clear();
    awaitReleases();
    assertThat(snapshot.walk(Integer.MAX_VALUE, Long.MAX_VALUE)).isFalse();
    assertThat(saved).containsAllEntriesOf(expected);

    awaitReleases();
    assertThatThrownBy(flushed::toByteArray).isInstanceOf(NullPointerException.class);
    assertThat(Keys.get(redis.keyspace().database(1), "k0")).isEqualTo(expected.get("k0"));
    assertThat(Keys.get(redis.keyspace().database(1), "k1")).isEqualTo(expected.get("k1"));
    assertThat(Keys.text(removed)).isEqualTo(expected.get("k2"));
  }

  @Test
  void savepointsAndPrivateVersionsHoldNoCell() {
    Keys.set(database, "k", text(1, 3_000));
    Value.Savepoint savepoint = value("k").savepoint();
    Keys.set(database, "k", text(2, 3_000));
    database.putValue(Keys.bytes("k"), 0, 1, savepoint.rollBack(), Database.NO_EXPIRY);
    assertThat(Keys.get(database, "k")).isEqualTo(text(1, 3_000));
    assertOnlyTheBufferIsLeft();

    ScratchKeyspace scratch = new ScratchKeyspace(redis.keyspace(), (_, _) -> {});
    pad(scratch.keyspace().database(0));
    Keys.set(scratch.keyspace().database(0), "k", text(3, 3_000));
    assertThat(Entry.stringValue(scratch.take(0, Keys.bytes("k"))).isInSlab()).isFalse();
  }

  @Test
  void readsAndRenamesLeaveAStringOffHeap() {
    Keys.set(database, "old", text(1, 3_000));
    List.of("RENAME old k", "COPY k copy", "GET k", "GETRANGE k 1 2", "DUMP k", "EXPIRE k 9")
        .forEach(redis::run);
    redis.keyspace().digest(Types::value);
    assertThat(value("k").isInSlab()).isTrue();
    assertThat(value("copy").isInSlab()).isTrue();
  }

  @Test
  void aHyperLogLogInASlabCanBeChanged() {
    redis.run("PFADD original a b c");
    redis.run("PFDEBUG TODENSE original");
    for (String command : List.of("PFCOUNT %s", "PFADD %s d")) {
      redis.run("COPY original k REPLACE");
      assertThat(value("k").isInSlab()).isTrue();
      assertThat(redis.run(command.replace("%s", "k")))
          .isEqualTo(redis.run(command.replace("%s", "original")));
      assertThat(redis.run("GET k")).isEqualTo(redis.run("GET original"));
    }
  }
}
