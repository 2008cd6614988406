package io.vedette.sentinel;

import io.netty.channel.EventLoop;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.socket.ReconnectingConnection;
import io.vedette.transport.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * An idle connection to a shard copy's RESP port that detects a crash of its process immediately.
 * When the process dies, the kernel closes the connection with FIN and refuses the next one.
 *
 * <p>Only the initial handshake is sent. A running copy that has read it closes the connection with
 * RST. Listeners run on the event loop.
 */
final class LivenessConnection {
  /** Receives the state changes of a liveness connection. */
  interface Listener {
    void onOpened(Endpoint endpoint);

    void onClosed(Endpoint endpoint, LivenessEnd end);

    void onRefused(Endpoint endpoint);
  }

  private final ReconnectingConnection connection;

  /**
   * @param greeting the handshake commands, whose replies are discarded
   */
  LivenessConnection(
      EventLoop loop, Transport transport, Endpoint endpoint, byte[] greeting, Listener listener) {
    Signs signs = new Signs(endpoint, listener);
    connection =
        new ReconnectingConnection(loop, transport, endpoint, greeting, () -> signs::read, signs);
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

  private static final class Signs implements ReconnectingConnection.Listener {
    private final Endpoint endpoint;
    private final Listener listener;

    /** Whether the copy has answered the handshake, and nothing has happened since. */
    private boolean isIdle;

    Signs(Endpoint endpoint, Listener listener) {
      this.endpoint = endpoint;
      this.listener = listener;
    }

    /**
     * A copy at its client limit or in protected mode sends an error before it reads the handshake,
     * and therefore closes the connection with FIN.
     */
    void read(ByteBuffer bytes) {
      String replies = StandardCharsets.ISO_8859_1.decode(bytes).toString().strip();
      String last = replies.substring(replies.lastIndexOf('\n') + 1);
      isIdle =
          Stream.of(ErrorCode.ERR, ErrorCode.DENIED)
              .noneMatch(code -> last.startsWith("-" + code.prefix()));
    }

    @Override
    public void onConnected(String localHost) {
      isIdle = false;
      listener.onOpened(endpoint);
    }

    @Override
    public void onClosing() {
      isIdle = false;
    }

    @Override
    public void closed() {
      listener.onClosed(endpoint, isIdle ? LivenessEnd.FIN : LivenessEnd.OTHER);
    }

    @Override
    public void refused() {
      listener.onRefused(endpoint);
    }
  }
}
