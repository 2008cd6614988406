package io.vedette.control.wire;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.vedette.control.wire.MemberSecrets.Secret;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Mutual TLS 1.3 between the processes of a database, for control connections and Akka remoting.
 * Each side presents a {@link MemberCertificate} and trusts certificates made with any of the
 * secrets. Uses BoringSSL where it is available, and the JDK otherwise. Thread-safe.
 *
 * <p>The server name (SNI) in a ClientHello is derived from the secret and differs between the two
 * protocols. It lets the control port dispatch a connection, and reject a stranger, before any key
 * exchange. It is sent unencrypted, so it does not authenticate the client.
 */
public final class MemberTls {
  /** The type, version and length of a TLS record. */
  static final int RECORD_HEADER_BYTES = 5;

  /** The maximum size of a member's ClientHello record. */
  static final int MAX_RECORD_BYTES = 1 << 12;

  /** The first two bytes of a handshake record. */
  private static final byte[] RECORD = {0x16, 0x03};

  /**
   * The only key exchange group. With several, a client would generate key shares that are not
   * used.
   */
  private static final String[] GROUPS = {"x25519"};

  private static final String CONTROL_SUFFIX = ".control";
  private static final int REMOTING_NAME_BYTES = 24;

  private record Contexts(SslContext client, SslContext server) {}

  private final SecretFile file;

  /**
   * The TLS contexts by secret id. They are cleared when the file changes, so that no earlier
   * session is resumed.
   */
  private final Map<Long, Contexts> contexts = new HashMap<>();

  private MemberSecrets contextSecrets;
  private KeyPair keys;

  MemberTls(SecretFile file) {
    this.file = file;
  }

  /** Loads the TLS library and creates the certificate, which the first connection would do. */
  void prepare() {
    contexts(file.secrets().first());
  }

  /** Creates one end of an Akka remoting connection. */
  public SSLEngine engine(boolean isClient) throws GeneralSecurityException {
    Secret secret = file.secrets().first();
    Contexts both = contexts(secret);
    return isClient
        ? withServerName(both.client().newEngine(ByteBufAllocator.DEFAULT), remotingName(secret))
        : both.server().newEngine(ByteBufAllocator.DEFAULT);
  }

  /** Creates the connecting end of a control connection. */
  SslHandler clientHandler(ByteBufAllocator allocator) {
    Secret secret = file.secrets().first();
    SslHandler handler = contexts(secret).client().newHandler(allocator);
    withServerName(handler.engine(), controlName(secret));
    return handler;
  }

  /**
   * Creates the accepting end of a control connection, with the secret that the client names.
   *
   * @param clientHello the first record, decoded as ISO 8859-1
   * @return empty if it names no secret of this database
   */
  Optional<SslHandler> serverHandler(String clientHello, ByteBufAllocator allocator) {
    return find(clientHello, MemberTls::controlName)
        .map(secret -> contexts(secret).server().newHandler(allocator));
  }

  /** Returns why there is no {@link #serverHandler} for a ClientHello. */
  TlsRefusal refusal(String clientHello) {
    return find(clientHello, MemberTls::parentDomain).isPresent()
        ? TlsRefusal.OTHER_DATABASE
        : TlsRefusal.OTHER_SECRET;
  }

  /** Returns whether a ClientHello is for Akka remoting and names a secret of this database. */
  boolean isRemoting(String clientHello) {
    return find(clientHello, MemberTls::remotingName).isPresent();
  }

  /** Returns whether a ClientHello is for a control connection, of any database. */
  static boolean isControl(String clientHello) {
    return clientHello.contains(CONTROL_SUFFIX);
  }

  /** Returns whether the first bytes of a connection start a TLS handshake. */
  static boolean isRecord(byte[] start) {
    return start[0] == RECORD[0] && start[1] == RECORD[1];
  }

  private Optional<Secret> find(String clientHello, Function<Secret, String> name) {
    return file.secrets().all().stream()
        .filter(secret -> clientHello.contains(name.apply(secret)))
        .findFirst();
  }

  private static String controlName(Secret secret) {
    return HexFormat.of().toHexDigits(secret.id()) + parentDomain(secret);
  }

  /** The part of the server name that does not depend on the database. */
  private static String parentDomain(Secret secret) {
    return "." + HexFormat.of().toHexDigits(secret.lineId()) + CONTROL_SUFFIX;
  }

  private static String remotingName(Secret secret) {
    byte[] mac = MemberSecrets.mac(secret.key(), MemberSecrets.utf8("caller"));
    return HexFormat.of().formatHex(mac, 0, REMOTING_NAME_BYTES);
  }

  private static SSLEngine withServerName(SSLEngine engine, String name) {
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setServerNames(List.of(new SNIHostName(name)));
    parameters.setNamedGroups(GROUPS);
    engine.setSSLParameters(parameters);
    return engine;
  }

  private synchronized Contexts contexts(Secret secret) {
    MemberSecrets secrets = file.secrets();
    if (secrets != contextSecrets) {
      contexts.clear();
      contextSecrets = secrets;
    }
    return contexts.computeIfAbsent(secret.id(), _ -> createContexts(secret));
  }

  private Contexts createContexts(Secret secret) {
    try {
      if (keys == null) {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        keys = generator.generateKeyPair();
      }
      X509Certificate certificate = MemberCertificate.create(keys, secret);
      return new Contexts(
          build(SslContextBuilder.forClient().keyManager(keys.getPrivate(), certificate)),
          build(SslContextBuilder.forServer(keys.getPrivate(), certificate)));
    } catch (GeneralSecurityException | SSLException e) {
      throw new IllegalStateException("this Java runtime does not support TLS 1.3 with P-256", e);
    }
  }

  private SslContext build(SslContextBuilder builder) throws SSLException {
    return builder
        .protocols("TLSv1.3")
        .clientAuth(ClientAuth.REQUIRE)
        .trustManager(new TrustedCertificates(file))
        .endpointIdentificationAlgorithm(null)
        // The key store stays in memory. PKCS #12 would run a slow key derivation to protect it.
        .keyStoreType("JKS")
        // The callbacks are too short to be worth running as delegated tasks.
        .option(OpenSslContextOption.USE_TASKS, false)
        .build();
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
      if (chain.length != 1 || !MemberCertificate.isMemberCertificate(chain[0], file.secrets())) {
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
