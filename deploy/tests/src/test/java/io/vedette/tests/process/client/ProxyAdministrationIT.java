package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.PreviousCluster;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of backup jobs and configuration scripts through a proxy. */
class ProxyAdministrationIT {
  /** Not shared, because a saved file changes how its nodes restart. */
  @AutoClose private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    cluster = TestDeployment.startSmall("proxy-administration", 1, "down-after-milliseconds=20000");
  }

  private static Address replicaPort() {
    return Address.local(PreviousCluster.in(cluster.state().dir()).orElseThrow().replicaPort());
  }

  @Test
  void theReplicaPortSaves() throws IOException {
    Address replica = replicaPort();
    assertThat(Servers.call(replica, "BGSAVE").text()).isEqualTo("Background saving started");
    // SAVE is refused until the background save has ended.
    await().atMost(WAIT_TIMEOUT).until(() -> Servers.call(replica, "SAVE").is("OK"));
    assertThat(Servers.call(replica, "LASTSAVE")).isInstanceOf(Reply.Number.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void redisCliDownloadsASnapshotThatRedisLoads(boolean isReadOnly) throws IOException {
    RealTools.require("redis-cli", "redis-tools");
    byte[] noise = new byte[2 << 20];
    new Random(1).nextBytes(noise);
    String value = HexFormat.of().formatHex(noise);
    Servers.call(cluster.proxy(), "SET", "large", value);
    Path directory = TestDirectory.of(isReadOnly ? "proxy-replica-rdb" : "proxy-rdb");
    Address source = isReadOnly ? replicaPort() : cluster.proxy();
    RealTools.run(
            List.of(
                "redis-cli",
                "-h",
                source.host(),
                "-p",
                Integer.toString(source.port()),
                "--rdb",
                directory.resolve("dump.rdb").toString()))
        .ofSuccess();
    try (RealRedis redis = RealRedis.startIn(directory)) {
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> Servers.call(redis.address(), "GET", "large").is(value));
    }
  }

  @Test
  void saveIncludesTheEarlierWritesOfItsPipeline() throws IOException {
    try (RespClient client = cluster.connect()) {
      client.send("SET", "saved-by-the-proxy", "v");
      assertThat(client.call("SAVE").text()).as("SET").isEqualTo("OK");
      assertThat(client.read().text()).as("SAVE").isEqualTo("OK");
    }
    Path node =
        cluster.cluster().dir().resolve("data").resolve(cluster.nodeOfMaster(0).member().name());
    assertThat(node.resolve("shard-0/dump.rdb"))
        .content(StandardCharsets.ISO_8859_1)
        .contains("saved-by-the-proxy");
  }

  @Test
  void overridesSurviveARestartUntilTheyAreRemoved() throws IOException {
    List<String> names =
        List.of("timeout", "maxclients", "slowlog-max-len", "backup-retention-grace");
    for (String name : names) {
      assertThat(Servers.call(cluster.proxy(), "CONFIG", "SET", name, "900").text())
          .isEqualTo("OK");
    }
    // A sentinel gets the proxy's entries together, so the last one proves that it has all.
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() ->
            Servers.call(cluster.sentinels().getFirst(), "SENTINEL", "SETTINGS")
                        .fields()
                        .get("slowlog-max-len")
                    instanceof Reply value
                && value.is("900"));
    cluster.restart(List.of("proxy-1"));
    try (RespClient client = cluster.connect()) {
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() -> assertThat(overrides(client)).containsAll(names));
      assertThat(setting(cluster.proxy(), "timeout")).isEqualTo("900");
      assertThat(setting(cluster.proxy(), "maxclients")).isEqualTo("900");
      assertThat(setting(cluster.masterOf(0), "timeout")).isEqualTo("0");
      for (String name : names) {
        client.require("CONFIG", "UNSET", name);
      }
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() -> {
            assertThat(overrides(client)).doesNotContainAnyElementsOf(names);
            assertThat(setting(cluster.proxy(), "timeout")).isEqualTo("0");
            for (Address copy : cluster.copies()) {
              assertThat(setting(copy, "slowlog-max-len")).isEqualTo("128");
            }
          });
    }
  }

  @Test
  void restartStartsADeadProxyOnce() {
    cluster.kill(cluster.state().members(ProcessRole.PROXY).getFirst());
    List<String> progress = new ArrayList<>();
    cluster.cluster().restart(List.of("proxy-1"), Timeout.whileProgressing(), progress::add);
    cluster.revive();
    assertThat(progress)
        .filteredOn(line -> line.contains("restarted"))
        .containsExactly("proxy-1 was not running and has been restarted");
  }

  private static Set<String> overrides(RespClient client) throws IOException {
    return client.call("CONFIG", "OVERRIDES").fields().keySet();
  }

  private static String setting(Address server, String name) throws IOException {
    return Servers.call(server, "CONFIG", "GET", name).fields().get(name).text();
  }

  @Test
  void aSentinelRemovesOverrides() throws IOException {
    Map<String, String> configured = Map.of("timeout", "0", "lua-time-limit", "5000");
    Address sentinel = cluster.sentinels().getFirst();
    for (String name : configured.keySet()) {
      assertThat(Servers.call(cluster.proxy(), "CONFIG", "SET", name, "901").text())
          .isEqualTo("OK");
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(Servers.call(sentinel, "CONFIG", "OVERRIDES").fields())
                .containsKeys("timeout", "busy-reply-threshold"));
    for (String name : configured.keySet()) {
      assertThat(Servers.call(sentinel, "CONFIG", "UNSET", name).text()).isEqualTo("OK");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> setting(cluster.proxy(), name).equals(configured.get(name)));
    }
  }
}
