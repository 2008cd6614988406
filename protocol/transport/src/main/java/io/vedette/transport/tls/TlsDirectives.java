package io.vedette.transport.tls;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import java.util.List;
import java.util.stream.Stream;

/** Redis's directives for TLS, with its defaults. */
public final class TlsDirectives {
  /** Whether clients must have a certificate. */
  enum ClientCertificates {
    NO,
    YES,
    OPTIONAL
  }

  /** The TLS port; 0 disables it. */
  public static final Directive<Integer> PORT = Directive.integer("tls-port", 0, 0, 65_535);

  /** Whether connections that the process makes to servers are encrypted. */
  public static final Directive<Boolean> REPLICATION = Directive.yesNo("tls-replication", false);

  static final Directive<String> CERT_FILE = Directive.text("tls-cert-file", "").reread();
  static final Directive<String> KEY_FILE = Directive.text("tls-key-file", "").reread();
  public static final Directive<String> KEY_PASS = Directive.text("tls-key-file-pass", "").reread();
  static final Directive<String> CLIENT_CERT_FILE =
      Directive.text("tls-client-cert-file", "").reread();
  static final Directive<String> CLIENT_KEY_FILE =
      Directive.text("tls-client-key-file", "").reread();
  public static final Directive<String> CLIENT_KEY_PASS =
      Directive.text("tls-client-key-file-pass", "").reread();
  static final Directive<String> CA_FILE = Directive.text("tls-ca-cert-file", "").reread();
  static final Directive<String> CA_DIRECTORY = Directive.text("tls-ca-cert-dir", "").reread();
  static final Directive<ClientCertificates> AUTH_CLIENTS =
      Directive.choice("tls-auth-clients", ClientCertificates.YES);
  static final Directive<CertificateUsers.Field> AUTH_CLIENTS_USER =
      Directive.choice("tls-auth-clients-user", CertificateUsers.Field.OFF).lenientInFiles();
  static final Directive<String> PROTOCOLS = Directive.text("tls-protocols", "");
  static final Directive<String> CIPHERS = Directive.text("tls-ciphers", "");
  static final Directive<String> CIPHERSUITES = Directive.text("tls-ciphersuites", "");
  static final Directive<String> DH_PARAMETERS =
      Directive.text("tls-dh-params-file", "")
          .reread()
          .noOp("key exchange uses standard named groups");
  static final Directive<Boolean> PREFER_SERVER =
      Directive.yesNo("tls-prefer-server-ciphers", false);
  static final Directive<Boolean> CACHING = Directive.yesNo("tls-session-caching", true);
  static final Directive<Integer> CACHE_SIZE =
      Directive.integer("tls-session-cache-size", 20_480, 0, Integer.MAX_VALUE);
  static final Directive<Integer> CACHE_SECONDS =
      Directive.integer("tls-session-cache-timeout", 300, 0, Integer.MAX_VALUE);

  /** The directives whose change requires rebuilding the TLS contexts. */
  static final List<Directive<?>> CONTEXT_DIRECTIVES =
      List.of(
          REPLICATION,
          CERT_FILE,
          KEY_FILE,
          KEY_PASS,
          CLIENT_CERT_FILE,
          CLIENT_KEY_FILE,
          CLIENT_KEY_PASS,
          CA_FILE,
          CA_DIRECTORY,
          AUTH_CLIENTS,
          PROTOCOLS,
          CIPHERS,
          CIPHERSUITES,
          DH_PARAMETERS,
          PREFER_SERVER,
          CACHING,
          CACHE_SIZE,
          CACHE_SECONDS);

  private TlsDirectives() {}

  /**
   * The port to announce to peers, which are assumed to have the same {@code tls-replication}.
   *
   * @param plainPort the value of {@code port}
   */
  public static int announcedPort(ConfigSet config, int plainPort) {
    int tlsPort = config.get(PORT);
    return tlsPort != 0 && (plainPort == 0 || config.get(REPLICATION)) ? tlsPort : plainPort;
  }

  /**
   * What {@code port} accepts on a cluster's proxy or sentinel. The cluster lists one port per
   * process, so that port also serves TLS clients once {@code tls-port} is set.
   */
  public static Tls.Entry listedPortEntry(ConfigSet config) {
    return config.get(PORT) == 0 ? Tls.Entry.PLAIN : Tls.Entry.EITHER;
  }

  /** Returns the TLS directives together with the given ones. */
  public static Directives with(Directive<?>... others) {
    return Directives.of(Stream.concat(all().stream(), Stream.of(others)).toList());
  }

  public static List<Directive<?>> all() {
    return Stream.concat(
            CONTEXT_DIRECTIVES.stream(),
            Stream.<Directive<?>>of(
                PORT,
                AUTH_CLIENTS_USER,
                Directive.yesNo("tls-cluster", false)
                    .noOp(
                        "control traffic between cluster processes is encrypted with"
                            + " control-secret-file")))
        .toList();
  }
}
