package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.BindAddress;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;

/**
 * Asks a running process on this machine to release its control port and share its other ports, so
 * that this process can replace it. The other side is {@link TakeoverServer}. Blocking.
 */
public final class TakeoverClient {
  private static final int TIMEOUT_MS = 3_000;

  private TakeoverClient() {}

  /**
   * Has the process of this machine that has a control address leave it, and share its other ports.
   *
   * @param bind local addresses, on the first of which it listens
   * @param acceptor where this process takes connections of clients; empty if it does not
   * @return that process, which serves its clients until it is told to end; empty if there is none
   * @throws IOException if it does not agree; the message is for the operator
   */
  public static Optional<ProcessHandle> replace(
      Endpoint control, List<String> bind, PeerAuthentication peerAuth, String acceptor)
      throws IOException {
    return replace(control, bind, peerAuth, acceptor, ProcessHandle.current().pid());
  }

  static Optional<ProcessHandle> replace(
      Endpoint control,
      List<String> bind,
      PeerAuthentication peerAuth,
      String acceptor,
      long successor)
      throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(BindAddress.parse(bind.getFirst()).host(), control.port());
    try (MemberCall call = MemberCall.open(address, control, peerAuth, TIMEOUT_MS)) {
      call.write(ControlFrames.succeed(successor, acceptor));
      WireReader agreed = new WireReader(call.read());
      if (agreed.readByte() != ControlFrames.YIELD) {
        throw new IOException("the process at " + control + " rejected the takeover request");
      }
      long pid = agreed.readFixedLong();
      // Its port is closed when it hangs up.
      call.awaitClose();
      return ProcessHandle.of(pid);
    } catch (ConnectException _) {
      return Optional.empty();
    } catch (MemberCall.RefusedException e) {
      throw new IOException(
          "cannot take over from the process at " + control + ": " + e.getMessage(), e);
    } catch (SocketTimeoutException | EOFException | GeneralSecurityException e) {
      throw new IOException(
          "the process at "
              + control
              + " does not support takeover (it may run an earlier release): stop it first",
          e);
    }
  }
}
