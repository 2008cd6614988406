package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.BindAddress;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;

/**
 * Asks a running process on this machine to release its control port and share its other ports, so
 * that this process can replace it. The other side is {@link TakeoverServer}. Blocking.
 */
public final class TakeoverClient {
  private TakeoverClient() {}

  /**
   * Takes over the control address from the local process that has it.
   *
   * @param bind local addresses, on the first of which it listens
   * @param handoffSocket the path of this process's socket for client connection handoff; may be
   *     empty
   * @return that process, which serves its clients until it is stopped; empty if there is none
   * @throws IOException if it refuses; the message is for the operator
   */
  public static Optional<ProcessHandle> replace(
      Endpoint control, List<String> bind, PeerAuthentication peerAuth, String handoffSocket)
      throws IOException {
    return replace(control, bind, peerAuth, handoffSocket, ProcessHandle.current().pid());
  }

  static Optional<ProcessHandle> replace(
      Endpoint control,
      List<String> bind,
      PeerAuthentication peerAuth,
      String handoffSocket,
      long successor)
      throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(BindAddress.parse(bind.getFirst()).host(), control.port());
    try (MemberCall call = MemberCall.open(address, control, peerAuth)) {
      WireReader reply =
          new WireReader(call.request(ControlFrames.takeover(successor, handoffSocket)));
      if (reply.readByte() != ControlFrames.TAKEOVER_ACCEPTED) {
        throw new IOException("the process at " + control + " rejected the takeover request");
      }
      long pid = reply.readFixedLong();
      // The old process's port is free once that process closes the connection.
      call.awaitClose();
      return ProcessHandle.of(pid);
    } catch (ConnectException _) {
      return Optional.empty();
    } catch (ControlDialer.RefusedException e) {
      throw new IOException(
          "cannot take over from the process at " + control + ": " + e.getMessage(), e);
    } catch (SocketTimeoutException | EOFException e) {
      throw new IOException(
          "the process at " + control + " did not accept the takeover: stop it first", e);
    }
  }
}
