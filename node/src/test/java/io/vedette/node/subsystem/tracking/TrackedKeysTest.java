package io.vedette.node.subsystem.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class TrackedKeysTest {
  private static final byte[] KEY = {'k'};

  private IntPredicate isActive = _ -> true;
  private final TrackedKeys keys = new TrackedKeys(new Random(1), id -> isActive.test(id));

  @Test
  void eachReaderIsRecordedOnce() {
    for (int reader : new int[] {5, 1, 9, 5, -3, 7, 1, 9, -3}) {
      keys.add(KEY, 0, 1, reader);
    }
    assertThat(keys.items()).isEqualTo(5);
    assertThat(keys.remove(KEY, 0, 1)).containsExactly(-3, 1, 5, 7, 9);
    assertThat(keys.items()).isZero();
    assertThat(keys.memoryBytes()).isZero();
  }

  @Test
  void closedClientsDoNotAccumulateOnAKeyThatNeverChanges() {
    for (int reader = 0; reader < 10_000; reader++) {
      int oldest = reader - 2;
      isActive = id -> id >= oldest;
      keys.add(KEY, 0, 1, reader);
    }
    assertThat(keys.remove(KEY, 0, 1)).hasSizeLessThanOrEqualTo(4).contains(9_997, 9_998, 9_999);
  }

  @Test
  void aKeyWithTwoReadersTakesLessThan64Bytes() {
    int count = 50_000;
    for (int i = 0; i < count; i++) {
      byte[] key = ("item:" + i).getBytes(StandardCharsets.US_ASCII);
      keys.add(key, 0, key.length, 1);
      keys.add(key, 0, key.length, 2);
    }
    assertThat(keys.memoryBytes() / count).isBetween(32L, 63L);
  }
}
