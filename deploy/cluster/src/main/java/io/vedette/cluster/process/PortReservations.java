package io.vedette.cluster.process;

import java.io.Closeable;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;

/**
 * Reserves TCP ports for processes that are not yet listening, across all users and directories of
 * the machine. A reservation binds the UDP port with the same number. Vedette does not otherwise
 * use that port, and the kernel releases it when the holder exits.
 */
public final class PortReservations implements Closeable {
  private final Map<Integer, DatagramSocket> held = new HashMap<>();

  /** Reserves the port. Returns false if another owner has reserved it. */
  boolean claim(int port) {
    if (held.containsKey(port)) {
      return true;
    }
    try {
      held.put(
          port, new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
      return true;
    } catch (BindException _) {
      return false;
    } catch (SocketException _) {
      // No socket could be created, but the port may still be free.
      return true;
    }
  }

  /** Releases all reservations. */
  @Override
  public void close() {
    held.values().forEach(DatagramSocket::close);
    held.clear();
  }
}
