package io.vedette.store.keyspace;

import static io.vedette.store.keyspace.Keys.START_MS;
import static io.vedette.store.keyspace.Keys.set;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaExpiryTest {
  private final Keyspace keyspace = Keys.keyspace();
  private final ReplicaExpiry expiry = new ReplicaExpiry(keyspace);

  @BeforeEach
  void follow() {
    keyspace.expiryPolicy(ExpiryPolicy.HIDE);
  }

  private void write(String key, long expiresAtMs) {
    set(keyspace.database(0), key, "v", expiresAtMs);
    byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
    expiry.onKeyWritten(0, bytes, 0, bytes.length);
  }

  private long sizeAfter(long ms) {
    keyspace.advanceTo(START_MS + ms);
    expiry.run(() -> 0, 1);
    return keyspace.size();
  }

  @Test
  void expiresLocallyWrittenKeysButNotThoseOfTheMaster() {
    set(keyspace.database(0), "master's", "v", START_MS + 1);
    write("a", START_MS + 2);
    write("b", START_MS + 4);
    write("c", Database.NO_EXPIRY);
    assertThat(expiry.tracked()).isEqualTo(2);
    assertThat(sizeAfter(1)).isEqualTo(4);
    assertThat(sizeAfter(2)).isEqualTo(3);
    assertThat(sizeAfter(9)).isEqualTo(2);
    assertThat(expiry.tracked()).isZero();
  }

  @Test
  void theLatestWriteDeterminesTheExpiry() {
    for (int i = 0; i < 100; i++) {
      write("a", START_MS + 2 + i);
    }
    write("b", START_MS + 2);
    write("b", Database.NO_EXPIRY);
    write("c", START_MS + 2);
    set(keyspace.database(0), "c", "of the master", START_MS + 3);
    assertThat(expiry.tracked()).isEqualTo(2);
    assertThat(sizeAfter(50)).isEqualTo(3);
    assertThat(sizeAfter(101)).isEqualTo(2);
  }
}
