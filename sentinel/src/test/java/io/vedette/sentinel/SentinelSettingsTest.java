package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.config.InvalidValueException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SentinelSettingsTest {
  @Test
  void rejectsMoreShardsThanAScanCursorCanAddress() throws InvalidValueException {
    assertThat(SentinelSettings.SHARDS.parse(List.of("1024"), 1)).isEqualTo(1_024);
    assertThatThrownBy(() -> SentinelSettings.SHARDS.parse(List.of("1025"), 1))
        .hasMessageContaining("between 1 and 1024");
  }
}
