package io.vedette.transport.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.vedette.runtime.process.MemberContext;
import java.security.PrivateKey;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The TLS protocol versions and ciphers that connections may use.
 *
 * @param protocols the TLS versions
 * @param suites the TLS 1.3 cipher suites
 * @param older the TLS 1.2 ciphers by their Java names, in order of preference; empty for the
 *     defaults
 */
record Ciphers(List<String> protocols, List<String> suites, List<String> older) {
  private static final String NEWER = "TLSv1.3";
  private static final List<String> PROTOCOLS = List.of(NEWER, "TLSv1.2");
  private static final List<String> SUITES =
      List.of("TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256");

  /** Names that OpenSSL knows. They are skipped if the list also has a supported one. */
  private static final List<String> UNSUPPORTED =
      List.of("TLSv1", "TLSv1.1", "TLS_AES_128_CCM_SHA256", "TLS_AES_128_CCM_8_SHA256");

  static {
    // Java disables RSA key exchange even if it is configured explicitly. It reads this property
    // once, when TLS is first used.
    String property = "jdk.tls.disabledAlgorithms";
    String disabled = String.valueOf(Security.getProperty(property));
    if (!MemberContext.current().isEmbedded()) {
      Security.setProperty(property, disabled.replaceFirst("TLS_RSA_\\*,? *", ""));
    }
  }

  /**
   * Parses the directive values.
   *
   * @throws IllegalArgumentException if a name is unknown or no handshake could succeed
   */
  static Ciphers of(String protocols, String ciphers, String ciphersuites) {
    List<String> older = ciphers.isBlank() ? List.of() : CipherNames.choose(ciphers);
    if (older.isEmpty() && !ciphers.isBlank()) {
      throw new IllegalArgumentException("tls-ciphers: no supported cipher matches " + ciphers);
    }
    return new Ciphers(
        words("tls-protocols", protocols, PROTOCOLS),
        words("tls-ciphersuites", ciphersuites, SUITES),
        older);
  }

  private static List<String> words(String directive, String text, List<String> known) {
    if (text.isBlank()) {
      return known;
    }
    List<String> names = new ArrayList<>(List.of(text.strip().split("[:, ]+")));
    List<String> skipped =
        names.stream()
            .filter(name -> UNSUPPORTED.stream().anyMatch(name::equalsIgnoreCase))
            .toList();
    if (skipped.size() < names.size() && names.removeAll(skipped)) {
      LoggerFactory.getLogger("Server")
          .warn("Ignoring {} in {}: not supported", String.join(", ", skipped), directive);
    }
    return names.stream()
        .map(word ->
            known.stream()
                .filter(word::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        String.format(
                            Locale.ROOT,
                            "%s: %s is not supported; supported values: %s",
                            directive,
                            word,
                            String.join(" ", known)))))
        .distinct()
        .toList();
  }

  /** Returns whether these protocols and ciphers allow a handshake with this server key. */
  boolean isCompatibleWith(PrivateKey key) {
    boolean rsa = key.getAlgorithm().startsWith("RSA");
    return protocols.contains(NEWER)
        || older.isEmpty()
        || older.stream().anyMatch(cipher -> cipher.contains("_ECDSA_") != rsa);
  }

  /** Applies these protocols and ciphers to a context. */
  void offer(SslContextBuilder builder) {
    builder.protocols(protocols);
    if (!older.isEmpty() || !suites.equals(SUITES)) {
      List<String> named = older.isEmpty() ? CipherNames.choose("ECDHE") : older;
      builder
          .sslProvider(provider(named))
          .ciphers(
              Stream.concat(suites.stream(), named.stream()).toList(),
              SupportedCipherSuiteFilter.INSTANCE);
    }
  }

  /**
   * Chooses OpenSSL if it supports this configuration, otherwise the JDK. OpenSSL is faster, but
   * lacks some old ciphers and cannot restrict TLS 1.3 suites.
   */
  SslProvider provider(List<String> named) {
    boolean all = !protocols.contains(NEWER) || Set.copyOf(suites).equals(Set.copyOf(SUITES));
    return all
            && OpenSsl.isAvailable()
            && named.stream().anyMatch(OpenSsl.availableJavaCipherSuites()::contains)
        ? SslProvider.OPENSSL
        : SslProvider.JDK;
  }
}
