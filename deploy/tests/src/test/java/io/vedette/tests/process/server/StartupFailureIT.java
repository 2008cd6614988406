package io.vedette.tests.process.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what each kind of process reports when it cannot start. */
class StartupFailureIT {
  private static final String STACK_FRAME = "\tat ";

  @ParameterizedTest
  @ValueSource(strings = {"server", "node", "proxy", "sentinel"})
  void anInternalErrorIsLoggedWithItsStackTrace(String role) throws IOException {
    // Akka refuses to start if its configuration names another version.
    RealTools.Output output = start(role, Servers.ports(3), "-Dakka.version=0");
    assertThat(output.text())
        .containsIgnoringCase("cannot start")
        .contains("does not match the provided config version", STACK_FRAME + "io.vedette.");
    assertThat(output.status()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"server", "node", "proxy", "sentinel"})
  void aPortInUseIsReportedInOneLine(String role) throws IOException {
    int port = Servers.ports(3);
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertIsShort(role, start(role, port, ""), "in use");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"server", "node", "proxy", "sentinel"})
  void anInvalidDirectiveIsReportedWithoutAStackTrace(String role) throws IOException {
    assertIsShort(role, start(role, Servers.ports(3), "", "--maxclients", "many"), "maxclients");
  }

  @Test
  void aMissingFileIsReportedWithTheReason() throws IOException {
    RealTools.Output output = start("server", Servers.ports(3), "", "--aclfile", "missing.acl");
    assertIsShort("server", output, "missing.acl: no such file");
  }

  private static void assertIsShort(String role, RealTools.Output output, String reason) {
    assertThat(output.text())
        .contains("vedette " + role + ": ", reason)
        .doesNotContain(STACK_FRAME);
    assertThat(output.status()).isEqualTo(1);
  }

  /** Runs a process until it exits. It uses three ports, and opens the first one at startup. */
  private static RealTools.Output start(String role, int port, String jvmOption, String... more)
      throws IOException {
    Path directory = TestDirectory.of("startup-failure");
    String member = "name a\ncontrol-port " + port + "\nsentinels 127.0.0.1:";
    String dir = "dir \"" + directory + "\"\n";
    String directives =
        switch (role) {
          case "server" -> dir + "port " + port;
          case "node" -> dir + member + (port + 1) + "\nport-base " + (port + 2);
          case "proxy" -> member + (port + 1) + "\nport " + (port + 2);
          default -> dir + member + port + "\nquorum 1\nport " + (port + 2);
        };
    Path file = Files.writeString(directory.resolve("a.conf"), "bind 127.0.0.1\n" + directives);
    List<String> command = new ArrayList<>(List.of("env", "VEDETTE_BUILD=never"));
    command.add("VEDETTE_JVM_OPTS=" + jvmOption);
    command.addAll(List.of(Launcher.ofCheckout().script(), role));
    if (!role.equals("server")) {
      command.add("--config");
    }
    command.add(file.toString());
    command.addAll(List.of(more));
    return RealTools.run(command);
  }
}
