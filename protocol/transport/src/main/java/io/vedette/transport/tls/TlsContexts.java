package io.vedette.transport.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * A snapshot of the TLS contexts built from the directives and certificate files.
 *
 * @param server the context for incoming connections
 * @param client the context for outgoing connections; null if they do not use TLS
 * @param clientSockets like {@code client}, for blocking sockets; built on first use
 * @param files the fingerprints of the files, taken just before they were read
 */
record TlsContexts(
    SslContext server,
    SslContext client,
    Supplier<SSLSocketFactory> clientSockets,
    CertificateExpiry expiry,
    FileFingerprints files) {
  /** The session timeout that approximates {@code tls-session-caching no}. */
  private static final int MIN_SESSION_TIMEOUT_SECONDS = 1;

  /**
   * Reads the files.
   *
   * @throws IOException if one cannot be used; the message is for the operator
   */
  static TlsContexts load(ConfigSet config) throws IOException {
    try {
      return new Loading(config).load();
    } catch (NoSuchFileException e) {
      throw new IOException("file not found: " + e.getFile(), e);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Builds the factory for blocking sockets on first use, because only sentinels that take backups
   * need the JDK's TLS implementation.
   */
  private static final class ClientSockets implements Supplier<SSLSocketFactory> {
    private final SslContextBuilder builder;
    private SSLSocketFactory factory;

    ClientSockets(X509Certificate[] chain, PrivateKey key, List<X509Certificate> authorities) {
      builder =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              .keyManager(key, chain)
              .trustManager(authorities);
    }

    @Override
    public synchronized SSLSocketFactory get() {
      try {
        if (factory == null) {
          factory = ((JdkSslContext) builder.build()).context().getSocketFactory();
        }
        return factory;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static final class Loading {
    private final ConfigSet config;
    private final List<X509Certificate[]> chains = new ArrayList<>();
    private FileFingerprints files = FileFingerprints.NONE;

    Loading(ConfigSet config) {
      this.config = config;
    }

    TlsContexts load() throws IOException, GeneralSecurityException {
      List<X509Certificate> authorities = authorities();
      boolean dials = config.get(TlsDirectives.REPLICATION);
      TlsDirectives.ClientCertificates wanted = config.get(TlsDirectives.AUTH_CLIENTS);
      if (authorities.isEmpty() && (dials || wanted != TlsDirectives.ClientCertificates.NO)) {
        throw new IOException(
            "Either tls-ca-cert-file or tls-ca-cert-dir must be specified when tls-replication or"
                + " tls-auth-clients are enabled!");
      }
      X509Certificate[] chain = chain(TlsDirectives.CERT_FILE);
      PrivateKey key = key(TlsDirectives.KEY_FILE, TlsDirectives.KEY_PASS, chain[0]);
      checkParameters();
      Ciphers ciphers = ciphers();
      if (!ciphers.isCompatibleWith(key)) {
        throw new IOException(
            "tls-ciphers: no listed cipher is compatible with the key type of tls-cert-file");
      }
      SslContextBuilder server =
          common(SslContextBuilder.forServer(key, chain), authorities, ciphers)
              .clientAuth(
                  switch (wanted) {
                    case NO -> ClientAuth.NONE;
                    case YES -> ClientAuth.REQUIRE;
                    case OPTIONAL -> ClientAuth.OPTIONAL;
                  });
      return dials
          ? withClient(server.build(), chain, key, authorities, ciphers)
          : new TlsContexts(
              server.build(), null, null, CertificateExpiry.of(chains, authorities), files);
    }

    private TlsContexts withClient(
        SslContext server,
        X509Certificate[] chain,
        PrivateKey key,
        List<X509Certificate> authorities,
        Ciphers ciphers)
        throws IOException, GeneralSecurityException {
      boolean own = !config.get(TlsDirectives.CLIENT_CERT_FILE).isEmpty();
      X509Certificate[] shown = own ? chain(TlsDirectives.CLIENT_CERT_FILE) : chain;
      PrivateKey proof =
          own ? key(TlsDirectives.CLIENT_KEY_FILE, TlsDirectives.CLIENT_KEY_PASS, shown[0]) : key;
      SslContext client =
          common(SslContextBuilder.forClient().keyManager(proof, shown), authorities, ciphers)
              // As in Redis, any certificate signed by these CAs is trusted, whatever its host
              // name.
              .endpointIdentificationAlgorithm(null)
              .applicationProtocolConfig(
                  new ApplicationProtocolConfig(
                      Protocol.ALPN,
                      SelectorFailureBehavior.NO_ADVERTISE,
                      SelectedListenerFailureBehavior.ACCEPT,
                      ClientHello.CLUSTER_PROTOCOL))
              .build();
      return new TlsContexts(
          server,
          client,
          new ClientSockets(shown, proof, authorities),
          CertificateExpiry.of(chains, authorities),
          files);
    }

    private Ciphers ciphers() {
      return Ciphers.of(
          config.get(TlsDirectives.PROTOCOLS),
          config.get(TlsDirectives.CIPHERS),
          config.get(TlsDirectives.CIPHERSUITES));
    }

    /**
     * Validates the DH parameter file. It is not used, but an invalid one is still reported to the
     * operator.
     */
    private void checkParameters() throws IOException {
      if (!config.get(TlsDirectives.DH_PARAMETERS).isEmpty()) {
        PemFile.checkParameters(file(TlsDirectives.DH_PARAMETERS));
      }
    }

    private SslContextBuilder common(
        SslContextBuilder builder, List<X509Certificate> authorities, Ciphers ciphers) {
      boolean caches = config.get(TlsDirectives.CACHING);
      ciphers.offer(builder);
      return builder
          .trustManager(authorities)
          .sessionCacheSize(config.get(TlsDirectives.CACHE_SIZE))
          .sessionTimeout(
              caches ? config.get(TlsDirectives.CACHE_SECONDS) : MIN_SESSION_TIMEOUT_SECONDS);
    }

    private Path file(Directive<String> directive) throws IOException {
      String name = config.get(directive);
      if (name.isEmpty()) {
        throw new IOException("No " + directive.name() + " configured!");
      }
      return seen(Path.of(name));
    }

    private Path seen(Path file) {
      files = files.and(file);
      return file;
    }

    private X509Certificate[] chain(Directive<String> directive)
        throws IOException, GeneralSecurityException {
      chains.add(PemFile.certificates(file(directive)).toArray(X509Certificate[]::new));
      return chains.getLast();
    }

    private PrivateKey key(
        Directive<String> directive, Directive<String> password, X509Certificate certificate)
        throws IOException, GeneralSecurityException {
      Path file = file(directive);
      PrivateKey key = PemFile.key(file, config.get(password));
      if (!matches(key, certificate)) {
        throw new IOException(
            file + " does not contain the private key that matches the certificate");
      }
      return key;
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate)
        throws GeneralSecurityException {
      if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
        return false;
      }
      String algorithm =
          switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
          };
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update((byte) 1);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update((byte) 1);
      return signature.verify(signed);
    }

    private List<X509Certificate> authorities() throws IOException, GeneralSecurityException {
      List<X509Certificate> all = new ArrayList<>();
      if (!config.get(TlsDirectives.CA_FILE).isEmpty()) {
        all.addAll(PemFile.certificates(file(TlsDirectives.CA_FILE)));
      }
      if (!config.get(TlsDirectives.CA_DIRECTORY).isEmpty()) {
        Path directory = file(TlsDirectives.CA_DIRECTORY);
        try (Stream<Path> inside = Files.list(directory)) {
          for (Path file : inside.filter(Files::isRegularFile).sorted().toList()) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("CERTIFICATE-----")) {
              all.addAll(PemFile.certificates(seen(file)));
            }
          }
        }
      }
      return all;
    }
  }
}
