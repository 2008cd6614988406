package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.PreviousCluster.Shape;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreviousClusterTest {
  private static final Path DIR = Path.of("/cluster");

  private static final Map<String, Map<String, String>> WRITTEN =
      Map.of(
          "sentinel-1",
          Map.of(
              "port",
              "26379",
              "control-port",
              "13200",
              "nodes",
              "2",
              "shards",
              "3",
              "replicas",
              "1"),
          "node-1",
          Map.of("port-base", "13000", "control-port", "13100"),
          "proxy-1",
          Map.of("port", "6380", "control-port", "13300"),
          "notes",
          Map.of("port", "1"));

  @ParameterizedTest
  @CsvSource({"shard-0, true", "temp-warm-up-7, false"})
  void theFilesOfAWarmUpAreNotData(String name, boolean isData, @TempDir Path dir)
      throws IOException {
    Files.write(
        Files.createDirectory(dir.resolve("config")).resolve("sentinel-1.conf"),
        List.of("port 26379", "control-port 13200", "nodes 2", "shards 1", "replicas 1"));
    Files.createFile(Files.createDirectories(dir.resolve("data/node-1/" + name)).resolve("a.rdb"));
    assertThat(PreviousCluster.in(dir).orElseThrow().hasData()).isEqualTo(isData);
  }

  @Test
  void readsTheLayoutAndPortsFromConfigurationFiles() {
    PreviousCluster former = PreviousCluster.of(WRITTEN, true).orElseThrow();
    assertThat(former.shape()).isEqualTo(new Shape(2, 3, 1, 1, KeyPlacement.DEFAULT));
    assertThat(former.proxyPort()).contains(6380);
    assertThat(former.members().values())
        .containsExactlyInAnyOrder(
            new ClusterMember(ProcessRole.SENTINEL, "sentinel-1", 26379, 13200, 0),
            new ClusterMember(ProcessRole.NODE, "node-1", 13000, 13100, 0),
            new ClusterMember(ProcessRole.PROXY, "proxy-1", 6380, 13300, 0));
    assertThat(PreviousCluster.of(Map.of(), false)).isEqualTo(Optional.empty());
  }

  @Test
  void theNumberOfZonesIsRemembered() {
    Map<String, Map<String, String>> zoned = new HashMap<>(WRITTEN);
    zoned.put("node-3", Map.of("availability-zone", "zone-3"));
    assertThat(PreviousCluster.of(zoned, true).orElseThrow().zones()).isEqualTo(3);
    assertThat(PreviousCluster.of(WRITTEN, true).orElseThrow().zones()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"appendonly, yes", "confirm-writes, majority"})
  void eachDurabilitySettingIsRememberedIndependently(String directive, String value) {
    Map<String, Map<String, String>> written = new HashMap<>(WRITTEN);
    written.put("node-2", Map.of(directive, value));
    assertThat(PreviousCluster.of(written, true).orElseThrow().durability())
        .containsExactly(new Setting(directive, value));
    assertThat(PreviousCluster.of(WRITTEN, true).orElseThrow().durability()).isEmpty();
  }

  @Test
  void aCacheWarnsOfTheDurabilityThatItTurnsOff() {
    assertThat(cacheWarning(Map.of("confirm-writes", "majority", "appendonly", "yes")))
        .get(STRING)
        .contains("--cache turns off", "--set confirm-writes=majority --set appendonly=yes");
    assertThat(cacheWarning(Map.of("confirm-writes", "no", "appendonly", "no"))).isEmpty();
    assertThat(cacheWarning(Map.of())).isEmpty();
  }

  @Test
  void aCacheDoesNotWarnOfASettingThatTheOptionsKeep() {
    Map<String, String> safe = Map.of("confirm-writes", "in-sync", "appendonly", "yes");
    assertThat(cacheWarning(safe, new Setting("appendonly", "yes")))
        .get(STRING)
        .contains("confirm-writes")
        .doesNotContain("appendonly");
  }

  private static Optional<String> cacheWarning(Map<String, String> before, Setting... given) {
    Map<String, Map<String, String>> written = new HashMap<>(WRITTEN);
    written.put("node-2", before);
    ClusterOptions options =
        ClusterOptions.defaults()
            .withDefaults(List.of(given))
            .withDefaults(DurabilityPreset.CACHE.settings());
    return PreviousCluster.of(written, true).orElseThrow().cacheWarning(options);
  }

  @Test
  void rejectsADifferentLayoutIfDataExists() {
    Shape other = new Shape(2, 1, 1, 1, KeyPlacement.DEFAULT);
    assertThatThrownBy(
            () -> PreviousCluster.of(WRITTEN, true).orElseThrow().requireNoData(other, DIR))
        .isInstanceOf(ClusterException.class)
        .hasMessageContainingAll("--shards 3", "--shards 1", "/cluster", "--delete-data", "--dir");
    assertThatCode(() -> PreviousCluster.of(WRITTEN, false).orElseThrow().requireNoData(other, DIR))
        .doesNotThrowAnyException();
  }

  @Test
  void theDatabaseKeepsItsName() {
    PreviousCluster former = PreviousCluster.of(WRITTEN, true).orElseThrow();
    former.requireName(DatabaseName.DEFAULT, DIR);
    assertThatThrownBy(() -> former.requireName(new DatabaseName("mymaster"), DIR))
        .hasMessageContaining("is named vedette");
  }

  @ParameterizedTest
  @CsvSource({"''", "shard-0", "two words", "a=b", "-a"})
  void ambiguousDatabaseNamesAreRejected(String name) {
    assertThatThrownBy(() -> new DatabaseName(name)).hasMessageContaining("--database");
  }

  @Test
  void onlyANewClusterGetsAReplicaPort(@TempDir Path dir) throws IOException {
    ClusterOptions options =
        new ClusterOptions(
            1,
            1,
            0,
            1,
            21_000,
            false,
            List.of(),
            0,
            new DatabaseName("mymaster"),
            KeyPlacement.DEFAULT);
    Function<Optional<PreviousCluster>, ClusterLayout> choose =
        former -> ClusterLayout.choose(options, 21_001, FreePorts.search(), former);
    choose.apply(Optional.empty()).write(dir, _ -> {});
    Optional<PreviousCluster> created = PreviousCluster.in(dir);
    assertThat(created.orElseThrow().database()).isEqualTo("mymaster");
    assertThat(choose.apply(created).options().sets("proxy-replica-port")).isTrue();
    assertThat(choose.apply(PreviousCluster.of(WRITTEN, true)).options().sets("proxy-replica-port"))
        .isFalse();
  }

  @Test
  void placementRulesAreReadBackAndMustMatchTheData(@TempDir Path dir) throws IOException {
    KeyPlacement placement = KeyPlacement.parse("bull:*,#a,заказ:");
    ClusterOptions options =
        new ClusterOptions(
            1, 1, 0, 1, 21_000, false, List.of(), 0, DatabaseName.DEFAULT, placement);
    ClusterLayout.choose(options, 21_001, FreePorts.search(), Optional.empty()).write(dir, _ -> {});

    assertThat(PreviousCluster.in(dir).orElseThrow().shape().placement()).isEqualTo(placement);
    PreviousCluster withoutRules = PreviousCluster.of(WRITTEN, true).orElseThrow();
    assertThatThrownBy(() -> withoutRules.requireNoData(options.shape(), DIR))
        .hasMessageContainingAll("--together 'bull:*'", "vedette reshard --together");
  }

  private static ClusterLayout chooseWithReplicaPort(String value) {
    List<ClusterOptions.Setting> settings =
        List.of(new ClusterOptions.Setting("proxy-replica-port", value));
    return ClusterLayout.choose(
        new ClusterOptions(1, 1, 0, 1, 21_000, false, settings),
        21_001,
        FreePorts.search(),
        Optional.empty());
  }

  @Test
  void anExplicitReplicaPortMustBeValidAndFree() throws IOException {
    try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> chooseWithReplicaPort(Integer.toString(used.getLocalPort())))
          .hasMessageContaining("is in use");
    }
    for (String invalid : List.of("", "x", "-1", "65536")) {
      assertThatThrownBy(() -> chooseWithReplicaPort(invalid)).hasMessageContaining("0 to 65535");
    }
    assertThat(chooseWithReplicaPort("0").options().lastValue("proxy-replica-port")).contains("0");
  }
}
