package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeptSettingsTest {
  @TempDir private Path dir;
  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "requirepass=a \"b\" #c\\é",
        "save=900 1;save=300 10;notify-keyspace-events=",
        "appendfsync=always;shutdown-on-sigterm=nosave",
        "proxy-park-timeout-ms=5;down-after-milliseconds=500;tcp-keepalive=60",
        "standby-of=/an archive;availability-zone=west",
        "port=0;tls-cert-file=/c;tls-key-file=\"/k k\";tls-ca-cert-file=/ca"
      })
  void theNextStartRepeatsEverySetting(String options) throws IOException {
    List<Setting> given = parse(options.split(";"));
    write(given, 0);
    assertThat(kept().settings()).containsExactlyInAnyOrderElementsOf(given);
    write(kept().settings(), 0);
    assertThat(warnings).isEmpty();
  }

  @Test
  void generatedLinesAndEditsOfOneFileAreNotKept() throws IOException {
    write(List.of(), 1);
    Files.writeString(
        dir.resolve("config/node-1.conf"), "replica-priority 0\n", StandardOpenOption.APPEND);
    assertThat(kept().settings()).isEmpty();
  }

  @Test
  void aPasswordIsKeptAlthoughOneFileLacksIt() throws IOException {
    write(parse("requirepass=pw"), 0);
    Path file = dir.resolve("config/node-1.conf");
    Files.writeString(file, Files.readString(file).replace("requirepass pw", ""));

    assertThat(kept().settings()).isEqualTo(parse("requirepass=pw"));
  }

  @Test
  void aSettingIsKeptUntilItIsSetAgainOrUnset() throws IOException {
    write(parse("requirepass=pw", "save=900 1", "save=300 10", "maxmemory=1gb"), 0);
    assertThat(kept().except(parse("save="), List.of("requirepass")).settings())
        .isEqualTo(parse("maxmemory=1gb"));
    assertThat(KeptSettings.replacements(List.of("appendonly", "maxmemory")))
        .isEqualTo(parse("appendonly=yes"));
  }

  @ParameterizedTest
  @CsvSource({"0-1023, true", "'', true", "1023, false", "x, false"})
  void aCpuListIsKeptIfThisMachineHasOneOfItsCpus(String list, boolean isKept) throws IOException {
    List<Setting> given = parse("server_cpulist=" + list);
    write(given, 0);
    assertThat(kept().settings()).isEqualTo(isKept ? given : List.of());
  }

  private static List<Setting> parse(String... options) {
    return Stream.of(options).map(Setting::parse).toList();
  }

  private KeptSettings kept() {
    return KeptSettings.in(dir, PreviousCluster.in(dir).orElseThrow());
  }

  private void write(List<Setting> settings, int zones) throws IOException {
    ClusterOptions options =
        new ClusterOptions(2, 1, 1, 1, 21_000, false, settings, zones)
            .withDefaults(DurabilityPreset.SAFE.settings());
    ClusterLayout.choose(options, 21_001, FreePorts.search(), PreviousCluster.in(dir))
        .write(dir, warnings::add);
  }
}
