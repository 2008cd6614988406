package io.vedette.node.proxy.socket;

import io.netty.channel.unix.Socket;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.SocketHandoffChannel.Arrival;
import io.vedette.transport.SocketHandoffChannel.Listener;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the client connections that the previous proxy process hands off during a {@code
 * ProxyTakeover}. Runs on its own thread.
 */
public final class HandoffReceiver {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  /** How long to wait for the old process to connect. */
  private static final long BEGIN_MS = 10_000;

  private HandoffReceiver() {}

  /** Starts a thread that receives connections until the old process has none left. */
  public static void expect(Listener acceptor, ProxyPort port) {
    Thread.ofPlatform().daemon().name("arrivals").start(() -> take(acceptor, port));
  }

  private static void take(Listener acceptor, ProxyPort port) {
    int count = 0;
    try (acceptor) {
      Optional<SocketHandoffChannel> acceptedChannel = acceptor.await(BEGIN_MS);
      if (acceptedChannel.isPresent()) {
        try (SocketHandoffChannel way = acceptedChannel.get()) {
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

  /** Adopts one connection. A failure does not affect the others. */
  private static boolean adopt(Arrival client, ProxyPort port) {
    try {
      port.adopt(client);
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.warn("Cannot take over a client connection from the previous proxy process", e);
      closeConnection(client);
      return false;
    }
  }

  /** Closes a connection that was not adopted, so that its client does not hang. */
  private static void closeConnection(Arrival client) {
    try {
      new Socket(client.descriptor()).close();
    } catch (IOException _) {
      // The socket is closed regardless.
    }
  }
}
