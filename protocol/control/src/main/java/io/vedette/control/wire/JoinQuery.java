package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;

/**
 * Queries a cluster member on behalf of a process that has not joined yet. The member cannot
 * connect back to such a process, so it replies on the same connection. Blocking.
 */
public final class JoinQuery {
  /** The member does not take this process for one of its database; to ask again is of no use. */
  public static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    private RefusedException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private static final int TIMEOUT_MS = 3_000;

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
   * Asks.
   *
   * @param subject that the member {@linkplain PeerQueries#answer answers} for
   * @param isSecret whether it may be asked only where nobody else can read the answer
   * @throws IOException if there is no answer; the message names the cause for the operator
   */
  public String ask(Endpoint member, String subject, boolean isSecret) throws IOException {
    InetSocketAddress address = new InetSocketAddress(member.host(), member.port());
    if (address.isUnresolved()) {
      throw new UnknownHostException(member + ": unknown host");
    }
    try (MemberCall call = MemberCall.open(address, self, peerAuth, TIMEOUT_MS)) {
      if (isSecret && !call.isEncrypted()) {
        throw new IOException(
            member
                + ": cannot request confidential data over an unencrypted connection (set"
                + " control-secret-file)");
      }
      call.write(ControlFrames.inquiry(subject));
      WireReader reply = new WireReader(call.read());
      reply.readByte();
      reply.readFixedLong();
      boolean isAnswer = reply.readBoolean();
      String text = reply.readString();
      if (!isAnswer) {
        throw new IOException(member + ": " + text);
      }
      return text;
    } catch (MemberCall.RefusedException e) {
      throw new RefusedException(member + " rejected this process: " + e.getMessage(), e);
    } catch (SocketTimeoutException e) {
      throw new IOException(
          member
              + " did not reply in time; a firewall may be blocking the control port, or"
              + " the process may run an earlier release",
          e);
    } catch (EOFException | GeneralSecurityException e) {
      throw new IOException(member + " closed the connection", e);
    } catch (IOException e) {
      throw e.getMessage() != null && e.getMessage().startsWith(member.toString())
          ? e
          : new IOException(member + ": " + e.getMessage(), e);
    }
  }
}
