package io.vedette.client;

import io.vedette.protocol.health.CertificateFailure;
import io.vedette.protocol.resp.Refusal;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Explains a failed connection attempt to the operator. */
public final class ConnectionFailure {
  /** Redis's refusal of a connection at {@code maxclients}. It has no error code of its own. */
  public static final Refusal MAX_CLIENTS = Refusal.error("max number of clients reached");

  private static final String OMIT_TLS = "omit --tls (for an import source, use redis://)";
  private static final String IF_PLAIN_PORT = "; if this is not a TLS port, " + OMIT_TLS;

  private ConnectionFailure() {}

  /** Returns whether the server was unreachable or silent, as opposed to rejecting the client. */
  public static boolean isUnresponsive(IOException failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof SocketException
          || at instanceof SocketTimeoutException
          || at instanceof UnknownHostException
          || at instanceof EOFException) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the failure with a message for the operator.
   *
   * @param inTls whether TCP had connected and the TLS handshake had begun
   */
  static IOException explained(IOException failure, boolean inTls) {
    String failureMessage = String.valueOf(failure.getMessage());
    return switch (failure) {
      case UnknownHostException _ -> new IOException("unknown host " + failureMessage, failure);
      case SSLException _ when inTls && isUnresponsive(failure) -> closedInHandshake(failure);
      case SSLException _ ->
          new IOException(
              CertificateFailure.explain(
                      failure, "server", "--cacert, or --from-cacert for an import source")
                  .orElseGet(() -> ofTls(failureMessage)),
              failure);
      case SocketTimeoutException _ when inTls ->
          new SocketTimeoutException("the TLS handshake timed out" + IF_PLAIN_PORT);
      case EOFException _, SocketException _ when inTls -> closedInHandshake(failure);
      default -> failure;
    };
  }

  private static IOException closedInHandshake(IOException failure) {
    return new IOException("connection closed during the TLS handshake" + IF_PLAIN_PORT, failure);
  }

  /** Explains a connection without TLS that the server has ended before its first reply. */
  static EOFException closedWithoutTls() {
    return new EOFException(
        "connection closed by server; if this is a TLS port, add --tls (for an import source, use rediss://)");
  }

  /** Explains a failure between the TLS handshake and the first reply. */
  static IOException beforeFirstAnswer(IOException failure) {
    return failure instanceof SocketException
        ? new IOException(
            "connection closed after the TLS handshake; the server may require a client"
                + " certificate",
            failure)
        : explained(failure, false);
  }

  private static String ofTls(String failureMessage) {
    if (failureMessage.contains("certificate_required")
        || failureMessage.contains("bad_certificate")) {
      return "the server requires a client certificate signed by a CA that it trusts ("
          + failureMessage
          + ")";
    }
    if (failureMessage.contains("Unsupported or unrecognized SSL message")) {
      return "the server does not use TLS on this port; " + OMIT_TLS;
    }
    return "TLS failed: " + failureMessage;
  }
}
