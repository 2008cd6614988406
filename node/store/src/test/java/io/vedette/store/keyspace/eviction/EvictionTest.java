package io.vedette.store.keyspace.eviction;

import static io.vedette.store.keyspace.Keys.START_MS;
import static io.vedette.store.keyspace.Keys.delete;
import static io.vedette.store.keyspace.Keys.get;
import static io.vedette.store.keyspace.Keys.peek;
import static io.vedette.store.keyspace.Keys.set;
import static io.vedette.store.keyspace.Keys.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.eviction.Eviction.Outcome;
import io.vedette.store.keyspace.table.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EvictionTest {
  private final Keyspace keyspace = Keys.keyspace();
  private final Database database = keyspace.database(0);
  private final List<String> evicted = new ArrayList<>();
  private final Eviction eviction =
      new Eviction(
          keyspace,
          (db, bytes, offset, length) ->
              evicted.add(db + ":" + new String(bytes, offset, length, StandardCharsets.US_ASCII)));

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOEVICTION")
  void evictsEligibleKeysUntilMemoryIsBelowTheLimit(EvictionPolicy policy) {
    eviction.policy(policy);
    for (int i = 0; i < 20_000; i++) {
      set(keyspace.database(i % 3), "k" + i, "v", i % 2 == 0 ? -1 : START_MS + 1 + i);
    }
    long limit = keyspace.memoryBytes() * 3 / 4;
    assertThat(run(limit)).isEqualTo(Outcome.ROOM);
    assertThat(keyspace.memoryBytes()).isBetween(limit - 20_000, limit);
    assertThat(evicted).hasSize((int) (20_000 - keyspace.size())).doesNotHaveDuplicates();
    assertThat(keyspace.stats().evictedKeys()).isEqualTo(evicted.size());
    if (policy.name().startsWith("VOLATILE")) {
      assertThat(evicted).allMatch(key -> key.charAt(key.length() - 1) % 2 == 1);
      assertThat(run(0)).isEqualTo(Outcome.FULL);
      assertThat(keyspace.size()).isEqualTo(10_000);
    } else {
      assertThat(run(keyspace.tableBytes(0) * 3)).isEqualTo(Outcome.ROOM);
    }
  }

  @Test
  void evictsNothingBelowTheLimitOrWithoutAPolicy() {
    set(database, "k", "v");
    assertThat(run(0)).isEqualTo(Outcome.FULL);
    eviction.policy(EvictionPolicy.ALLKEYS_LRU);
    assertThat(run(Long.MAX_VALUE)).isEqualTo(Outcome.ROOM);
    assertThat(keyspace.size()).isOne();
  }

  @Test
  void lruEvictsTheLeastRecentlyUsedKeysFirst() {
    eviction.policy(EvictionPolicy.ALLKEYS_LRU);
    assertThat(shareOfOldestTenth()).isGreaterThan(0.7);
    // One key is read every second, so it must survive.
    set(database, "used", "v");
    eviction.samples(10);
    for (int i = 0; i < 5_000; i++) {
      keyspace.advanceTo(keyspace.nowMs() + 1000);
      get(database, "used");
      set(database, "k" + i, "v");
      eviction.evictOne();
    }
    assertThat(get(database, "used")).isEqualTo("v");
  }

  @Test
  void lrmKeepsAKeyThatIsWrittenButNotOneThatIsRead() {
    eviction.policy(EvictionPolicy.ALLKEYS_LRM);
    assertThat(shareOfOldestTenth()).isGreaterThan(0.7);
    set(database, "read", "v");
    for (int i = 0; i < 20_000; i++) {
      keyspace.advanceTo(keyspace.nowMs() + 1000);
      get(database, "read");
      set(database, "written", "v");
      set(database, "k" + i, "v");
      eviction.evictOne();
    }
    assertThat(get(database, "read")).isNull();
    assertThat(get(database, "written")).isEqualTo("v");
  }

  /** Creates one key per second, evicts a tenth, and returns the share of old keys among those. */
  private double shareOfOldestTenth() {
    int keys = 10_000;
    for (int i = 0; i < keys; i++) {
      keyspace.advanceTo(START_MS + i * 1000L);
      set(database, String.valueOf(i), "v");
    }
    for (int i = 0; i < keys / 10; i++) {
      eviction.evictOne();
    }
    // Sampling is approximate (5 samples, a pool of 16), so some newer keys are evicted too.
    long old = evicted.stream().filter(k -> Integer.parseInt(k.substring(2)) < keys / 5).count();
    return (double) old / evicted.size();
  }

  @Test
  void lfuEvictsTheLeastFrequentlyUsedKeysFirst() {
    eviction.policy(EvictionPolicy.ALLKEYS_LFU);
    for (int i = 0; i < 1000; i++) {
      set(database, "k" + i, "v");
      for (int uses = 0; i % 2 == 0 && uses < 50; uses++) {
        get(database, "k" + i);
      }
    }
    for (int i = 0; i < 400; i++) {
      eviction.evictOne();
    }
    assertThat(evicted)
        .filteredOn(key -> key.charAt(key.length() - 1) % 2 == 0)
        .hasSizeLessThan(20);
  }

  @Test
  void evictsTheKeyThatExpiresSoonest() {
    eviction.policy(EvictionPolicy.VOLATILE_TTL);
    eviction.samples(64);
    set(database, "stays", "v");
    for (int i = 0; i < 60; i++) {
      set(database, "k" + (char) ('0' + i), "v", START_MS + 1000 * (60 - i));
    }
    for (int i = 59; i >= 0; i--) {
      assertThat(eviction.evictOne()).isTrue();
      assertThat(evicted.getLast()).isEqualTo("0:k" + (char) ('0' + i));
    }
    assertThat(eviction.evictOne()).isFalse();
  }

  @Test
  void doesNotEvictACandidateThatWasAccessedAfterSampling() {
    eviction.policy(EvictionPolicy.ALLKEYS_LRU);
    for (int i = 0; i < 5; i++) {
      set(database, "k" + i, "v");
    }
    keyspace.advanceTo(START_MS + 5000);
    eviction.evictOne();
    for (int i = 0; i < 4; i++) {
      get(database, "k" + i);
    }
    set(database, "new", "v");
    if (peek(database, "k4") != null) {
      eviction.evictOne();
      assertThat(evicted.getLast()).isEqualTo("0:k4");
    }
  }

  @Test
  void aFewKeysWithExpiryAreFoundAmongMany() {
    eviction.policy(EvictionPolicy.VOLATILE_RANDOM);
    for (int i = 0; i < 100_000; i++) {
      set(database, "k" + i, "v", i % 25_000 == 7 ? START_MS + 1 : -1);
    }
    for (int i = 0; i < 4; i++) {
      assertThat(eviction.evictOne()).isTrue();
    }
    assertThat(evicted).containsExactlyInAnyOrder("0:k7", "0:k25007", "0:k50007", "0:k75007");
    assertThat(eviction.evictOne()).isFalse();
  }

  @Test
  void stopsAtItsTimeLimit() {
    eviction.policy(EvictionPolicy.ALLKEYS_RANDOM);
    for (int i = 0; i < 1000; i++) {
      set(database, "k" + i, "v");
    }
    long[] now = {0};
    assertThat(eviction.run(keyspace::memoryBytes, 0, () -> now[0] += 10, 20))
        .isEqualTo(Outcome.UNDERWAY);
    assertThat(evicted).hasSize(32);
  }

  /** Random writes, deletions and evictions keep the counters exact and spare protected keys. */
  @Test
  void memoryAccountingStaysExactUnderChurn() {
    Random random = new Random(3);
    eviction.policy(EvictionPolicy.VOLATILE_LRU);
    set(database, "permanent", "v");
    Map<String, String> values = new HashMap<>();
    long limit = 2_000_000;
    for (int i = 0; i < 200_000; i++) {
      keyspace.advanceTo(START_MS + i * 10L);
      String key = "k" + random.nextInt(50_000);
      if (random.nextInt(10) == 0) {
        delete(database, key);
      } else {
        String value = key.repeat(random.nextInt(30));
        set(database, key, value, random.nextBoolean() ? Long.MAX_VALUE / 2 : START_MS * 2);
        values.put(key, value);
      }
      assertThat(run(limit)).isEqualTo(Outcome.ROOM);
    }
    assertThat(get(database, "permanent")).isEqualTo("v");
    long[] entries = {0};
    database.forEach(entry -> {
      entries[0] += Entry.memoryBytes(entry);
      assertThat(text(entry)).isEqualTo(values.getOrDefault(Keys.key(entry), "v"));
    });
    assertThat(entries[0] + keyspace.tableBytes(0)).isEqualTo(keyspace.memoryBytes());
  }

  private Outcome run(long limit) {
    return eviction.run(keyspace::memoryBytes, limit, () -> 0, 1);
  }
}
