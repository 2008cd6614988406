package io.vedette.node.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.config.ConfigReader;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatabaseSettingsTest {
  private final ConfigSet config = new ConfigSet(CopyDirectives.with(List.of()));
  private final List<String> log = new ArrayList<>();
  private final DatabaseSettings settings = new DatabaseSettings(config, log::add);

  private String value(String directive) {
    return config.matching(List.of(directive)).get(directive);
  }

  @Test
  void aLocalOverrideLastsUntilTheDatabaseSettingChanges() throws Exception {
    settings.applySettings(Map.of("slowlog-max-len", "7"), Map.of());
    assertThat(value("slowlog-max-len")).isEqualTo("7");
    config.change(List.of("slowlog-max-len", "8"), false);
    settings.applySettings(Map.of("slowlog-max-len", "7", "appendfsync", "always"), Map.of());
    assertThat(value("slowlog-max-len")).isEqualTo("8");
    assertThat(value("appendfsync")).isEqualTo("always");
    settings.applySettings(Map.of("slowlog-max-len", "9", "appendfsync", "always"), Map.of());
    assertThat(value("slowlog-max-len")).isEqualTo("9");
  }

  @Test
  void anAnnouncedAddressIsNeverDatabaseWide() {
    assertThat(DatabaseSettings.nameOf("cluster-announce-ip")).isEmpty();
    assertThat(DatabaseSettings.nameOf("cluster-preferred-endpoint-type")).isPresent();
    settings.applySettings(Map.of("cluster-announce-ip", "192.0.2.1"), Map.of());
    assertThat(value("cluster-announce-ip")).isEmpty();
    assertThat(log).singleElement().asString().endsWith("set it on each node instead");
  }

  @Test
  void anUnknownSettingIsLoggedAndTheOthersAreApplied() {
    settings.applySettings(
        Map.of("of-a-later-release", "1", "hll-sparse-max-bytes", "100"), Map.of());
    assertThat(value("hll-sparse-max-bytes")).isEqualTo("100");
    assertThat(log).singleElement().asString().startsWith("of-a-later-release 1 is set for");
  }

  @Test
  void aRemovedSettingReturnsToTheConfiguredValueOrToNone() throws Exception {
    config.load(ConfigReader.readText("node.conf", "slowlog-max-len 5"));
    settings.applySettings(Map.of("slowlog-max-len", "7", "repl-backlog-size", "2mb"), Map.of());
    settings.applySettings(
        Map.of("slowlog-max-len", "8", "backup-interval", "1h"), Map.of("repl-backlog-size", 1L));
    settings.applySettings(
        Map.of(), Map.of("repl-backlog-size", 1L, "slowlog-max-len", 1L, "backup-interval", 1L));
    assertThat(value("slowlog-max-len")).isEqualTo("5");
    assertThat(config.isExplicitlySet(config.directives().find("repl-backlog-size"))).isFalse();
    assertThat(log).isEmpty();
  }

  @Test
  void eachNewTombstoneRevertsADirectChangeOnce() throws Exception {
    for (long count = 1; count <= 2; count++) {
      config.change(List.of("slowlog-max-len", "8"), false);
      settings.applySettings(Map.of(), Map.of("slowlog-max-len", count));
      assertThat(value("slowlog-max-len")).isEqualTo("128");
    }
    config.change(List.of("slowlog-max-len", "8"), false);
    settings.applySettings(Map.of(), Map.of("slowlog-max-len", 2L));
    assertThat(value("slowlog-max-len")).isEqualTo("8");
  }

  @Test
  void aStoredSettingAppliesEvenIfThisNodeWouldRefuseTheRequest() {
    config.onRequest(
        config.directives().find("maxmemory"),
        _ -> {
          throw new InvalidValueException("no memory");
        });
    settings.applySettings(Map.of("maxmemory", "1000"), Map.of());
    assertThat(value("maxmemory")).isEqualTo("1000");
    // The client gets the error even if the stored value has overtaken its command.
    assertThatThrownBy(() -> config.change(List.of("maxmemory", "1000"), false))
        .hasMessageEndingWith("'maxmemory') - no memory");
  }
}
