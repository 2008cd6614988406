package io.vedette.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.PrivateFile;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.protocol.topology.Endpoint;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostJoinTest {
  @TempDir private Path examples;
  @TempDir private Path data;
  @TempDir private Path installed;
  private Path configuration;

  @BeforeEach
  void installThePackage() throws IOException {
    Path example = Files.writeString(examples.resolve("node.conf"), "name node-1\ndir " + data);
    configuration = Files.copy(example, installed.resolve("node.conf"));
  }

  @Test
  void anUnusedExampleConfigurationMayBeReplaced() {
    assertThatCode(() -> HostJoin.requireUnused(configuration, examples))
        .doesNotThrowAnyException();
  }

  @Test
  void anEditedConfigurationIsKept() throws IOException {
    Files.writeString(configuration, "name node-7\ndir " + data);
    assertThatThrownBy(() -> HostJoin.requireUnused(configuration, examples))
        .hasMessageContaining("node.conf already exists");
  }

  @Test
  void anExampleConfigurationIsKeptIfItsDataDirectoryIsNotEmpty() throws IOException {
    Files.createDirectory(data.resolve("shard-0"));
    assertThatThrownBy(() -> HostJoin.requireUnused(configuration, examples))
        .hasMessageContaining(data + " contains data");
  }

  @Test
  void aSentinelIsNamedAfterItsHost() {
    assertThat(HostJoin.sentinelName("db4")).isEqualTo("sentinel-db4");
    assertThat(HostJoin.sentinelName("fd00::4")).isEqualTo("sentinel-fd00--4");
  }

  @Test
  void aRefusalNamesTheDatabaseOption() throws Exception {
    Path secret = data.resolve(HostPlan.SECRET);
    PrivateFile.writeSecret(secret);
    List<String> bind = List.of("127.0.0.1");
    Endpoint member;
    try (ServerSocket free = new ServerSocket(0)) {
      member = new Endpoint(bind.getFirst(), free.getLocalPort());
    }
    PeerAuthentication shop = PeerAuthentication.of(secret.toString(), Openness.NO, "shop", bind);
    HostJoin join = new HostJoin(data, "vedette", false);

    try (ControlTransport _ = ControlTransport.open(member, bind, 1, shop)) {
      assertThatThrownBy(() -> join.write(member.toString(), Optional.empty(), ""))
          .hasMessageContainingAll("another database", "--database");
    }
  }
}
