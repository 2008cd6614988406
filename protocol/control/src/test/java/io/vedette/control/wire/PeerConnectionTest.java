package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoop;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which handshake an outgoing connection uses, over loopback sockets. */
@Timeout(30)
class PeerConnectionTest {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final String OTHER_SECRET = "fedcba9876543210fedcba9876543210";
  private static final List<String> BIND = List.of("127.0.0.1");
  private static final ProcessIdentity SELF = new ProcessIdentity(new Endpoint("127.0.0.1", 1), 1);
  private static final int TLS_HANDSHAKE = 0x16;

  @TempDir private Path directory;
  private final EventLoop loop = Transport.NIO.newEventLoops(1, "test").next();
  private final AtomicInteger opened = new AtomicInteger();

  @AfterEach
  void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private PeerAuthentication auth(String secret, Openness openness) throws Exception {
    Path file = Files.writeString(Files.createTempFile(directory, "secret", ""), secret);
    return PeerAuthentication.of(secret.isEmpty() ? "" : file.toString(), openness, "db", BIND);
  }

  private static ServerSocket listen() throws IOException {
    ServerSocket socket = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(10_000);
    return socket;
  }

  private static Endpoint address(ServerSocket socket) {
    return new Endpoint("127.0.0.1", socket.getLocalPort());
  }

  private static Endpoint freeAddress() throws IOException {
    try (ServerSocket socket = listen()) {
      return address(socket);
    }
  }

  /** Keeps a connection to the peer in use until the test ends. */
  private void keepConnecting(Endpoint peer, PeerAuthentication auth) {
    PeerConnection connection =
        new PeerConnection(
            peer, SELF, auth, loop, Transport.NIO, opened::incrementAndGet, () -> PeerState.NEVER);
    Runnable use =
        () -> {
          connection.send(ControlFrames.pong());
          connection.tick();
        };
    loop.scheduleWithFixedDelay(use, 0, 10, TimeUnit.MILLISECONDS);
  }

  private static void closeTlsAttempt(ServerSocket peer) throws IOException {
    try (Socket attempt = peer.accept()) {
      assertThat(attempt.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
    }
  }

  private static MemberCall call(Endpoint peer, PeerAuthentication auth) throws IOException {
    return MemberCall.open(new InetSocketAddress(peer.host(), peer.port()), SELF.control(), auth);
  }

  @ParameterizedTest
  @EnumSource(names = {"YES", "NO"})
  void aResetDoesNotCauseAnAttemptWithoutTls(Openness openness) throws Exception {
    try (ServerSocket path = listen()) {
      keepConnecting(address(path), auth(SECRET, openness));
      closeTlsAttempt(path);
      closeTlsAttempt(path);
      assertThat(opened).hasValue(0);
    }
  }

  @Test
  void connectsWithoutEncryptionOnlyIfControlOpenAllowsIt() throws Exception {
    for (String peerSecret : List.of("", OTHER_SECRET, SECRET)) {
      Endpoint peer = freeAddress();
      boolean isShared = peerSecret.equals(SECRET);
      try (var _ = ControlTransport.open(peer, BIND, 2, auth(peerSecret, Openness.YES));
          MemberCall open = call(peer, auth(SECRET, Openness.YES))) {
        assertThat(open.isEncrypted()).isEqualTo(isShared);
        if (!isShared) {
          assertThatThrownBy(() -> call(peer, auth(SECRET, Openness.NO)))
              .isInstanceOf(ControlDialer.RefusedException.class)
              .hasMessageContaining(peerSecret.isEmpty() ? "no secret" : "different secret");
        }
      }
    }
  }

  @Test
  void rejectsAPeerWhoseAddressDiffersFromTheDialledAddress() throws Exception {
    PeerAuthentication auth = auth(SECRET, Openness.NO);
    Endpoint target = freeAddress();
    try (ControlTransport _ = ControlTransport.open(target, BIND, 2, auth);
        ServerSocket path = listen()) {
      keepConnecting(address(path), auth);
      try (Socket client = path.accept();
          Socket server = new Socket(target.host(), target.port())) {
        var _ =
            ForkJoinPool.commonPool()
                .submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
        client.getInputStream().transferTo(server.getOutputStream());
      }
      assertThat(opened).hasValue(0);
    }
  }

  @Test
  void aLateFirstFrameDoesNotReplaceANewerConnection() throws Exception {
    Endpoint peer = freeAddress();
    try (ControlTransport _ = ControlTransport.open(peer, BIND, 2, PeerAuthentication.ALL);
        MemberCall abandoned = call(peer, PeerAuthentication.ALL);
        MemberCall current = call(peer, PeerAuthentication.ALL)) {
      current.request(ControlFrames.ping());
      assertThatThrownBy(() -> abandoned.request(ControlFrames.ping()))
          .isInstanceOf(IOException.class);
      assertThat(current.request(ControlFrames.ping())).isEqualTo(ControlFrames.pong());
    }
  }

  @Test
  void replacingAControlConnectionResetsTheRelayedConnectionsOfItsHost() throws Exception {
    Endpoint peer = freeAddress();
    try (ControlTransport transport = ControlTransport.open(peer, BIND, 2, PeerAuthentication.ALL);
        ServerSocket akka = listen();
        Socket relayed = new Socket(peer.host(), peer.port())) {
      transport.relayRemotingTo((InetSocketAddress) akka.getLocalSocketAddress(), () -> {});
      relayed.getOutputStream().write(ControlFrames.REMOTING_PREFACE);
      relayed.setSoTimeout(10_000);
      try (Socket accepted = akka.accept();
          MemberCall first = call(peer, PeerAuthentication.ALL);
          MemberCall second = call(peer, PeerAuthentication.ALL)) {
        // A greeting alone replaces nothing: its sender may have meant to reach another process.
        assertThat(first.request(ControlFrames.ping())).isEqualTo(ControlFrames.pong());
        accepted.getOutputStream().write(7);
        assertThat(relayed.getInputStream().read()).isEqualTo(7);
        second.request(ControlFrames.ping());
        assertThatThrownBy(() -> relayed.getInputStream().read()).hasMessageContaining("reset");
      }
    }
  }

  @Test
  void bothSidesReportADifferentSecret() throws Exception {
    Endpoint peer = freeAddress();
    try (ControlTransport called =
        ControlTransport.open(peer, BIND, 2, auth(OTHER_SECRET, Openness.NO))) {
      keepConnecting(peer, auth(SECRET, Openness.NO));

      await()
          .untilAsserted(() -> {
            assertThat(SELF.database().problems(MonotonicClock.nowMs()))
                .anyMatch(it -> it.subject().equals(peer.toString()));
            assertThat(called.foreignPeerProblems())
                .singleElement()
                .asString()
                .contains("127.0.0.1", "different secret");
          });
    }
  }
}
