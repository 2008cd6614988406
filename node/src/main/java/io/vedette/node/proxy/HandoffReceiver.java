package io.vedette.node.proxy;

import io.netty.channel.unix.Socket;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.SocketHandoffChannel.Arrival;
import io.vedette.transport.SocketHandoffChannel.Listener;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the client connections that the previous proxy process hands off during a {@link
 * ProxyTakeover}. Runs on its own thread.
 */
final class HandoffReceiver {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  /** In which the other process has to begin. */
  private static final long BEGIN_MS = 10_000;

  private HandoffReceiver() {}

  /** Begins to expect them; ends when the other process has no more. */
  static void expect(Listener acceptor, ProxyPort port) {
    Thread.ofPlatform().daemon().name("arrivals").start(() -> take(acceptor, port));
  }

  private static void take(Listener acceptor, ProxyPort port) {
    int count = 0;
    try (acceptor) {
      Optional<SocketHandoffChannel> come = acceptor.await(BEGIN_MS);
      if (come.isPresent()) {
        try (SocketHandoffChannel way = come.get()) {
          for (Optional<Arrival> next = way.receive(); next.isPresent(); next = way.receive()) {
            count += adopt(next.get(), port) ? 1 : 0;
          }
        }
      }
      LOG.info("Received {} client connections from the previous proxy process", count);
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "Connection handoff from the previous proxy process failed after {} clients", count, e);
    }
  }

  /** One that cannot come over is no reason for the others to stay away. */
  private static boolean adopt(Arrival client, ProxyPort port) {
    try {
      port.adopt(client);
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.warn("Cannot take over a client connection from the previous proxy process", e);
      hangUp(client);
      return false;
    }
  }

  /** It would wait for ever. */
  private static void hangUp(Arrival client) {
    try {
      new Socket(client.descriptor()).close();
    } catch (IOException _) {
      // It is closed.
    }
  }
}
