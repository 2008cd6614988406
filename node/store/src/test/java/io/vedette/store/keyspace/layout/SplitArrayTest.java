package io.vedette.store.keyspace.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SplitArrayTest {
  private static final int PIECE = SplitArray.PIECE_LENGTH;

  private final long seed = Seeds.one();
  private final Random random = new Random(seed);

  @Test
  void aFittedArrayKeepsItsElementsAndFollowsTheSize() {
    SplitArray<Integer> stack = new SplitArray<>(1);
    int most = 5 * SplitArray.PIECE_LENGTH;
    for (int i = 0; i < most; i++) {
      stack = stack.fittedTo(i + 1);
      stack.set(i, i);
    }
    assertThat(stack.length()).isEqualTo(most);
    for (int i = most - 1; i >= 0; i--) {
      assertThat(stack.get(i)).isEqualTo(i);
      stack = stack.fittedTo(i);
    }
    assertThat(stack.length()).isLessThan(4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 9, PIECE, PIECE + 1, 3 * PIECE, 3 * PIECE + 17})
  void copiesLikeAnArray(int length) {
    Integer[] model = IntStream.range(0, length).boxed().toArray(Integer[]::new);
    for (int round = 0; round < 60; round++) {
      SplitArray<Integer> array = new SplitArray<>(length);
      IntStream.range(0, length).forEach(i -> array.set(i, model[i]));
      int count = position(length);
      int from = position(length - count);
      int to = position(length - count);
      int newLength = position(2 * length);
      assertThat(content(array.copyOf(newLength)))
          .as("seed %d", seed)
          .isEqualTo(Arrays.copyOf(model, newLength));
      assertThat(content(array.copyOfRange(from, from + count, count)))
          .as("seed %d", seed)
          .isEqualTo(Arrays.copyOfRange(model, from, from + count));

      Integer[] moved = model.clone();
      System.arraycopy(moved, from, moved, to, count);
      SplitArray<Integer> changed = array.copyOnWrite();
      SplitArray.copy(changed, from, changed, to, count);
      if (length > 0) {
        int index = position(length - 1);
        moved[index] = -1;
        changed.set(index, -1);
      }
      assertThat(content(changed)).as("seed %d", seed).isEqualTo(moved);
      assertThat(content(array)).as("seed %d", seed).isEqualTo(model);
    }
  }

  /** Returns a number up to the limit, which is often next to the end of a piece. */
  private int position(int max) {
    int any = random.nextInt(max + 1);
    return random.nextBoolean()
        ? any
        : Math.clamp(any / PIECE * PIECE + random.nextInt(-1, 2), 0, max);
  }

  private static Integer[] content(SplitArray<Integer> array) {
    return IntStream.range(0, array.length()).mapToObj(array::get).toArray(Integer[]::new);
  }
}
