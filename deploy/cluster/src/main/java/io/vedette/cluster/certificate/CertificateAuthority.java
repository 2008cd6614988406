package io.vedette.cluster.certificate;

import io.vedette.control.certificate.Der;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A private certificate authority (CA) that signs the certificates of one cluster. Keys use the
 * widely supported P-256 curve.
 */
final class CertificateAuthority {
  /** A certificate and its private key, in PEM format. */
  record Signed(String certificate, String key) {}

  /**
   * A CA outlasts its certificates, so that a renewal rarely changes the file that clients have.
   */
  private static final Duration EXTRA_VALIDITY = Duration.ofDays(3_650);

  private static final String NAME = "Vedette cluster authority";
  private static final String ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
  private static final Duration CLOCKS_DIFFER = Duration.ofHours(1);
  private static final int SERIAL_BITS = 127;

  /** The X.509 key usage of a CA: keyCertSign and cRLSign. */
  private static final byte[] CA_KEY_USAGE = Der.bits(1, new byte[] {0x06});

  private static final byte[] LEAF_KEY_USAGE = Der.bits(7, new byte[] {(byte) 0x80});

  private final SecureRandom random = new SecureRandom();
  private final Instant from = Instant.now().minus(CLOCKS_DIFFER);
  private final Duration validity;
  private final KeyPair keys;
  private final byte[] name;

  private CertificateAuthority(KeyPair keys, byte[] name, Duration validity) {
    this.name = name;
    this.keys = keys;
    this.validity = validity;
  }

  /** Creates a CA with a new key. */
  static CertificateAuthority create(Duration validity) throws GeneralSecurityException {
    KeyPair keys = newKeys();
    // Some clients keep only one of two trusted CAs that have the same name.
    String suffix = HexFormat.of().formatHex(id(keys.getPublic()), 0, 4);
    return new CertificateAuthority(keys, distinguished(NAME + " " + suffix), validity);
  }

  /** Returns the CA that has this certificate; empty if the key belongs to another one. */
  static Optional<CertificateAuthority> of(Signed own, Duration validity)
      throws GeneralSecurityException {
    X509Certificate certificate = parse(own.certificate);
    byte[] key = Base64.getMimeDecoder().decode(own.key.replaceAll("-----[A-Z ]+-----", ""));
    PrivateKey signing = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
    CertificateAuthority authority =
        new CertificateAuthority(
            new KeyPair(certificate.getPublicKey(), signing),
            certificate.getSubjectX500Principal().getEncoded(),
            validity);
    Signature check = Signature.getInstance("SHA256withECDSA");
    check.initVerify(certificate.getPublicKey());
    check.update(authority.name);
    return check.verify(authority.signature(authority.name))
        ? Optional.of(authority)
        : Optional.empty();
  }

  static X509Certificate parse(String pem) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
  }

  /** Returns when the certificates that this CA signs now expire. */
  Instant issuedUntil() {
    return from.plus(validity);
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /** Returns the CA's own certificate and private key. */
  Signed own() throws GeneralSecurityException {
    byte[] isAuthority = extension("2.5.29.19", true, Der.sequence(Der.yes()));
    return signed(
        name,
        keys,
        validity.plus(EXTRA_VALIDITY),
        List.of(isAuthority, extension("2.5.29.15", true, CA_KEY_USAGE)));
  }

  /**
   * Issues a certificate for server and client authentication, with a new key.
   *
   * @param addresses the subject's host names and IP addresses
   */
  Signed sign(String subject, List<String> addresses) throws GeneralSecurityException {
    List<byte[]> extensions = new ArrayList<>();
    extensions.add(extension("2.5.29.19", true, Der.sequence()));
    extensions.add(extension("2.5.29.15", true, LEAF_KEY_USAGE));
    extensions.add(
        extension(
            "2.5.29.37",
            false,
            Der.sequence(Der.name("1.3.6.1.5.5.7.3.1"), Der.name("1.3.6.1.5.5.7.3.2"))));
    if (!addresses.isEmpty()) {
      byte[][] names =
          addresses.stream().map(CertificateAuthority::alternative).toArray(byte[][]::new);
      extensions.add(extension("2.5.29.17", false, Der.sequence(names)));
    }
    return signed(distinguished(subject), newKeys(), validity, extensions);
  }

  private static byte[] alternative(String address) {
    if (address.matches("[0-9.]+|.*:.*")) {
      try {
        return Der.of(0x87, InetAddress.getByName(address).getAddress());
      } catch (UnknownHostException e) {
        throw new IllegalArgumentException(address + " is not a valid IP address", e);
      }
    }
    return Der.of(0x82, address.getBytes(StandardCharsets.US_ASCII));
  }

  private Signed signed(byte[] subject, KeyPair pair, Duration lifetime, List<byte[]> own)
      throws GeneralSecurityException {
    List<byte[]> extensions = new ArrayList<>(own);
    extensions.add(extension("2.5.29.14", false, Der.octets(id(pair.getPublic()))));
    extensions.add(extension("2.5.29.35", false, Der.sequence(Der.of(0x80, id(keys.getPublic())))));
    byte[] algorithm = Der.sequence(Der.name(ECDSA_WITH_SHA256));
    byte[] content =
        Der.sequence(
            Der.of(0xA0, Der.number(BigInteger.TWO)),
            Der.number(new BigInteger(SERIAL_BITS, random).add(BigInteger.ONE)),
            algorithm,
            name,
            Der.sequence(Der.time(from), Der.time(from.plus(lifetime))),
            subject,
            pair.getPublic().getEncoded(),
            Der.of(0xA3, Der.sequence(extensions.toArray(byte[][]::new))));
    byte[] certificate = Der.sequence(content, algorithm, Der.bits(0, signature(content)));
    return new Signed(pem("CERTIFICATE", certificate), pem(pair.getPrivate()));
  }

  private byte[] signature(byte[] content) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    return signature.sign();
  }

  private static byte[] id(PublicKey key) throws GeneralSecurityException {
    return MessageDigest.getInstance("SHA-1").digest(key.getEncoded());
  }

  private static byte[] extension(String id, boolean isCritical, byte[] value) {
    return isCritical
        ? Der.sequence(Der.name(id), Der.yes(), Der.octets(value))
        : Der.sequence(Der.name(id), Der.octets(value));
  }

  private static byte[] distinguished(String commonName) {
    return Der.sequence(Der.set(Der.sequence(Der.name("2.5.4.3"), Der.text(commonName))));
  }

  private static String pem(PrivateKey key) {
    return pem("PRIVATE KEY", key.getEncoded());
  }

  private static String pem(String kind, byte[] der) {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
  }
}
