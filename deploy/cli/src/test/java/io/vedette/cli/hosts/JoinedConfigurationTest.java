package io.vedette.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.control.ProcessDescriptor;
import io.vedette.control.SharedConfiguration;
import io.vedette.protocol.topology.Endpoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinedConfigurationTest {
  private static final Path DIRECTORY = Path.of("/etc/vedette");

  private static List<String> joined(String host, String theirHost, String... lines) {
    SharedConfiguration theirs =
        new SharedConfiguration(theirHost, Path.of("/srv/db"), List.of(lines));
    return new JoinedConfiguration(theirs, host, DIRECTORY, "node-4", "").lines(List.of());
  }

  @Test
  void theZoneOfTheExistingHostIsNotCopied() {
    SharedConfiguration theirs =
        new SharedConfiguration("10.0.0.1", DIRECTORY, List.of("availability-zone a"));
    assertThat(
            new JoinedConfiguration(theirs, "10.0.0.4", DIRECTORY, "node-4", "rack 2")
                .lines(List.of()))
        .containsExactly("availability-zone \"rack 2\"");
    assertThatThrownBy(() -> joined("10.0.0.4", "10.0.0.1", "availability-zone a"))
        .hasMessageContaining("--zone");
  }

  @Test
  void copiesTheConfigurationExceptHostSpecificSettings() {
    assertThat(
            joined(
                "10.0.0.4",
                "10.0.0.1",
                "# a comment",
                "name node-1",
                "bind 10.0.0.1 127.0.0.1",
                "include /srv/db/closed.conf",
                "dir /var/lib/vedette/node",
                "maxmemory 4gb"))
        .containsExactly(
            "# a comment",
            "name node-4",
            "bind 10.0.0.4 127.0.0.1",
            "include /etc/vedette/closed.conf",
            "dir /var/lib/vedette/node",
            "maxmemory 4gb");
  }

  @Test
  void theClusterAnnounceIpOfTheExistingHostIsNotCopied() {
    assertThat(joined("10.0.0.4", "10.0.0.1", "cluster-announce-ip 192.0.2.1", "maxmemory 4gb"))
        .containsExactly("# cluster-announce-ip 192.0.2.1", "maxmemory 4gb");
  }

  @Test
  void theMappedPortsOfTheExistingHostAreNotCopied() {
    assertThat(
            joined("10.0.0.4", "10.0.0.1", "announce-port 30000", "proxy-announce-client-host a"))
        .containsExactly("# announce-port 30000", "# proxy-announce-client-host a");
  }

  @Test
  void aHostThatJoinsByNameSetsAnnounceHostToThatName() {
    assertThat(joined("db4", "db1", "bind * -::*", "announce-host db1"))
        .containsExactly("bind * -::*", "announce-host db4");
    assertThat(joined("db4", "10.0.0.1", "bind 10.0.0.1"))
        .containsExactly("bind * -::*", "announce-host db4");
  }

  @Test
  void doesNotReuseTheNameOfAnAbsentProcess() {
    Endpoint at = new Endpoint("10.0.0.1", 7000);
    assertThat(
            HostJoin.freeNumber(
                List.of(
                    new ProcessDescriptor("node", "node-2", at, at, true),
                    new ProcessDescriptor("node", "node-7", at, at, false),
                    new ProcessDescriptor("proxy", "front", at, at, true)),
                List.of("node", "proxy")))
        .isEqualTo(8);
  }

  @Test
  void aSentinelListsTheVotersAndItself() {
    List<String> lines =
        List.of(
            "name sentinel-1",
            "bind *",
            "announce-ip db1",
            "control-port 7",
            "sentinels db1:7",
            "quorum 1");
    List<Endpoint> voters = List.of(new Endpoint("db1", 7), new Endpoint("db2", 7));
    assertThat(
            new JoinedConfiguration(
                    new SharedConfiguration("db1", DIRECTORY, lines),
                    "db3",
                    DIRECTORY,
                    "sentinel-3",
                    "")
                .lines(voters))
        .containsExactly(
            "name sentinel-3",
            "bind *",
            "announce-ip db3",
            "control-port 7",
            "sentinels db1:7 db2:7 db3:7",
            "quorum 2");
  }
}
