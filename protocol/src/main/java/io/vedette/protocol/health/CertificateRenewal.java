package io.vedette.protocol.health;

import java.util.Optional;

/** Decides when a TLS certificate needs renewal. */
public final class CertificateRenewal {
  /** The Prometheus alert rule for certificate expiry uses the same threshold. */
  public static final int WARNING_DAYS = 30;

  static final String REMEDY =
      "run 'vedette certificates DIR --renew' on the directory of 'init', and copy each host's ca.crt, host.crt and host.key to it";

  private CertificateRenewal() {}

  public static Optional<Problem> check(String process, long daysLeft) {
    String title = "the TLS certificate or CA of " + process;
    if (daysLeft < 0) {
      return Optional.of(ProblemCode.CERTIFICATE_EXPIRED.of(process, title + " has expired"));
    }
    return daysLeft < WARNING_DAYS
        ? Optional.of(
            ProblemCode.CERTIFICATE_EXPIRING.of(process, title + " has " + daysLeft + " days left"))
        : Optional.empty();
  }
}
