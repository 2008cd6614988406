package io.vedette.store.keyspace.table;

import static io.vedette.store.keyspace.Keys.START_MS;
import static io.vedette.store.keyspace.Keys.delete;
import static io.vedette.store.keyspace.Keys.peek;
import static io.vedette.store.keyspace.Keys.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.eviction.Eviction;
import io.vedette.store.keyspace.eviction.EvictionPolicy;
import io.vedette.store.keyspace.slot.SlotSweep;
import io.vedette.store.keyspace.table.MigratingKeys.Fate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigratingKeysTest {
  private static final SlotSet SOME = SlotSet.even(1, 4);

  private final Keyspace keyspace = Keys.keyspace();
  private final Database database = keyspace.database(0);
  private long nowNs;

  /** Every clock read exhausts the time budget, so each call does the minimum of work. */
  private final LongSupplier hasty = () -> nowNs += 10;

  private static boolean isIn(String key) {
    return SOME.contains(KeyPlacement.DEFAULT.slotOf(Keys.bytes(key)));
  }

  private long counted(int index) {
    long[] keys = new long[1];
    keyspace.database(index).forEach(entry -> keys[0] += isIn(Keys.key(entry)) ? 1 : 0);
    return keys[0];
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void countsMigratingKeysDuringInsertsAndDeletes(int seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      set(database, "k" + i, "v");
    }
    keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.LEAVING));
    boolean complete = false;
    int range = random.nextBoolean() ? 40_000 : 20_000;
    for (int i = 0; i < 60_000; i++) {
      String key = "k" + random.nextInt(range);
      if (random.nextInt(10) < (i < 30_000 ? 8 : 2)) {
        delete(database, key);
      } else {
        set(database, key, "v", random.nextInt(3) == 0 ? START_MS + 1 + i : Database.NO_EXPIRY);
      }
      if (i % 1000 == 0) {
        complete = keyspace.migration().continueCount(hasty, 1);
      }
      if (i % 7000 == 0) {
        keyspace.advanceTo(START_MS + i);
        keyspace.swap(0, 1);
        if (random.nextInt(4) == 0) {
          keyspace.database(1).clear();
        }
      }
    }
    while (!complete) {
      complete = keyspace.migration().continueCount(hasty, 25);
    }
    assertThat(keyspace.migration().keyCount()).isPositive().isEqualTo(counted(0) + counted(1));
    assertThat(database.visibleSize()).isEqualTo(database.size());
    keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.LEFT));
    assertThat(database.visibleSize()).isEqualTo(database.size() - counted(0));
    keyspace.migration().set(null);
    assertThat(database.visibleSize()).isEqualTo(database.size());
    assertThat(keyspace.migration().keyCount()).isZero();
  }

  @Test
  void migratingKeysAreRecountedAfterAKeyspaceIsLoaded() {
    keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.ARRIVING));
    Keyspace loaded = Keys.keyspace();
    for (int i = 0; i < 1000; i++) {
      set(loaded.database(3), "k" + i, "v");
    }
    keyspace.adopt(loaded);
    assertThat(keyspace.migration().continueCount(() -> 0, 1)).isTrue();
    assertThat(keyspace.migration().keyCount()).isPositive().isEqualTo(counted(3));
  }

  @Test
  void hiddenKeysAreSkippedByActiveExpiryAndRandomKey() {
    String in = "in";
    for (int i = 0; !isIn(in); i++) {
      in = "in" + i;
    }
    set(database, in, "v", START_MS + 10);
    keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.ARRIVING));
    keyspace.migration().continueCount(() -> 0, 1);
    keyspace.advanceTo(START_MS + 20);
    assertThat(database.randomEntry()).isNull();
    assertThat(peek(database, in)).isNull();
    new ActiveExpiry(keyspace).run(() -> 0, 1);
    assertThat(database.size()).isOne();
    keyspace.migration().set(null);
    new ActiveExpiry(keyspace).run(() -> 0, 1);
    assertThat(database.size()).isZero();
  }

  @Test
  void evictionSkipsImportedKeysAndPrefersKeysOfMigratedSlots() {
    List<String> evicted = new ArrayList<>();
    Eviction eviction = fillForEviction(2_000, evicted);
    for (EvictionPolicy policy :
        List.of(EvictionPolicy.ALLKEYS_LRU, EvictionPolicy.ALLKEYS_RANDOM)) {
      eviction.policy(policy);
      keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.ARRIVING));
      for (int i = 0; i < 500; i++) {
        eviction.evictOne();
      }
      assertThat(evicted).hasSize(500).noneMatch(MigratingKeysTest::isIn);
      evicted.clear();
    }
    eviction.policy(EvictionPolicy.ALLKEYS_LRU);
    keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.LEFT));
    for (int i = 0; i < 50; i++) {
      eviction.evictOne();
    }
    assertThat(evicted).filteredOn(MigratingKeysTest::isIn).hasSizeGreaterThan(40);
  }

  private Eviction fillForEviction(int keys, List<String> evicted) {
    for (int i = 0; i < keys; i++) {
      set(database, "k" + i, "v");
    }
    return new Eviction(
        keyspace, (db, bytes, offset, length) -> evicted.add(new String(bytes, offset, length)));
  }

  @Test
  void importedKeysAreNeverEvicted() {
    List<String> evicted = new ArrayList<>();
    Eviction eviction = fillForEviction(200, evicted);
    eviction.policy(EvictionPolicy.ALLKEYS_LRU);
    keyspace.migration().set(new MigratingKeys(KeyPlacement.DEFAULT, SOME, Fate.ARRIVING));

    assertThat(eviction.run(() -> 1, 0, () -> 0, 1)).isEqualTo(Eviction.Outcome.DEFERRED);
    assertThat(evicted).isNotEmpty().noneMatch(MigratingKeysTest::isIn);
  }

  @Test
  void aSweepDeletesAllKeysOfItsSlotsWhileDatabasesAreSwapped() {
    for (int i = 0; i < 30_000; i++) {
      set(keyspace.database(i % 3 * 5), "k" + i, "v", START_MS + 1 + i % 2 * 1_000_000);
    }
    keyspace.advanceTo(START_MS + 100);
    long others = keyspace.size() - counted(0) - counted(5) - counted(10);
    long[] told = new long[1];
    SlotSweep sweep = new SlotSweep(keyspace, SOME, (db, keys) -> told[0] += keys.size());
    int slices = 0;
    while (!sweep.isDone()) {
      sweep.run(hasty, 25);
      if (++slices % 10 == 0 && slices < 50) {
        keyspace.swap(0, slices % 20 == 0 ? 5 : 10);
      }
    }
    assertThat(slices).isGreaterThan(20);
    assertThat(keyspace.size()).isEqualTo(others);
    assertThat(counted(0) + counted(5) + counted(10)).isZero();
    assertThat(told[0]).isEqualTo(sweep.deleted()).isEqualTo(30_000 - others);
    assertThat(keyspace.stats().expiredKeys()).isZero();
  }

  @Test
  void aSweepFinishesWhileFlushesAndSwapsContinue() {
    for (int i = 0; i < 30_000; i++) {
      set(database, "k" + i, "v");
    }
    SlotSweep sweep = new SlotSweep(keyspace, SOME, (_, _) -> {});
    for (int slices = 0; slices < 1_000 && !sweep.isDone(); slices++) {
      sweep.run(hasty, 25);
      keyspace.swap(0, 1);
      keyspace.database(2).clear();
    }
    assertThat(sweep.isDone()).isTrue();
    assertThat(counted(0) + counted(1)).isZero();
  }
}
