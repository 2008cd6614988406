package io.vedette.store.type.zset;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.type.OneValueRdb;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZSetValueTest {
  /** The memory that redis-server 7.0.15 uses per element of the set below. */
  private static final int REDIS_BYTES = 104;

  private final long seed = Seeds.one();
  private final Random random = new Random(seed);
  private final PackedLimits limits = new PackedLimits();
  private final ZSetValue set = new ZSetValue();
  private final Map<String, Double> model = new HashMap<>();

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  private static List<String> members(ZSetCursor cursor) {
    List<String> members = new ArrayList<>();
    while (cursor.next()) {
      members.add(new String(cursor.bytes(), cursor.offset(), cursor.length(), ISO_8859_1));
    }
    return members;
  }

  private List<String> expected() {
    return model.entrySet().stream()
        .sorted(
            Map.Entry.<String, Double>comparingByValue()
                .thenComparing(Map.Entry::getKey, Comparator.naturalOrder()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private void step() {
    String member = "m" + random.nextInt(300);
    byte[] m = bytes(member);
    switch (random.nextInt(10)) {
      case 0, 1 -> assertThat(set.remove(m, 0, m.length)).isEqualTo(model.remove(member) != null);
      case 2 -> {
        int from = random.nextInt(model.size() + 1);
        int until = Math.min(model.size(), from + random.nextInt(4));
        List<String> gone = expected().subList(from, until);
        set.remove(new RankRange(from, until));
        gone.forEach(model::remove);
      }
      default -> {
        double score = random.nextInt(30) / 4.0;
        boolean isNew = set.put(limits, score, m, 0, m.length);
        assertThat(isNew).isEqualTo(model.put(member, score) == null);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000, 50, 0})
  void matchesASortedMapModel(long limit) {
    limits.zsetMaxListpackEntries = limit;
    for (int i = 0; i < 4_000; i++) {
      step();
      if (i % 40 == 0) {
        List<String> all = expected();
        assertThat(members(set.all())).as("seed %d", seed).isEqualTo(all);
        RankRange everything = new RankRange(0, all.size());
        assertThat(members(set.cursor(everything, true))).isEqualTo(all.reversed());
        for (int rank = 0; rank < all.size(); rank++) {
          byte[] m = bytes(all.get(rank));
          assertThat(set.rank(m, 0, m.length)).as("seed %d", seed).isEqualTo(rank);
          assertThat(set.score(m, 0, m.length)).isEqualTo(model.get(all.get(rank)));
        }
        double middle = 3.5;
        long below = model.values().stream().filter(score -> score < middle).count();
        long upTo = model.values().stream().filter(score -> score <= middle).count();
        assertThat(set.countBelow(middle, false)).as("seed %d", seed).isEqualTo((int) below);
        assertThat(set.countBelow(middle, true)).as("seed %d", seed).isEqualTo((int) upTo);
      }
    }
  }

  /** Some members are too long for a slab, and many scores are equal. */
  private void changeLargeSet(int removalsOfTen) {
    int id = random.nextInt(16_000);
    String member = "m".repeat(id % 97 == 0 ? 130 : id % 3) + id;
    byte[] m = bytes(member);
    if (random.nextInt(10) < removalsOfTen) {
      assertThat(set.remove(m, 0, m.length)).isEqualTo(model.remove(member) != null);
    } else {
      double score = random.nextInt(200);
      assertThat(set.put(limits, score, m, 0, m.length))
          .isEqualTo(model.put(member, score) == null);
    }
  }

  @Test
  void copiesAndViewsStayUnchangedWhileMembersMoveInSlabs() throws Exception {
    for (int removalsOfTen : new int[] {0, 3, 9, 1}) {
      List<String> before = expected();
      ZSetValue copy = set.copy();
      FrozenValue frozen = set.isPacked() ? null : set.freeze();
      for (int i = 0; i < 40_000; i++) {
        changeLargeSet(removalsOfTen);
      }
      assertThat(members(copy.all())).as("seed %d", seed).isEqualTo(before);
      copy.remove(new RankRange(0, before.size() / 2));
      assertThat(members(copy.all())).isEqualTo(before.subList(before.size() / 2, before.size()));
      if (frozen != null) {
        ZSetValue loaded =
            ZSetValue.KIND.of(OneValueRdb.load(Keys.keyspace(), OneValueRdb.of(frozen)));
        assertThat(members(loaded.all())).as("seed %d", seed).isEqualTo(before);
        assertThat(set.clonedBytes()).isPositive();
      }
      List<String> all = expected();
      assertThat(members(set.all())).as("seed %d", seed).isEqualTo(all);
      for (int rank = 0; rank < all.size(); rank += 7) {
        byte[] m = bytes(all.get(rank));
        assertThat(set.rank(m, 0, m.length)).isEqualTo(rank);
        assertThat(set.score(m, 0, m.length)).isEqualTo(model.get(all.get(rank)));
      }
    }
    set.remove(new RankRange(0, model.size()));
    assertThat(set.memoryBytes()).as("seed %d", seed).isBetween(0L, 30_000L);
  }

  @Test
  void membersInSlabsAreCompactAndOrderedByTheirBytes() {
    for (int i = 100_000; i < 120_000; i++) {
      set.put(limits, 0, bytes("member:" + i), 0, 13);
    }
    assertThat(set.memoryBytes() / 20_000).isLessThan(50);
    assertThat(set.countBelow(bytes("member:112345"), 0, 13, true)).isEqualTo(12_346);
  }

  @Test
  void aLargeSetTakesNoMoreMemoryThanInRedis() {
    int members = 200_000;
    for (int i = 0; i < members; i++) {
      byte[] m = bytes("member:" + i);
      set.put(limits, random.nextDouble() * 1e6, m, 0, m.length);
    }
    assertThat(set.memoryBytes() / members).as("seed %d", seed).isLessThan(REDIS_BYTES);
    assertThat(set.memoryBytes() / members).isGreaterThan(40);
  }
}
