package io.vedette.node.copy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigReader;
import io.vedette.runtime.config.ConfigSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewerDirectivesTest {
  private final ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));

  private void load(String text) throws ConfigException {
    config.load(ConfigReader.readText("test.conf", text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-8.8.conf", "redis-8.8-defaults.conf", "valkey-9.1-defaults.conf"})
  void everyDirectiveLoadsAndCanBeRead(String file) throws Exception {
    String text = new String(getClass().getResourceAsStream(file).readAllBytes(), US_ASCII);
    List<ConfigLine> lines = ConfigReader.readText(file, text);
    config.load(lines);
    CopyDirectives.check(config);
    assertThat(config.warnings()).isEmpty();
    assertThat(lines)
        .extracting(ConfigLine::name)
        .filteredOn(name -> config.matching(List.of(name)).isEmpty())
        .isEmpty();
  }

  @Test
  void directivesWithoutEffectAreReported() throws Exception {
    load("array-slice-size 8192\ncluster-announce-ip 192.0.2.1\nrepl-diskless-load flushdb");
    assertThat(CopyDirectives.idle(config))
        .hasSize(3)
        .contains(
            "Ignoring array-slice-size: Vedette does not have this feature",
            "Ignoring cluster-announce-ip: a standalone server has no cluster clients");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "import-mode yes",
        "loadmodule /lib/libvalkey_ldap.so",
        "maxmemroy 1gb",
        "databases many",
        "databases 0",
        "maxmemory-policy all-lrm",
        "rename-command flushal x",
        "user app -@dangerus",
        "search-timeout 5"
      })
  void unsafeOrMisspelledLinesPreventTheStart(String line) {
    assertThatThrownBy(() -> load(line)).hasMessageContaining(line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tls-auth-clients-user email", "cluster-announce-ip 192.0.2.1:7000"})
  void aValueThatEarlierReleasesAcceptedIsAWarningInFilesAndAnErrorAtRuntime(String line)
      throws Exception {
    load(line);
    assertThat(config.warnings())
        .singleElement()
        .asString()
        .startsWith("Ignoring '" + line + "': ");
    List<String> pair = List.of(line.split(" "));
    assertThat(config.matching(pair.subList(0, 1))).doesNotContainValue(pair.getLast());
    assertThatThrownBy(() -> config.change(pair, true)).hasMessageContaining("CONFIG SET failed");
  }

  @Test
  void onlyUnsafeValuesOfRedisAndValkeyAreRefused() throws Exception {
    String file = "accepted-values.conf";
    String text = new String(getClass().getResourceAsStream(file).readAllBytes(), US_ASCII);
    List<String> refused = new ArrayList<>();
    for (ConfigLine line : ConfigReader.readText(file, text)) {
      try {
        config.load(List.of(line));
      } catch (ConfigException _) {
        refused.add(line.text());
      }
    }
    assertThat(refused)
        .containsExactly("cluster-enabled yes", "import-mode yes", "socket-mark-id 4294967295");
  }

  @Test
  void anUnsupportedValueIsReplacedInFilesOnly() throws Exception {
    load("databases 1025\nproto-max-bulk-len 1gb");
    load("shutdown-on-sigterm nosave safe");
    assertThat(config.matching(List.of("databases", "proto-*", "*-sigterm")).values())
        .containsExactly("1024", "536870912", "nosave");
    assertThat(config.warnings()).hasSize(3).allMatch(warning -> warning.startsWith("Using '"));
    assertThatThrownBy(() -> config.change(List.of("proto-max-bulk-len", "1gb"), true))
        .hasMessageContaining("must be between");
  }

  @Test
  void linesAboutMissingFeaturesAreSkipped() throws Exception {
    load("search-timeout 5\nloadmodule search.so\nrename-command VADD \"\"\nlog-format json");
    load("user app on +@all -@array -json.set (+@search +vsim)");
    assertThat(config.warnings()).hasSize(4).allMatch(warning -> warning.startsWith("Ignoring "));
  }
}
