package io.vedette.node.proxy;

import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.TakeoverClient;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.socket.HandoffReceiver;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.runtime.process.Systemd;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.SocketHandoffChannel.Listener;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.util.Optional;

/**
 * Replaces a running proxy process with a new one without downtime for clients.
 *
 * <pre>
 *   new process                                old process
 *   starts and requests the takeover           releases its control port; keeps serving
 *   learns the users, settings and masters,
 *   and connects to the masters
 *   listens on the same ports and receives
 *   all new connections; sends SIGTERM         hands off its client connections and exits
 * </pre>
 *
 * <p>If the new process exits before it listens, the old one reopens its control port.
 */
final class ProxyTakeover {
  /** How long to wait for connections to the masters. */
  private static final long MASTERS_MS = 20_000;

  private final ProcessHandle former;
  private final Optional<Listener> acceptor;

  private ProxyTakeover(ProcessHandle former, Optional<Listener> acceptor) {
    this.former = former;
    this.acceptor = acceptor;
  }

  /**
   * Requests a takeover from the running process.
   *
   * @return empty if none is running
   * @throws IOException with a message for the operator if it refuses
   */
  static Optional<ProxyTakeover> begin(ProxyConfig config, PeerAuthentication admission)
      throws IOException {
    Optional<Listener> acceptor = SocketHandoffChannel.open(Transport.best());
    String path = acceptor.map(open -> open.path().toString()).orElse("");
    Optional<ProcessHandle> former = Optional.empty();
    try {
      former = TakeoverClient.replace(config.control(), config.bind(), admission, path);
    } finally {
      if (former.isEmpty() && acceptor.isPresent()) {
        acceptor.get().close();
      }
    }
    return former.map(process -> new ProxyTakeover(process, acceptor));
  }

  /**
   * Starts accepting clients once the masters are connected.
   *
   * @throws IOException if that fails; the old process then keeps serving
   */
  void complete(ProxyPort port, ProxyHttpRoutes web) throws IOException {
    if (!port.awaitMasters(MASTERS_MS)) {
      throw new IOException(
          "takeover canceled: could not connect to all masters within "
              + MASTERS_MS / 1000
              + " s: process "
              + former.pid()
              + " keeps running");
    }
    port.listenForTakeover();
    web.listen(true);
    acceptor.ifPresent(open -> HandoffReceiver.expect(open, port));
    Systemd.notifyMainPid(System.getenv());
    former.destroy();
    port.markListening();
  }

  @Override
  public String toString() {
    return "process " + former.pid();
  }
}
