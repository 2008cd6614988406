package io.vedette.cluster.option;

import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.cluster.ClusterException;
import java.io.Console;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The authentication and TLS options, named as in {@code redis-cli}. */
final class ConnectionOptions {
  private static final String PASSWORD = "REDISCLI_AUTH";

  @Option(
      names = "--user",
      paramLabel = "NAME",
      defaultValue = "",
      description = "ACL user name (default: the 'default' user).")
  private String user;

  @Option(
      names = {"-a", "--pass", "--password"},
      paramLabel = "PASSWORD",
      description =
          "Password. Other users can see command lines, so prefer the "
              + PASSWORD
              + " environment variable, or put the options in a file and pass @FILE.")
  private String password;

  @Option(names = "--askpass", description = "Prompt for the password.")
  private boolean askpass;

  @Option(names = "--tls", description = "Connect with TLS.")
  private boolean tls;

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "CA certificates for verifying servers (default: the JVM's trust store).")
  private Path authorities;

  @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate.")
  private Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "Private key for --cert.")
  private Path key;

  private ClientAccess known;

  /** Returns the credentials and TLS settings from the options and the environment. */
  ClientAccess access() {
    known = known == null ? read() : known;
    return known;
  }

  private ClientAccess read() {
    String given = askpass ? ask() : password;
    given = given == null ? System.getenv(PASSWORD) : given;
    if (given == null && !user.isEmpty()) {
      throw new ClusterException(
          "--user requires a password; use " + PASSWORD + ", --askpass or --pass");
    }
    return new ClientAccess(
        given == null || given.isEmpty() ? List.of() : List.of(new Login(user, given)),
        new CertificateFiles(authorities, certificate, key)
            .encryption(tls, "--cacert, --cert and --key require --tls"));
  }

  /** Like {@link #access}, with a fallback for omitted options. */
  ClientAccess orElse(ClientAccess otherwise) {
    boolean hasLogin = askpass || password != null || !user.isEmpty();
    ClientAccess explicitAccess = hasLogin ? access() : otherwise;
    return new ClientAccess(
        explicitAccess.logins(), tls ? access().encryption() : otherwise.encryption());
  }

  private static String ask() {
    Console console = System.console();
    if (console == null || !console.isTerminal()) {
      throw new ClusterException("--askpass needs a terminal");
    }
    return new String(console.readPassword("Please input password: "));
  }
}
