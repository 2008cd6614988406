package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;

/**
 * Queries a cluster member on behalf of a process that has not joined yet. The member cannot
 * connect back to such a process, so it replies on the same connection. Blocking.
 */
public final class JoinQuery {
  /** The member has another secret or database, so a retry does not help. */
  public static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    private RefusedException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private final Endpoint self;
  private final PeerAuthentication peerAuth;

  /**
   * @param self the control address that this process has, or will have
   */
  public JoinQuery(Endpoint self, PeerAuthentication peerAuth) {
    this.self = self;
    this.peerAuth = peerAuth;
  }

  /**
   * Sends a query and returns the reply.
   *
   * @param subject that the member {@linkplain PeerQueries#answer answers} for
   * @param isSecret whether the reply is confidential and requires an encrypted connection
   * @throws IOException if there is no answer; the message names the cause for the operator
   */
  public String ask(Endpoint member, String subject, boolean isSecret) throws IOException {
    InetSocketAddress address = new InetSocketAddress(member.host(), member.port());
    if (address.isUnresolved()) {
      throw new UnknownHostException(member + ": unknown host");
    }
    try (MemberCall call = MemberCall.open(address, self, peerAuth)) {
      if (isSecret && !call.isEncrypted()) {
        throw new IOException(
            member
                + ": cannot request confidential data over an unencrypted connection (set"
                + " control-secret-file)");
      }
      WireReader reply = new WireReader(call.request(ControlFrames.inquiry(subject)));
      reply.readByte();
      reply.readFixedLong();
      boolean isAnswer = reply.readBoolean();
      String text = reply.readString();
      if (!isAnswer) {
        throw new IOException(member + ": " + text);
      }
      return text;
    } catch (ControlDialer.RefusedException e) {
      throw new RefusedException(member + " rejected this process: " + e.getMessage(), e);
    } catch (SocketTimeoutException e) {
      throw new IOException(
          member + " did not reply in time; a firewall may be blocking the control port", e);
    } catch (EOFException e) {
      throw new IOException(member + " closed the connection", e);
    } catch (IOException e) {
      throw e.getMessage() != null && e.getMessage().startsWith(member.toString())
          ? e
          : new IOException(member + ": " + e.getMessage(), e);
    }
  }
}
