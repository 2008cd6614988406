package io.vedette.sentinel.api;

import io.netty.channel.EventLoopGroup;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;

/** A Sentinel API on a free port, in front of a {@link FakeSentinel}. */
final class ApiFixture implements AutoCloseable {
  static final String ID = "b".repeat(40);
  private static final int ATTEMPTS = 20;

  final FakeSentinel sentinel = new FakeSentinel();
  final SentinelPort api;
  final int port;
  private final EventLoopGroup loops = Transport.NIO.newEventLoops(1, "test-api");

  ApiFixture(String password, int maxClients) throws IOException {
    int free = 0;
    SentinelPort opened = null;
    for (int attempt = 1; opened == null; attempt++) {
      free = freePort();
      SentinelPort next = create(free, password, maxClients);
      try {
        next.bind(List.of("127.0.0.1"), free);
        opened = next;
      } catch (IOException e) {
        // Another process has taken the port in the meantime.
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
    port = free;
    api = opened;
  }

  private static int freePort() throws IOException {
    try (ServerSocket probe = new ServerSocket(0)) {
      return probe.getLocalPort();
    }
  }

  private SentinelPort create(int at, String password, int maxClients) {
    return new SentinelPort(
        loops.next().next(),
        Transport.NIO,
        new ApiIdentity(
            "sentinel-1",
            ID,
            "vedette",
            new Endpoint("127.0.0.1", at),
            new Endpoint("127.0.0.1", 9100),
            4711,
            password,
            maxClients,
            Map.of("quorum", "2", "down-after-milliseconds", "1000")),
        sentinel,
        () -> 5_000,
        () -> 1_700_000_000_000L);
  }

  RespProbe connect() throws IOException {
    return new RespProbe(port);
  }

  @Override
  public void close() {
    api.close();
    loops.shutdownGracefully();
    sentinel.close();
  }
}
