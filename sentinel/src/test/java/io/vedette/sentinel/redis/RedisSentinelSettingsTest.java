package io.vedette.sentinel.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RedisSentinelSettingsTest {
  private static int announcedPort(String... lines) throws ConfigException {
    Path file = Path.of("sentinel.conf");
    return new RedisSentinelSettings(
            file, ConfigReader.readText(file.toString(), String.join("\n", lines)))
        .announcedPort();
  }

  @Test
  void announcesThePortThatOtherSentinelsCanUse() throws ConfigException {
    assertThat(announcedPort("port 1", "tls-port 2", "tls-replication yes")).isEqualTo(2);
    assertThat(announcedPort("port 1", "tls-port 2")).isEqualTo(1);
    assertThat(announcedPort("port 0", "tls-port 2")).isEqualTo(2);
    assertThat(announcedPort("port 1", "tls-replication yes")).isEqualTo(1);
  }
}
