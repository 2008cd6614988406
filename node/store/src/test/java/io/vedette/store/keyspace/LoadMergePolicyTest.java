package io.vedette.store.keyspace;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class LoadMergePolicyTest {
  private final Keyspace data = keyspace("a", "old");
  private final Keyspace loaded = keyspace("b", "new");

  private static Keyspace keyspace(String key, String value) {
    Keyspace keyspace = new Keyspace(16, new Random(1), (database, name) -> {});
    put(keyspace, key, value);
    put(keyspace, "both", value);
    return keyspace;
  }

  private static void put(Keyspace to, String key, String value) {
    byte[] name = key.getBytes(US_ASCII);
    byte[] text = value.getBytes(US_ASCII);
    to.database(1).putString(name, 0, name.length, text, 0, text.length, Database.NO_EXPIRY);
  }

  private static boolean has(Keyspace keyspace, String key) {
    byte[] name = key.getBytes(US_ASCII);
    return keyspace.database(1).peek(name, 0, name.length) != null;
  }

  private static boolean isNew(Keyspace keyspace, String key) {
    byte[] name = key.getBytes(US_ASCII);
    Object entry = keyspace.database(1).peek(name, 0, name.length);
    return new String((byte[]) entry, US_ASCII).endsWith("new");
  }

  @Test
  void insteadReplacesAllExistingData() {
    assertThat(LoadMergePolicy.INSTEAD.apply(data, loaded)).isTrue();
    assertThat(has(data, "a")).isFalse();
    assertThat(has(data, "b")).isTrue();
  }

  @Test
  void besideRejectsDuplicateKeys() {
    assertThat(LoadMergePolicy.BESIDE.apply(data, loaded)).isFalse();
    assertThat(has(data, "b")).isFalse();
    assertThat(isNew(data, "both")).isFalse();
  }

  @Test
  void overReplacesDuplicateKeysAndLibraries() {
    data.libraries().put("library", new byte[] {1});
    loaded.libraries().put("library", new byte[] {2});
    assertThat(LoadMergePolicy.BESIDE.apply(data, loaded)).isFalse();
    assertThat(LoadMergePolicy.OVER.apply(data, loaded)).isTrue();
    assertThat(has(data, "a")).isTrue();
    assertThat(isNew(data, "both")).isTrue();
    assertThat(data.libraries().source("library")).containsExactly(2);
  }

  @Test
  void loadedScriptsAreMergedToo() {
    data.scripts().add(new byte[] {1}, false);
    loaded.scripts().add(new byte[] {1}, false);
    loaded.scripts().add(new byte[] {2}, false);
    LoadMergePolicy.OVER.apply(data, loaded);
    assertThat(data.scripts().size()).isEqualTo(2);
    assertThat(data.scripts().sourceBytes()).isEqualTo(2);
  }
}
