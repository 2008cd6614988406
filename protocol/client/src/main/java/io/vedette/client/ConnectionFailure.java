package io.vedette.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Explains a failed connection attempt to the operator. */
public final class ConnectionFailure {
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
      case SSLException _ -> new IOException(ofTls(failureMessage), failure);
      case SocketTimeoutException timeout -> timeout;
      case EOFException _, SocketException _ when inTls ->
          new IOException(
              "connection closed during the TLS handshake; check that this is a TLS port", failure);
      default -> failure;
    };
  }

  /** Explains a failure between the TLS handshake and the first reply. */
  static IOException beforeFirstAnswer(IOException failure) {
    return failure instanceof SocketException
        ? new IOException(
            "connection closed after the TLS handshake; the server may require a client"
                + " certificate",
            failure)
        : explained(failure, true);
  }

  private static String ofTls(String failureMessage) {
    if (failureMessage.contains("certification path") || failureMessage.contains("PKIX")) {
      return "the server's certificate is not signed by a trusted CA (check --cacert, or"
          + " --from-cacert for an import source)";
    }
    if (failureMessage.contains("certificate_required")
        || failureMessage.contains("bad_certificate")) {
      return "the server requires a client certificate signed by a CA that it trusts ("
          + failureMessage
          + ")";
    }
    if (failureMessage.contains("Unsupported or unrecognized SSL message")) {
      return "the server does not use TLS on this port";
    }
    return "TLS failed: " + failureMessage;
  }
}
