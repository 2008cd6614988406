package io.vedette.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.socket.ReconnectingConnection;
import io.vedette.transport.CpuList;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LivenessConnectionTest {
  private static final byte[] GREETING = "HELLO THERE\r\n".getBytes(StandardCharsets.US_ASCII);

  private final EventLoopGroup loops = Transport.NIO.newEventLoops(1, "test-tripwire");
  private final BlockingQueue<String> noticed = new LinkedBlockingQueue<>();
  private final List<String> all = new CopyOnWriteArrayList<>();
  private ServerSocket server;
  private LivenessConnection livenessConnection;

  @BeforeEach
  void listen() throws IOException {
    listen(loops, Transport.NIO);
  }

  private void listen(EventLoopGroup group, Transport transport) throws IOException {
    server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    livenessConnection =
        new LivenessConnection(
            group.next(),
            transport,
            new Endpoint("127.0.0.1", server.getLocalPort()),
            GREETING,
            new LivenessConnection.Listener() {
              @Override
              public void onOpened(Endpoint endpoint) {
                notice("opened");
              }

              @Override
              public void onClosed(Endpoint endpoint, LivenessEnd end) {
                notice(end == LivenessEnd.FIN ? "fin" : "closed");
              }

              @Override
              public void onRefused(Endpoint endpoint) {
                notice("refused");
              }
            });
  }

  private void notice(String what) {
    all.add(what);
    noticed.add(what);
  }

  @AfterEach
  void end() throws IOException {
    livenessConnection.disconnect();
    server.close();
    loops.shutdownGracefully();
  }

  private String next() throws InterruptedException {
    return noticed.poll(60, TimeUnit.SECONDS);
  }

  @Test
  void sendsOnlyTheHandshake() throws Exception {
    livenessConnection.connect();
    try (Socket peer = server.accept()) {
      assertThat(next()).isEqualTo("opened");
      assertThat(peer.getInputStream().readNBytes(GREETING.length)).isEqualTo(GREETING);
      peer.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(peer.getInputStream().available()).isZero();
    }
  }

  @Test
  void reportsAResetAsClosedAndReconnectsWithBackoff() throws Exception {
    long startNs = System.nanoTime();
    livenessConnection.connect();
    try (Socket peer = server.accept()) {
      assertThat(next()).isEqualTo("opened");
      server.close();
      peer.setSoLinger(true, 0);
    }
    assertThat(next()).isEqualTo("closed");
    for (int i = 0; i < 4; i++) {
      assertThat(next()).isEqualTo("refused");
    }
    assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)).isGreaterThan(800);
  }

  @ParameterizedTest
  @CsvSource({
    "+OK, false, fin",
    "-NOAUTH Authentication required., false, fin",
    "+OK, true, closed",
    "'', false, closed",
    "-ERR max number of clients reached, false, closed",
    "-DENIED protected mode, false, closed"
  })
  void reportsAFinOnlyOnAnIdleConnection(String reply, boolean resets, String expected)
      throws Exception {
    server.close();
    for (Transport wanted : Stream.of(Transport.values()).filter(Transport::isAvailable).toList()) {
      Transport.Loops started = wanted.startEventLoops(1, "test-fin", CpuList.ANY);
      try {
        listen(started.group(), started.transport());
        livenessConnection.connect();
        try (ServerSocket port = server;
            Socket peer = port.accept()) {
          peer.getInputStream().readNBytes(GREETING.length);
          peer.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
          peer.setSoLinger(resets, 0);
        }
        assertThat(List.of(next(), next())).as("%s", wanted).containsExactly("opened", expected);
      } finally {
        livenessConnection.disconnect();
        started.group().shutdownGracefully(0, 0, TimeUnit.SECONDS).await();
        noticed.clear();
      }
    }
    listen();
  }

  @Test
  void recognizesARefusalInEveryLocale() {
    ConnectException refused = new ConnectException("Verbindungsaufbau abgelehnt");
    assertThat(ReconnectingConnection.isRefusal(Transport.NIO, refused, 1)).isTrue();
    assertThat(
            ReconnectingConnection.isRefusal(Transport.NIO, refused, TimeUnit.SECONDS.toNanos(1)))
        .isFalse();
    assertThat(ReconnectingConnection.isRefusal(Transport.NIO, new ConnectTimeoutException(), 1))
        .isFalse();
    assertThat(ReconnectingConnection.isRefusal(Transport.NIO, new NoRouteToHostException(), 1))
        .isFalse();
  }

  @Test
  void aLocalErrorOfANativeTransportIsNoRefusal() {
    for (String error :
        List.of("(-1): Operation not permitted", "(-99): Cannot assign requested address")) {
      ConnectException cause = new ConnectException("connect(..) failed with error" + error);
      assertThat(ReconnectingConnection.isRefusal(Transport.EPOLL, cause, 1)).as(error).isFalse();
    }
  }

  @Test
  void recognizesARefusalOnEveryAvailableTransport() throws Exception {
    server.close();
    for (Transport wanted : Stream.of(Transport.values()).filter(Transport::isAvailable).toList()) {
      Transport.Loops started = wanted.startEventLoops(1, "test-refusal", CpuList.ANY);
      try {
        Throwable cause =
            started
                .transport()
                .connector(started.group())
                .handler(new ChannelInboundHandlerAdapter())
                .connect(server.getLocalSocketAddress())
                .await()
                .cause();
        assertThat(ReconnectingConnection.isRefusal(started.transport(), cause, 1))
            .as("%s: %s", wanted, cause)
            .isTrue();
      } finally {
        started.group().shutdownGracefully();
      }
    }
  }

  @Test
  void aPortThatComesBackIsFoundAgain() throws Exception {
    int port = server.getLocalPort();
    server.close();
    livenessConnection.connect();
    assertThat(next()).isEqualTo("refused");
    server = new ServerSocket(port, 8, InetAddress.getLoopbackAddress());
    await().until(() -> all.contains("opened"));
  }

  @Test
  void aLocalDisconnectReportsNoEvent() throws Exception {
    livenessConnection.connect();
    try (Socket peer = server.accept()) {
      assertThat(next()).isEqualTo("opened");
      livenessConnection.disconnect();
      while (peer.getInputStream().read() >= 0) {
        // Discard the handshake and wait for the end of the stream.
      }
    }
    assertThat(all).containsExactly("opened");
  }
}
