package io.vedette.store.keyspace.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SlotKeysTest {
  private final Keyspace keyspace = new Keyspace(16, new Random(7), (database, key) -> {});
  private long clock;

  private void put(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
    keyspace.database(0).putInteger(bytes, 0, bytes.length, 1, Database.NO_EXPIRY);
  }

  @Test
  void countsAllKeysOfASlotIncrementally() {
    int slot = KeyPlacement.DEFAULT.slotOf("tag".getBytes(StandardCharsets.US_ASCII));
    for (int i = 0; i < 5_000; i++) {
      put("{tag}" + i);
      put("{other}" + i);
    }
    SlotKeys counted = SlotKeys.counted(keyspace);
    int slices = 1;
    while (!counted.run(() -> clock++, 3)) {
      slices++;
    }
    assertThat(slices).isGreaterThan(2);
    assertThat(counted.count(slot)).isEqualTo(5_000);
    SlotKeys some = new SlotKeys(keyspace, slot, 10);
    assertThat(some.run(() -> clock++, Long.MAX_VALUE / 2)).isTrue();
    assertThat(some.keys()).hasSize(10).allMatch(key -> KeyPlacement.DEFAULT.slotOf(key) == slot);
    assertThat(new SlotKeys(keyspace, slot, 0).run(() -> clock++, 1)).isTrue();
  }
}
