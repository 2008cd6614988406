package io.vedette.store.keyspace.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyHashTest {
  /** The publicly known constant that is mixed with the first 8 bytes of a key. */
  private static final long PUBLIC = 0xe7037ed1a0b428dbL;

  private final Random random = new Random(Seeds.one());
  private final long seed = random.nextLong();

  private long hash(ByteBuffer key) {
    return KeyHash.hash(seed, key.array(), 0, key.capacity());
  }

  @Test
  void resistsCraftedCollisionsOf16ByteKeys() {
    Set<Long> hashes = new HashSet<>();
    for (int i = 0; i < 441; i++) {
      ByteBuffer key = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
      key.putInt((int) (PUBLIC >>> 32)).putInt(i).putInt((int) PUBLIC).putInt(random.nextInt());
      hashes.add(hash(key));
    }
    assertThat(hashes).as("seed %d", seed).hasSize(441);
  }

  @ParameterizedTest
  @ValueSource(ints = {24, 32, 40, 100})
  void resistsCraftedCollisionsOfLongerKeys(int length) {
    Set<Long> hashes = new HashSet<>();
    for (int i = 0; i < 441; i++) {
      ByteBuffer first = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
      hashes.add(hash(first.putLong(0, PUBLIC).putLong(8, i)));
      ByteBuffer last = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
      hashes.add(hash(last.putLong(length - 16, PUBLIC).putInt(length - 8, i + 1)));
    }
    assertThat(hashes).as("seed %d", seed).hasSize(882);
  }
}
