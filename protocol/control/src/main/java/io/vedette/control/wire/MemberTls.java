package io.vedette.control.wire;

import io.vedette.control.wire.MemberSecrets.Secret;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Mutual TLS between the processes of a database, for traffic that does not use {@link
 * ControlFrames}. Each side presents a {@link MemberCertificate} made with the first secret and
 * trusts certificates made with any of the secrets. Thread-safe.
 */
public final class MemberTls {
  private static final String[] PROTOCOLS = {"TLSv1.3"};

  /** Else a caller makes keys for two, of which one is thrown away. */
  private static final String[] GROUPS = {"x25519"};

  /** A connection begins with a record whose first two bytes are these. */
  private static final byte[] RECORD = {0x16, 0x03};

  /** Those two, a version, and the length of what follows in two bytes. */
  static final int RECORD_HEADER_BYTES = 5;

  /** Longest first record of a member; it has one certificate and few extensions to speak of. */
  static final int MAX_RECORD_BYTES = 1 << 12;

  private static final int CALLER_BYTES = 24;

  private final SecretFile file;
  private MemberSecrets current;
  private SSLContext context;

  MemberTls(SecretFile file) {
    this.file = file;
  }

  /**
   * One end of a new connection.
   *
   * @param isCaller whether this process has dialled
   */
  public SSLEngine engine(boolean isCaller) throws GeneralSecurityException {
    MemberSecrets secrets = file.secrets();
    SSLEngine engine = context(secrets).createSSLEngine();
    engine.setUseClientMode(isCaller);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setNamedGroups(GROUPS);
    if (isCaller) {
      parameters.setServerNames(List.of(new SNIHostName(caller(secrets.first()))));
    } else {
      parameters.setNeedClientAuth(true);
    }
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** A new one for other secrets: what was agreed upon by the former ones is not resumed. */
  private synchronized SSLContext context(MemberSecrets secrets) throws GeneralSecurityException {
    if (secrets != current) {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair keys = generator.generateKeyPair();
      X509Certificate certificate = MemberCertificate.create(keys, secrets.first());
      SSLContext next = SSLContext.getInstance("TLS");
      next.init(
          new KeyManager[] {new Shown(certificate, keys.getPrivate())},
          new TrustManager[] {new TrustedCertificates(file)},
          null);
      context = next;
      current = secrets;
    }
    return context;
  }

  /**
   * What a member calls the one whom it dials, in the clear. Nothing more follows from it than that
   * the caller may go on to prove himself, so that strangers do not get as far as that.
   */
  private static String caller(Secret secret) {
    byte[] mac = MemberSecrets.mac(secret.key(), MemberSecrets.utf8("caller"));
    return HexFormat.of().formatHex(mac, 0, CALLER_BYTES);
  }

  /** Whether a connection that begins so is one of TLS. */
  static boolean isRecord(byte[] start) {
    return start[0] == RECORD[0] && start[1] == RECORD[1];
  }

  /** Returns whether a connection's first TLS record names a secret of this database. */
  boolean isMembers(byte[] record) {
    String text = new String(record, StandardCharsets.ISO_8859_1);
    return file.secrets().all().stream().anyMatch(secret -> text.contains(caller(secret)));
  }

  /** The certificate that this process shows, whatever it is asked for. */
  private static final class Shown extends X509ExtendedKeyManager {
    private static final String ALIAS = "member";

    private final X509Certificate certificate;
    private final PrivateKey key;

    Shown(X509Certificate certificate, PrivateKey key) {
      this.certificate = certificate;
      this.key = key;
    }

    private static String alias(String keyType) {
      return keyType.equals("EC") ? ALIAS : null;
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
      return List.of(types).contains("EC") ? ALIAS : null;
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
      return alias(type);
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return chooseEngineClientAlias(types, issuers, null);
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return alias(type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return new X509Certificate[] {certificate};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }

  /**
   * Trusts only certificates created with a secret that is currently in the file. No CA is used.
   */
  private static final class TrustedCertificates extends X509ExtendedTrustManager {
    private final SecretFile file;

    TrustedCertificates(SecretFile file) {
      this.file = file;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
      if (chain.length != 1 || !MemberCertificate.isOfMember(chain[0], file.secrets())) {
        throw new CertificateException(
            "the certificate was not issued by a member of this database");
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
