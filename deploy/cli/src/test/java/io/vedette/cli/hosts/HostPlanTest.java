package io.vedette.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.certificate.LoadBalancerNames;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostPlanTest {
  private static final String INSTALLED = "/etc/vedette";
  private static final String DATA = "/var/lib/{host}";

  @TempDir private Path directory;

  private static HostPlan plan(boolean tls, String... hosts) {
    return new HostPlan(
        List.of(hosts),
        1,
        tls,
        "pass",
        INSTALLED,
        DATA,
        List.of(),
        DurabilityPreset.SAFE,
        Map.of(),
        new DatabaseName("mymaster"),
        KeyPlacement.DEFAULT);
  }

  private static HostPlan inZones(String... zones) {
    List<String> hosts = List.of("h1", "h2", "h3", "h4", "h5");
    return new HostPlan(
        hosts,
        1,
        false,
        "pass",
        INSTALLED,
        DATA,
        List.of(zones),
        DurabilityPreset.SAFE,
        Map.of(),
        new DatabaseName("mymaster"),
        KeyPlacement.DEFAULT);
  }

  @Test
  void noZoneGetsAMajorityOfTheSentinels() {
    HostPlan uneven = inZones("a", "a", "a", "b", "c");
    assertThat(uneven.sentinelHosts()).containsExactly("h1", "h4", "h5");
    assertThat(uneven.sentinel("h4"))
        .contains("availability-zone b", "quorum 2", "sentinels h1:36379 h4:36379 h5:36379");
    assertThat(uneven.node("h2")).contains("availability-zone a");
    assertThat(uneven.proxy("h5")).contains("availability-zone c");
    assertThat(inZones("a", "a", "b", "b", "c").sentinels()).isEqualTo(5);
    assertThat(HostOverview.of(uneven)).contains("also tolerates the loss of one zone");
    assertThat(HostOverview.of(inZones("a", "a", "b", "b", "b"))).contains("requires three zones");
    assertThatThrownBy(() -> inZones("a", "b", "c")).hasMessageContaining("each of the 5 hosts");
  }

  @Test
  void onlyThreeZonesReplaceTheFsyncOfEachWrite() {
    HostPlan three = inZones("a", "a", "b", "b", "c");
    assertThat(three.node("h1")).contains("appendfsync everysec");
    assertThat(HostOverview.of(three)).contains("do not wait for an fsync");

    for (HostPlan other : List.of(inZones("a", "a", "b", "b", "b"), inZones())) {
      assertThat(other.node("h1")).noneMatch(line -> line.startsWith("appendfsync"));
      assertThat(HostOverview.of(other)).contains("Writes wait for an fsync");
    }
  }

  @Test
  void announcesHostNamesAndBindsToIpAddresses() {
    assertThat(plan(false, "db1", "db2", "db3").node("db2"))
        .contains(
            "name node-2",
            "bind * -::*",
            "announce-host db2",
            "control-port 17000",
            "http-port 9121",
            "dir /var/lib/db2/node",
            "sentinels db1:36379 db2:36379 db3:36379",
            "control-secret-file /etc/vedette/control.secret");
    assertThat(plan(false, "fd00::1", "[fd00::2]", "10.0.0.3").sentinel("fd00::2"))
        .contains("bind fd00::2 ::1", "sentinels [fd00::1]:36379 [fd00::2]:36379 10.0.0.3:36379")
        .noneMatch(line -> line.startsWith("announce"));
  }

  @Test
  void plansAnOddNumberOfSentinels() {
    HostPlan four = plan(false, "a", "b", "c", "d");
    assertThat(four.sentinels()).isEqualTo(3);
    assertThat(four.hasSentinel("d")).isFalse();
    assertThat(four.sentinel("a")).contains("quorum 2", "nodes 4", "replicas 2");
    assertThat(plan(false, "a", "b").toleratesHostFailure()).isFalse();
    assertThat(HostOverview.of(plan(false, "a", "b"))).contains("requires three hosts");
    assertThat(plan(false, "localhost").sentinel("localhost")).contains("nodes 1", "replicas 0");
  }

  @Test
  void rejectsInvalidHostsAndShardCounts() {
    assertRefused("twice", "db1", "DB1");
    assertRefused("twice", "fd00::1", "fd00:0::1");
    assertRefused("not a valid", "db1", "");
    assertRefused("not a valid", "10.0.0.256", "10.0.0.2");
    assertRefused("not a valid", "db 1");
    assertRefused("cannot reach", "localhost", "db2");
    assertRefused("cannot reach", "127.0.0.1", "db2");
    assertThatThrownBy(() ->
            new HostPlan(
                List.of("a"),
                0,
                false,
                "",
                INSTALLED,
                DATA,
                List.of(),
                DurabilityPreset.SAFE,
                Map.of(),
                new DatabaseName("mymaster"),
                KeyPlacement.DEFAULT))
        .hasMessageContaining("--shards");
  }

  private static void assertRefused(String reason, String... hosts) {
    assertThatThrownBy(() -> plan(false, hosts))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void writesSecretsOwnerOnlyAndRefusesANonEmptyDirectory() throws IOException {
    HostWriter writer = new HostWriter(directory.resolve("new"), new LoadBalancerNames(List.of()));
    String told = writer.write(plan(true, "db1", "db2", "db3"));
    assertThat(told).contains("6379", "17000", "db1:26379 --tls").doesNotContain("pass\n");
    Path host = directory.resolve("new/db3");
    for (String secret : List.of("control.secret", "host.key", "node.conf", "sentinel.conf")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(host.resolve(secret))))
          .as(secret)
          .isEqualTo("rw-------");
    }
    assertThat(host.resolve("proxy.conf"))
        .content()
        .contains("port 0", "tls-port 6379", "include /etc/vedette/closed.conf");
    assertThatThrownBy(() -> writer.write(plan(true, "db1"))).hasMessageContaining("is not empty");
  }

  @Test
  void everyProcessGetsTheDatabaseNameAndTheProxyAReplicaPort() {
    HostPlan plan = plan(false, "a");
    assertThat(plan.node("a")).contains("database mymaster");
    assertThat(plan.sentinel("a")).contains("database mymaster");
    assertThat(plan.proxy("a")).contains("database mymaster", "proxy-replica-port 6390");
    assertThat(HostOverview.of(plan)).contains("6390", "--database mymaster");
  }

  @Test
  void theScrapeJobUsesHttpsOnlyWithTls() throws IOException {
    new HostWriter(directory.resolve("tls"), new LoadBalancerNames(List.of()))
        .write(plan(true, "a", "b"));
    new HostWriter(directory.resolve("plain"), new LoadBalancerNames(List.of()))
        .write(plan(false, "fd00::1"));

    assertThat(directory.resolve("tls/prometheus.yml"))
        .content()
        .contains("scheme: https", "ca_file: ca.crt", "'a:9123'", "'b:9122'")
        .doesNotContain("b:9123");
    assertThat(directory.resolve("plain/prometheus.yml"))
        .content()
        .contains("'[fd00::1]:9121'")
        .doesNotContain("https");
  }
}
