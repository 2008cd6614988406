package io.vedette.transport.tls;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * The TLS settings of a client that uses blocking sockets: its certificate and trusted CAs, read
 * from PEM files. As in Redis, host names in certificates are not verified.
 *
 * @param authorities the trusted CA certificates; empty for the JVM's default trust store
 * @param certificate the client certificate, for servers that request one
 * @param key the private key of that certificate
 * @param keyPassword the password of an encrypted key; may be empty
 */
public record ClientIdentity(
    Optional<Path> authorities,
    Optional<Path> certificate,
    Optional<Path> key,
    String keyPassword) {
  private static final char[] NO_PASSWORD = {};

  /**
   * Reads the files.
   *
   * @throws IOException if one cannot be used; the message is for the operator
   */
  public SSLContext context() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(proof(), trust(), null);
      return context;
    } catch (NoSuchFileException e) {
      throw new IOException("file not found: " + e.getFile(), e);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException("cannot use the certificates: " + e.getMessage(), e);
    }
  }

  private KeyManager[] proof() throws IOException, GeneralSecurityException {
    if (certificate.isEmpty() != key.isEmpty()) {
      throw new IOException("a client certificate and its private key must be specified together");
    }
    if (certificate.isEmpty()) {
      return new KeyManager[0];
    }
    KeyStore store = store();
    store.setKeyEntry(
        "own",
        PemFile.key(key.get(), keyPassword),
        NO_PASSWORD,
        PemFile.certificates(certificate.get()).toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    return keys.getKeyManagers();
  }

  /** Reads the trusted CA certificates. */
  public TrustManager[] trust() throws IOException, GeneralSecurityException {
    KeyStore store = null;
    if (authorities.isPresent()) {
      store = store();
      List<X509Certificate> trustedCas = PemFile.certificates(authorities.get());
      for (int i = 0; i < trustedCas.size(); i++) {
        store.setCertificateEntry("authority-" + i, trustedCas.get(i));
      }
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust.getTrustManagers();
  }

  private static KeyStore store() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    return store;
  }
}
