package io.vedette.sentinel;

import io.netty.channel.EventLoop;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.socket.ReconnectingConnection;
import io.vedette.transport.Transport;

/**
 * An idle connection to a shard copy's RESP port that detects a crash of its process immediately.
 * When the process dies, the kernel closes the connection and refuses the next one.
 *
 * <p>Only the initial handshake is sent, and replies are discarded. Listeners run on the event
 * loop.
 */
final class LivenessConnection {
  /** Receives the state changes of a liveness connection. */
  interface Listener {
    void onOpened(Endpoint endpoint);

    void onClosed(Endpoint endpoint);

    void onRefused(Endpoint endpoint);
  }

  private final ReconnectingConnection connection;

  /**
   * @param greeting the handshake commands, whose replies are discarded
   */
  LivenessConnection(
      EventLoop loop, Transport transport, Endpoint endpoint, byte[] greeting, Listener listener) {
    connection =
        new ReconnectingConnection(
            loop, transport, endpoint, greeting, () -> _ -> {}, new Signs(endpoint, listener));
  }

  /** Connects, and stays connected until {@link #disconnect}. */
  void connect() {
    // Retries need not be frequent: the sentinel reconnects when the copy answers a health check.
    connection.openWithBackoff();
  }

  /** Closes the connection. The listener receives no further events. */
  void disconnect() {
    connection.close();
  }

  private record Signs(Endpoint endpoint, Listener listener)
      implements ReconnectingConnection.Listener {
    @Override
    public void onConnected(String localHost) {
      listener.onOpened(endpoint);
    }

    @Override
    public void closed() {
      listener.onClosed(endpoint);
    }

    @Override
    public void refused() {
      listener.onRefused(endpoint);
    }
  }
}
