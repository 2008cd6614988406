package io.vedette.store.keyspace.table;

import static io.vedette.store.keyspace.Keys.START_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.SnapshotCursor;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Small entries keep their content while the slabs reuse and move their cells. */
class SlabStorageTest {
  private final Keyspace keyspace = Keys.keyspace();
  private final Database database = keyspace.database(0);

  /** Each value contains its key, so a reference to another key's cell cannot go unnoticed. */
  @Property(tries = 20)
  void randomWritesCorruptNeitherLiveValuesNorAnOpenSnapshot(@ForAll long seed) {
    keyspace.clear();
    Random random = new Random(seed);
    int keys = 50 + random.nextInt(4_000);
    int longest = 1 << 2 + random.nextInt(10);
    Map<String, String> model = new HashMap<>();
    for (int round = 0; round < 6; round++) {
      Map<String, String> atStart = Map.copyOf(model);
      Map<String, String> saved = new HashMap<>();
      Map<String, Object> held = new HashMap<>();
      model.keySet().forEach(key -> held.put(key, Keys.peek(database, key)));
      held.values().removeIf(entry -> !SlabAllocator.accepts(entry));
      SnapshotCursor snapshot =
          keyspace
              .beginSnapshot(
                  (_, entry) -> assertThat(saved.put(Keys.key(entry), Keys.text(entry))).isNull())
              .orElseThrow();
      // Growing and shrinking rounds alternate, which splits, merges and compacts.
      int deletePercent = round % 2 == 0 ? 10 : 90;
      for (int i = 0; i < 3 * keys; i++) {
        String key = "key" + random.nextInt(keys);
        if (random.nextInt(100) < deletePercent) {
          assertThat(Keys.delete(database, key)).isEqualTo(model.remove(key) != null);
        } else if (random.nextInt(5) == 0) {
          Keys.setExpiry(database, key, random.nextBoolean() ? START_MS + 1 : Database.NO_EXPIRY);
        } else {
          model.put(key, key + ":" + i + "x".repeat(random.nextInt(longest)));
          Keys.set(database, key, model.get(key));
        }
        if (random.nextInt(keys) < 3) {
          snapshot.walk(1, 2_000);
        }
      }
      assertThat(snapshot.walk(Integer.MAX_VALUE, Long.MAX_VALUE)).isFalse();
      assertThat(saved).isEqualTo(atStart);
      held.forEach((key, entry) -> assertThat(Keys.text(entry)).isEqualTo(atStart.get(key)));
      model.forEach((key, value) -> assertThat(Keys.get(database, key)).isEqualTo(value));
      assertThat(database.size()).isEqualTo(model.size());
    }
  }

  @Example
  void everyLengthFitsItsCell() {
    for (int pass = 0; pass < 3; pass++) {
      for (int length = 0; length < SlabAllocator.MAX_ENTRY_BYTES + 20; length++) {
        Keys.set(database, pass + ":" + length, "abc".substring(pass, pass + 1).repeat(length));
      }
    }
    database.forEach(entry -> {
      String[] name = Keys.key(entry).split(":", 2);
      String letter = Character.toString('a' + Integer.parseInt(name[0]));
      assertThat(Keys.text(entry)).isEqualTo(letter.repeat(Integer.parseInt(name[1])));
    });
  }

  @Example
  void scatteredDeletionsReturnTheirMemory() {
    for (int i = 100_000; i < 150_000; i++) {
      Keys.set(database, "k" + i, "v".repeat(100));
    }
    long cellBytes = 112;
    long slackBytes = 2 * EntrySlab.MAX_CHUNK_BYTES + EntrySlab.MAX_HOLES * cellBytes;
    assertThat(database.table().slabs.capacityBytes())
        .isBetween(50_000 * cellBytes, 50_000 * cellBytes + slackBytes);

    for (int i = 100_000; i < 150_000; i++) {
      if (i % 50 != 0) {
        Keys.delete(database, "k" + i);
      }
    }
    assertThat(database.table().slabs.capacityBytes())
        .isBetween(1_000 * cellBytes, 1_000 * cellBytes + slackBytes);
  }

  @Example
  void aChangeInPlaceCannotOverwriteANewerValue() {
    byte[] key = Keys.bytes("counter");
    Keys.set(database, "counter", "1");
    byte[] entry = (byte[]) database.findForWrite(key, 0, key.length);
    PackedEntry.setInteger(entry, 2);
    database.changed(entry);
    assertThat(Keys.get(database, "counter")).isEqualTo("2");

    Keys.set(database, "counter", "text");
    assertThatIllegalStateException().isThrownBy(() -> database.changed(entry));
    assertThat(Keys.get(database, "counter")).isEqualTo("text");
  }
}
