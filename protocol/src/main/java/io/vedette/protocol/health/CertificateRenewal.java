package io.vedette.protocol.health;

import java.util.Optional;

/** Decides when a TLS certificate needs renewal. */
public final class CertificateRenewal {
  /** The Prometheus alert rule for certificate expiry uses the same threshold. */
  public static final int WARNING_DAYS = 30;

  private CertificateRenewal() {}

  public static Optional<Problem> check(String process, long daysLeft) {
    return daysLeft < WARNING_DAYS
        ? Optional.of(
            ProblemCode.CERTIFICATE_EXPIRING.of(
                process,
                "the TLS certificate or CA of "
                    + process
                    + (daysLeft < 0 ? " has expired" : " has " + daysLeft + " days left")))
        : Optional.empty();
  }
}
