package io.vedette.store.keyspace.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.Keyspace;
import org.junit.jupiter.api.Test;

class SlotMemoryEstimatorTest {
  private static final int KEYS = 50_000;

  private final Keyspace keyspace = Keys.keyspace();
  private final Database database = keyspace.database(0);
  private final SlotMemoryEstimator bytes = new SlotMemoryEstimator(keyspace);
  private long nowNs;

  private long sum() {
    long sum = 0;
    for (int slot = 0; slot < SlotRange.SLOTS; slot++) {
      sum += bytes.of(slot);
    }
    return sum;
  }

  private void walk() {
    while (!bytes.run(() -> nowNs += 10, 1)) {
      assertThat(nowNs).as("it ends").isLessThan(1_000_000);
    }
  }

  @Test
  void estimatesMemoryPerSlot() {
    for (int i = 0; i < KEYS; i++) {
      Keys.set(database, "k" + i, "v");
    }
    Keys.set(keyspace.database(3), "{heavy}", "x".repeat(3_000_000));
    walk();
    assertThat(bytes.of(KeyPlacement.DEFAULT.slotOf(Keys.bytes("heavy"))))
        .isBetween(3_000_000L, 3_200_000L);
    assertThat(sum()).isBetween(keyspace.memoryBytes() * 3 / 4, keyspace.memoryBytes() * 5 / 4);
    Keys.delete(keyspace.database(3), "{heavy}");
    walk();
    walk();
    assertThat(bytes.of(KeyPlacement.DEFAULT.slotOf(Keys.bytes("heavy"))))
        .as("fades")
        .isLessThan(300_000);
    assertThat(bytes.total()).isEqualTo(sum());
  }

  @Test
  void aPartialScanIsARepresentativeSample() {
    for (int i = 0; i < KEYS; i++) {
      Keys.set(database, "{" + (i % 5 == 0 ? "a" : "b") + "}" + i, "v");
    }
    for (int i = 0; i < 10; i++) {
      assertThat(bytes.run(() -> nowNs += 10, 1)).isFalse();
    }
    double part = (double) bytes.of(KeyPlacement.DEFAULT.slotOf(Keys.bytes("a"))) / sum();
    assertThat(part).isBetween(0.15, 0.25);
  }
}
