package io.vedette.store.type.stream.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PersistentSetTest {
  @Test
  void agreesWithATreeSetAndLeavesEarlierVersionsUnchanged() {
    Random random = new Random(Seeds.one());
    PersistentSet<Integer> set = PersistentSet.empty();
    TreeSet<Integer> model = new TreeSet<>();
    for (int i = 0; i < 5_000; i++) {
      PersistentSet<Integer> before = set;
      List<Integer> expectedBefore = List.copyOf(model);
      int item = random.nextInt(300);
      assertThat(set.find(item)).isEqualTo(model.contains(item) ? item : null);
      if (random.nextBoolean()) {
        set = set.with(item);
        model.add(item);
      } else {
        set = set.without(item);
        model.remove(item);
      }
      assertThat(IntStream.range(0, before.size()).mapToObj(before::get).toList())
          .isEqualTo(expectedBefore);
    }
  }

  /** An unbalanced tree would overflow the stack. */
  @Test
  void staysBalancedAsAQueue() {
    PersistentSet<Integer> set = PersistentSet.empty();
    for (int i = 0; i < 300_000; i++) {
      set = set.with(i).without(i - 200_000);
    }
    assertThat(set.get(0)).isEqualTo(100_000);
  }
}
