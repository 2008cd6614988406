package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.control.message.ExternalAddress;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.sentinel.config.SentinelConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentinelSettingsTest {
  @Test
  void theAnnounceLinesOfRedisSentinelChangeOnlyTheAddressForClients(@TempDir Path directory)
      throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("sentinel.conf"),
            """
            name sentinel-1
            dir data
            bind ::1
            control-port 7200
            sentinels [::1]:7200
            quorum 1
            sentinel announce-ip 192.0.2.1
            sentinel announce-port 30000
            """);
    SentinelConfig config =
        SentinelSettings.parse(List.of(file.toString())).core("a".repeat(40), 1, 1);
    assertThat(config.external()).isEqualTo(new ExternalAddress("192.0.2.1", 30_000, 0));
    assertThat(config.api()).isEqualTo(new Endpoint("::1", 26_379));
    assertThat(config.control()).isEqualTo(new Endpoint("::1", 7200));
  }

  @Test
  void rejectsMoreShardsThanAScanCursorCanAddress() throws InvalidValueException {
    assertThat(SentinelSettings.SHARDS.parse(List.of("1024"), 1)).isEqualTo(1_024);
    assertThatThrownBy(() -> SentinelSettings.SHARDS.parse(List.of("1025"), 1))
        .hasMessageContaining("between 1 and 1024");
  }
}
