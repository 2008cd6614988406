package io.vedette.store.keyspace.layout;

import static io.vedette.store.keyspace.Keys.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HashedBytesTest {
  @Test
  void comparesByContentRegardlessOfTheArrayOffset() {
    HashedBytes key = new HashedBytes(bytes("key"));
    HashedBytes same = new HashedBytes(bytes("a key."), 2, 3);
    assertThat(same).isEqualTo(key).hasSameHashCodeAs(key).isEqualByComparingTo(key);
    assertThat(new HashedBytes(bytes("a key."), 2, 4)).isNotEqualTo(key).isGreaterThan(key);
  }

  @Test
  void resistsCraftedHashCollisions() {
    Set<Integer> hashes = new HashSet<>();
    for (int i = 0; i < 1024; i++) {
      String bits = Integer.toBinaryString(1024 + i);
      hashes.add(new HashedBytes(bytes(bits.replace("0", "aA").replace("1", "BB"))).hashCode());
    }
    assertThat(hashes).hasSizeGreaterThan(1020);
  }
}
