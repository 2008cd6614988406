package io.vedette.sentinel.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigReader;
import io.vedette.sentinel.redis.core.StateLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void ignoresServerDirectivesUnlessTheyRestrictAccess() throws ConfigException {
    assertThat(announcedPort("tcp-keepalive 60", "log-format json", "sentinel", "port 1")).isOne();
    assertThat(announcedPort("loadmodule search.so", "port 1")).isOne();
    for (String line :
        List.of("tcp-keepalife 60", "rename-command shutdown x", "loadmodule ldap.so")) {
      assertThatThrownBy(() -> announcedPort(line)).hasMessageContaining(line);
    }
  }

  @Test
  void passesValidSocketOptionsToTheClientPort() throws ConfigException {
    Path file = Path.of("sentinel.conf");
    String text = "tcp-keepalive 60\ntcp-backlog many\ntcp-backlog\n";
    assertThat(
            new RedisSentinelSettings(file, ConfigReader.readText(file.toString(), text))
                .portSettings())
        .containsEntry("tcp-keepalive", "60")
        .containsEntry("tcp-backlog", "511");
  }

  @Test
  void savesOnlyTheChangesToAnIncludedFile(@TempDir Path directory) throws Exception {
    Files.writeString(
        directory.resolve("more.conf"),
        "sentinel monitor m ::1 1 2\nsentinel auth-pass m secret\n");
    Path file =
        Files.writeString(
            directory.resolve("sentinel.conf"), "dir \"" + directory + "\"\ninclude more.conf\n");
    for (String port : List.of("2", "3", "1")) {
      new StateFile(
              file, new RedisSentinelSettings(file, ConfigReader.readFile(file)).externalState)
          .write(
              List.of(
                  new StateLine(List.of("monitor", "m", "::1", port, "2"), false),
                  new StateLine(List.of("auth-pass", "m", "secret"), false)));
      assertThat(new RedisSentinelSettings(file, ConfigReader.readFile(file)).state)
          .extracting(ConfigLine::text)
          .containsExactlyInAnyOrder(
              "sentinel monitor m ::1 " + port + " 2", "sentinel auth-pass m secret");
      assertThat(file).content().doesNotContain("secret");
    }
  }
}
