package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.JoinQuery;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.file.OwnedFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentinelDiscoveryTest {
  private static final List<String> BIND = List.of("127.0.0.1");
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final List<Endpoint> SENTINELS =
      List.of(new Endpoint("10.0.0.1", 36_379), new Endpoint("::1", 36_379));

  /** No test connects to this address. */
  private static final Endpoint SELF = new Endpoint("127.0.0.1", 1);

  @TempDir private Path directory;
  private Endpoint member;

  @BeforeEach
  void choosePort() throws Exception {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      member = new Endpoint("127.0.0.1", free.getLocalPort());
    }
  }

  private PeerAuthentication admission(String secret, String database) throws Exception {
    Path file = Files.writeString(directory.resolve(secret), secret);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    return PeerAuthentication.of(file.toString(), Openness.UNLESS_SECRET, database, BIND);
  }

  private ControlTransport openMember() throws Exception {
    ControlTransport wire = ControlTransport.open(member, BIND, 1, admission(SECRET, "db"));
    wire.queries()
        .answer(
            SentinelDiscovery.SUBJECT,
            requester -> CompletableFuture.completedFuture("10.0.0.1:36379 [::1]:36379"));
    return wire;
  }

  private List<Endpoint> search(String secret, String database) throws Exception {
    return new SentinelDiscovery(
            new JoinQuery(SELF, admission(secret, database)),
            Optional.of(name -> new OwnedFile(directory.resolve(name), DiskStep.NONE)))
        .find(List.of(member));
  }

  @Test
  void aMemberCanReopenItsPortAtOnce() throws Exception {
    PeerAuthentication admission = admission(SECRET, "db");
    assertThatNoException()
        .isThrownBy(() -> {
          for (int i = 0; i < 200; i++) {
            ControlTransport.open(member, BIND, i, admission).close();
          }
        });
  }

  @Test
  void discoversFromAnyMemberAndRemembersTheResult() throws Exception {
    try (ControlTransport _ = openMember()) {
      assertThat(search(SECRET, "db")).isEqualTo(SENTINELS);
    }
    assertThat(search(SECRET, "db")).isEqualTo(SENTINELS);
  }

  @Test
  void aRefusalIncludesItsReason() throws Exception {
    try (ControlTransport _ = openMember()) {
      assertThatThrownBy(() -> search("fedcba9876543210fedcba9876543210", "db"))
          .hasMessageContaining(member.toString())
          .hasMessageContaining("a different secret (check control-secret-file)");
      assertThatThrownBy(() -> search(SECRET, "other")).hasMessageContaining("another database");
    }
  }

  @Test
  void aHostWithoutAPortExpandsToTheDefaultPorts() throws Exception {
    assertThat(SentinelDiscovery.members(List.of("db1", "db2:7", "::1", "[::1]:7")))
        .hasSize(8)
        .contains(
            new Endpoint("db1", 17_000),
            new Endpoint("db2", 7),
            new Endpoint("::1", 36_379),
            new Endpoint("::1", 7));
    assertThatThrownBy(() -> SentinelDiscovery.members(List.of("db1:x")))
        .hasMessageContaining("'join'");
  }
}
