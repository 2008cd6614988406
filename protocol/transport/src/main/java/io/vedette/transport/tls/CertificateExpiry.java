package io.vedette.transport.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When the TLS certificates of a process stop working.
 *
 * @param own the earliest expiry among the certificates that the process presents
 * @param authority the expiry of the trusted CA that signed them; empty if none did
 */
public record CertificateExpiry(Instant own, Optional<Instant> authority) {
  /**
   * @param chains the chains that the process presents, each starting with its own certificate
   */
  static CertificateExpiry of(List<X509Certificate[]> chains, List<X509Certificate> trusted) {
    return new CertificateExpiry(
        chains.stream()
            .flatMap(Stream::of)
            .map(CertificateExpiry::end)
            .min(Comparator.naturalOrder())
            .orElseThrow(),
        chains.stream()
            .flatMap(chain ->
                trusted.stream()
                    .filter(ca -> hasSigned(ca, chain[chain.length - 1]))
                    .map(CertificateExpiry::end)
                    .max(Comparator.naturalOrder())
                    .stream())
            .min(Comparator.naturalOrder()));
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
    if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /** Returns the days until a certificate or its CA expires; negative if one has expired. */
  public double daysLeft(Instant now) {
    Instant first = authority.filter(own::isAfter).orElse(own);
    return Duration.between(now, first).toSeconds() / (double) Duration.ofDays(1).toSeconds();
  }
}
