package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.process.ClusterMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterOptionsTest {
  private static final Path DIR = Path.of("/somewhere/with blank");

  private static final Setting PLACED = new Setting("server_cpulist", "7");

  @Test
  void refusesMoreCopiesPerShardThanNodes() {
    assertThatThrownBy(() -> new ClusterOptions(2, 1, 2, 3, 6379, false, List.of()))
        .isInstanceOf(ClusterException.class)
        .hasMessage(
            "--replicas 2 needs 3 nodes, because each copy of a shard runs on a different node"
                + " (--nodes is"
                + " 2)");
  }

  @Test
  void rejectsZeroSentinelsZeroShardsAndInvalidPorts() {
    assertThatThrownBy(() -> new ClusterOptions(3, 3, 2, 0, 6379, false, List.of()))
        .hasMessageContaining("--sentinels");
    assertThatThrownBy(() -> new ClusterOptions(3, 0, 2, 3, 6379, false, List.of()))
        .hasMessageContaining("--shards");
    assertThatThrownBy(() -> new ClusterOptions(3, 3, 2, 3, 65536, false, List.of()))
        .hasMessageContaining("--port");
  }

  @Test
  void refusesSettingsThatTheLayoutDecides() {
    assertThatThrownBy(() -> withSettings("port-base=1")).hasMessageContaining("port-base");
    assertThatThrownBy(() -> Setting.parse("=1")).hasMessageContaining("DIRECTIVE=VALUE");
  }

  @ParameterizedTest
  @CsvSource({
    "6379, true, 26379, 26379",
    "6380, true, 26379, 26389",
    "6378, true, 26379, 31369",
    "6380, false, 26379, 26379",
    "6380, true, 14000, 14000"
  })
  void theDefaultSentinelPortsMoveWithAnExplicitProxyPort(
      int port, boolean isExplicit, int configured, int expected) {
    ClusterOptions options = new ClusterOptions(1, 1, 0, 3, port, isExplicit, List.of());
    assertThat(ClusterLayout.preferredSentinelPort(options, configured)).isEqualTo(expected);
  }

  @Test
  void aMajorityOfSentinelsIsTheQuorum() {
    assertThat(new ClusterOptions(1, 1, 0, 1, 1, false, List.of()).quorum()).isEqualTo(1);
    assertThat(new ClusterOptions(1, 1, 0, 4, 1, false, List.of()).quorum()).isEqualTo(3);
    assertThat(new ClusterOptions(1, 1, 0, 5, 1, false, List.of()).quorum()).isEqualTo(3);
  }

  @Test
  void eachProcessGetsItsPartOfTheConfiguration() {
    ClusterLayout layout = layout(withSettings("repl-backlog-size=2mb"));
    assertThat(configuration(layout, "node-1"))
        .contains(
            "name node-1",
            "port-base 13000",
            "control-port 13100",
            "sentinels 127.0.0.1:13200",
            "dir \"/somewhere/with blank/data/node-1\"",
            "repl-backlog-size 2mb");
    assertThat(configuration(layout, "sentinel-1"))
        .contains("port 26379", "quorum 1", "nodes 1", "shards 2", "replicas 0")
        .doesNotContain("repl-backlog-size 2mb");
    assertThat(configuration(layout, "proxy-1")).contains("port 6379", "control-port 13300");
  }

  @ParameterizedTest
  @CsvSource({"maxmemory=1gb, everysec", "appendfsync=always, always"})
  void nodesFsyncEverySecondUnlessTheUserSetsAPolicy(String setting, String policy) {
    assertThat(configuration(layout(withSettings(setting)), "node-1"))
        .filteredOn(line -> line.startsWith("appendfsync"))
        .containsExactly("appendfsync " + policy);
  }

  @Test
  void anEditedFileIsSavedAndReportedBeforeItIsReplaced(@TempDir Path dir) throws IOException {
    ClusterLayout layout = layout(withSettings());
    List<String> warnings = new ArrayList<>();
    layout.write(dir, warnings::add);
    Path file = dir.resolve("config/node-1.conf");
    String edited = Files.readString(file) + "requirepass s3cret\n";
    Files.writeString(file, edited);

    layout.write(dir, warnings::add);
    layout.write(dir, warnings::add);
    assertThat(warnings).hasSize(1);
    assertThat(warnings.getFirst()).contains("requirepass in " + file).doesNotContain("s3cret");
    assertThat(dir.resolve("config/node-1.conf.previous")).hasContent(edited);
  }

  @Test
  void aTlsOnlyClusterHasNoPlaintextPorts() {
    ClusterLayout layout =
        layout(
            withSettings("port=0", "tls-cert-file=/c", "tls-key-file=/k", "tls-ca-cert-file=/ca"));
    assertThat(configuration(layout, "node-1"))
        .containsOnlyOnce("port 0")
        .contains("port-base 13000", "tls-replication yes", "tls-key-file /k");
    assertThat(configuration(layout, "sentinel-1"))
        .containsOnlyOnce("port 0")
        .contains("tls-port 26379", "tls-cert-file /c");
    assertThat(configuration(layout, "proxy-1")).contains("port 0", "tls-port 6379");
    assertThatThrownBy(() -> withSettings("port=0")).hasMessageContaining("tls-cert-file");
    assertThatThrownBy(() -> withSettings("port=1")).hasMessageContaining("manages this");
  }

  @Test
  void aSettingForClientsReachesEveryRoleThatAppliesIt() {
    ClusterLayout layout = layout(withSettings("tcp-keepalive=60", "proto-max-bulk-len=2mb"));
    assertThat(List.of("node-1", "proxy-1"))
        .allSatisfy(name ->
            assertThat(configuration(layout, name))
                .contains("tcp-keepalive 60", "proto-max-bulk-len 2mb"));
    assertThat(configuration(layout, "sentinel-1"))
        .contains("tcp-keepalive 60")
        .doesNotContain("proto-max-bulk-len 2mb");
  }

  @Test
  void aCpuListAppliesToNodesAndProxy() {
    ClusterLayout layout = layout(withSettings().withDefault(PLACED));
    assertThat(configuration(layout, "node-1")).contains("server_cpulist 7");
    assertThat(configuration(layout, "proxy-1")).contains("server_cpulist 7");
    assertThat(configuration(layout, "sentinel-1")).noneMatch(this::isPlacement);
    ClusterLayout asked = layout(withSettings("server_cpulist=0-1").withDefault(PLACED));
    assertThat(configuration(asked, "proxy-1")).containsOnlyOnce("server_cpulist 0-1");
    assertThat(configuration(asked, "node-1")).filteredOn(this::isPlacement).hasSize(1);
    ClusterLayout anywhere = layout(withSettings("server_cpulist=").withDefault(PLACED));
    assertThat(configuration(anywhere, "node-1"))
        .filteredOn(this::isPlacement)
        .containsExactly("server_cpulist \"\"");
  }

  private boolean isPlacement(String line) {
    return line.startsWith("server_cpulist");
  }

  @Test
  void aPasswordReachesEveryProcess() {
    ClusterLayout layout =
        layout(withSettings("requirepass=s3cret", "down-after-milliseconds=500"));
    assertThat(configuration(layout, "node-1")).contains("requirepass s3cret", "masterauth s3cret");
    assertThat(configuration(layout, "proxy-1"))
        .contains("requirepass s3cret", "masterauth s3cret");
    assertThat(configuration(layout, "sentinel-1"))
        .contains("auth-pass s3cret", "down-after-milliseconds 500");
  }

  private static ClusterOptions withSettings(String... settings) {
    return new ClusterOptions(
        1, 2, 0, 1, 6379, false, List.of(settings).stream().map(Setting::parse).toList());
  }

  private static ClusterLayout layout(ClusterOptions options) {
    return new ClusterLayout(
        options,
        List.of(
            new ClusterMember(ProcessRole.SENTINEL, "sentinel-1", 26379, 13200, 0),
            new ClusterMember(ProcessRole.NODE, "node-1", 13000, 13100, 0),
            new ClusterMember(ProcessRole.PROXY, "proxy-1", 6379, 13300, 0)));
  }

  private static List<String> configuration(ClusterLayout layout, String name) {
    ClusterMember member =
        layout.members().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    return layout.configuration(member, DIR);
  }
}
