package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.protocol.topology.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests releasing the control port to a successor, which is played by an idle process. */
class TakeoverServerTest {
  private static final List<String> BIND = List.of("127.0.0.1");

  @TempDir private Path directory;
  private final List<String> sockets = new CopyOnWriteArrayList<>();
  private Endpoint control;
  private Process successor;

  @BeforeEach
  void choosePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      control = new Endpoint("127.0.0.1", free.getLocalPort());
    }
    successor = new ProcessBuilder("sleep", "60").start();
  }

  @AfterEach
  void endSuccessor() {
    successor.destroyForcibly();
  }

  private PeerAuthentication admission(boolean hasSecret) throws Exception {
    Path file = Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef");
    file.toFile().setReadable(false, false);
    file.toFile().setReadable(true, true);
    return PeerAuthentication.of(
        hasSecret ? file.toString() : "", Openness.UNLESS_SECRET, "db", BIND);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNewProcessTakesThePortAndTheOldOneReclaimsItIfTheNewOneDies(boolean hasSecret)
      throws Exception {
    PeerAuthentication admission = admission(hasSecret);
    try (ControlTransport old = ControlTransport.open(control, BIND, 1, admission)) {
      old.allowTakeover(sockets::add);
      assertThat(TakeoverClient.replace(control, BIND, admission, "door", successor.pid()))
          .contains(ProcessHandle.current());
      assertThat(sockets).containsExactly("door");
      assertThat(old.hasYielded()).isTrue();
      ControlTransport.open(control, BIND, 2, admission).close();
      successor.destroyForcibly();
      await().until(() -> !old.hasYielded());
      assertThatThrownBy(() -> ControlTransport.open(control, BIND, 3, admission))
          .hasMessageContaining("in use");
    }
  }

  @Test
  void aTakeoverNeedsARunningProcessThatAllowsIt() throws Exception {
    PeerAuthentication admission = admission(false);
    assertThat(TakeoverClient.replace(control, BIND, admission, "door", successor.pid())).isEmpty();
    try (ControlTransport old = ControlTransport.open(control, BIND, 1, admission)) {
      assertThatThrownBy(
              () -> TakeoverClient.replace(control, BIND, admission, "door", successor.pid()))
          .hasMessageContaining("stop it first");
      assertThat(old.hasYielded()).isFalse();
    }
  }
}
