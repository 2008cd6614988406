package io.vedette.control.wire;

import io.vedette.control.certificate.Der;
import io.vedette.control.wire.MemberSecrets.Secret;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;

/**
 * Creates and verifies self-signed TLS certificates that prove knowledge of a cluster secret. The
 * subject name is a MAC of the public key, which only members can compute, and the TLS handshake
 * proves possession of the private key. A captured certificate is therefore useless to an attacker.
 */
final class MemberCertificate {
  private static final String ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
  private static final String COMMON_NAME = "2.5.4.3";

  /**
   * The nominal validity period. Dates are not checked: a certificate is valid while its secret is
   * in {@code control-secret-file}.
   */
  private static final Duration VALIDITY = Duration.ofDays(36_500);

  private MemberCertificate() {}

  /** Creates the certificate for a P-256 key pair. */
  static X509Certificate create(KeyPair keys, Secret secret) throws GeneralSecurityException {
    byte[] algorithm = Der.sequence(Der.name(ECDSA_WITH_SHA256));
    byte[] name =
        Der.sequence(
            Der.set(
                Der.sequence(Der.name(COMMON_NAME), Der.text(proof(keys.getPublic(), secret)))));
    Instant from = Instant.EPOCH;
    byte[] content =
        Der.sequence(
            Der.number(BigInteger.ONE),
            algorithm,
            name,
            Der.sequence(Der.time(from), Der.time(from.plus(VALIDITY))),
            name,
            keys.getPublic().getEncoded());
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    byte[] certificate = Der.sequence(content, algorithm, Der.bits(0, signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(certificate));
  }

  /** Returns whether the certificate was created with one of the secrets. */
  static boolean isMemberCertificate(X509Certificate certificate, MemberSecrets secrets) {
    String name = certificate.getSubjectX500Principal().getName();
    boolean found = false;
    for (Secret secret : secrets.all()) {
      byte[] expected = MemberSecrets.utf8("CN=" + proof(certificate.getPublicKey(), secret));
      found |= MessageDigest.isEqual(expected, MemberSecrets.utf8(name));
    }
    return found;
  }

  private static String proof(PublicKey key, Secret secret) {
    return HexFormat.of()
        .formatHex(
            MemberSecrets.mac(secret.key(), MemberSecrets.utf8("certificate"), key.getEncoded()));
  }
}
