package io.vedette.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CopyProgressTest {
  private static final Address COPY = new Address("db4", 7000);

  private final Map<String, String> info = new HashMap<>();
  private final CopyProgress progress = new CopyProgress(_ -> info);

  private boolean receive(int bytes) {
    info.put("master_sync_read_bytes", Integer.toString(bytes));
    return progress.update(COPY, false);
  }

  @Test
  void aLongSyncIsProgressButAStalledOrRepeatedOneIsNot() {
    assertThat(Stream.of(0, 0, 100, 200, 200, 0, 150, 250).map(this::receive))
        .containsExactly(true, false, true, true, false, false, false, true);
    assertThat(progress.update(COPY, true)).isTrue();
    assertThat(progress.update(COPY, true)).isFalse();
  }
}
