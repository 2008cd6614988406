package io.vedette.transport;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** Finds out whether another process listens on a port, without listening on it. */
public final class PortProbe {
  private static final int CONNECT_TIMEOUT_MS = 100;

  private PortProbe() {}

  /**
   * Checks that a port is free. On macOS, binding one address succeeds although another process
   * listens on all addresses, and the reverse. So the probe also tries to connect.
   *
   * @throws IOException if the port is in use, or this machine lacks the address
   */
  public static void requireFree(InetAddress address, int port) throws IOException {
    try (Socket probe = new Socket(Proxy.NO_PROXY)) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(address, port));
    }
    InetAddress local = address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address;
    // On any other address, the sidecar of a service mesh would accept the connection.
    if (local.isLoopbackAddress() && isAccepting(local, port)) {
      throw new BindException("Address already in use");
    }
  }

  static boolean isAccepting(InetAddress address, int port) {
    try (Socket probe = new Socket(Proxy.NO_PROXY)) {
      // A reset leaves no TIME_WAIT state on the port.
      probe.setSoLinger(true, 0);
      probe.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MS);
      // TCP connects a socket to itself if the kernel happens to give it this port.
      return probe.getLocalPort() != port;
    } catch (IOException _) {
      return false;
    }
  }
}
