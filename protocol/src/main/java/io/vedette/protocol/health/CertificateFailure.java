package io.vedette.protocol.health;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;

/** The reasons why a TLS handshake rejects a certificate. */
public enum CertificateFailure {
  EXPIRED("has expired (renew it, or correct this machine's clock)"),
  NOT_YET_VALID("is not valid yet (compare the clocks of this machine and of the issuer)"),
  WRONG_NAME("does not list this host name (connect to a name that it lists)"),
  UNTRUSTED("is not signed by a trusted CA"),
  /** The peer has rejected the certificate of this process. */
  OWN_EXPIRED("has expired or is not valid yet (renew it, or correct the peer's clock)");

  private final String text;

  CertificateFailure(String text) {
    this.text = text;
  }

  /**
   * Explains why a handshake has failed; empty if a certificate is not the known reason.
   *
   * @param peer what to call the other side, such as "server"
   * @param caSetting the option or directive that names the trusted CAs
   */
  public static Optional<String> explain(Throwable failure, String peer, String caSetting) {
    return of(failure)
        .map(it ->
            (it == OWN_EXPIRED ? "this side" : "the " + peer)
                + "'s certificate "
                + it.text
                + (it == UNTRUSTED ? " (check " + caSetting + ")" : ""));
  }

  /** The innermost cause decides, because Java wraps a date error in a path validation error. */
  private static Optional<CertificateFailure> of(Throwable failure) {
    if (failure == null) {
      return Optional.empty();
    }
    return of(failure.getCause()).or(() -> Optional.ofNullable(classify(failure)));
  }

  private static CertificateFailure classify(Throwable failure) {
    String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    return switch (failure) {
      case CertificateExpiredException _ -> EXPIRED;
      case CertificateNotYetValidException _ -> NOT_YET_VALID;
      case CertPathBuilderException _, CertPathValidatorException _ -> UNTRUSTED;
      default -> {
        if (message.contains("no subject alternative") || message.contains("no name matching")) {
          yield WRONG_NAME;
        }
        yield message.contains("certificate_expired") ? OWN_EXPIRED : null;
      }
    };
  }
}
