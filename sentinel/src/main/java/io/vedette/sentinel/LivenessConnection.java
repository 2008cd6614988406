package io.vedette.sentinel;

import io.netty.channel.EventLoop;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.socket.ReconnectingConnection;
import io.vedette.transport.Transport;

/**
 * A connection to a copy's RESP port that notices the death of its process: the kernel closes it at
 * that instant, and refuses the next one. Nothing but a greeting is ever sent, and what comes back
 * is thrown away. Listeners are called on the event loop.
 */
final class LivenessConnection {
  /** What a tripwire notices. */
  interface Listener {
    void onOpened(Endpoint endpoint);

    void onClosed(Endpoint endpoint);

    void onRefused(Endpoint endpoint);
  }

  private final ReconnectingConnection connection;

  /**
   * @param greeting commands that say who is there; their replies are thrown away
   */
  LivenessConnection(
      EventLoop loop, Transport transport, Endpoint endpoint, byte[] greeting, Listener listener) {
    connection =
        new ReconnectingConnection(
            loop, transport, endpoint, greeting, () -> _ -> {}, new Signs(endpoint, listener));
  }

  /** Connects, and stays connected until {@link #cut}. */
  void stretch() {
    connection.open();
  }

  /** Closes the connection; the listener hears no more. */
  void cut() {
    connection.close();
  }

  private record Signs(Endpoint endpoint, Listener listener)
      implements ReconnectingConnection.Listener {
    @Override
    public void opened(String localHost) {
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
