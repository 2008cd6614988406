package io.vedette.cluster.option;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.cluster.client.ClientAccess.Login;
import java.io.Console;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** How a command gets in at servers, by the names that {@code redis-cli} has for it. */
final class Entrance {
  private static final String PASSWORD = "REDISCLI_AUTH";

  @Option(
      names = "--user",
      paramLabel = "NAME",
      defaultValue = "",
      description = "user (default: default)")
  private String user;

  @Option(
      names = {"--pass", "--password"},
      paramLabel = "PASSWORD",
      description =
          "password, which other users of the machine can see; better in the environment's "
              + PASSWORD
              + ", or with all options in a file: @FILE")
  private String password;

  @Option(names = "--askpass", description = "ask for the password")
  private boolean askpass;

  @Option(names = "--tls", description = "encrypt connections")
  private boolean tls;

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "authorities whose certificates are believed (default: those the JVM knows)")
  private Path authorities;

  @Option(names = "--cert", paramLabel = "FILE", description = "certificate to show")
  private Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "its key")
  private Path key;

  private ClientAccess known;

  /** What the options and the environment say. */
  ClientAccess access() {
    known = known == null ? read() : known;
    return known;
  }

  private ClientAccess read() {
    String given = askpass ? ask() : password;
    given = given == null ? System.getenv(PASSWORD) : given;
    if (given == null && !user.isEmpty()) {
      throw new ClusterException("--user needs a password: " + PASSWORD + ", --askpass or --pass");
    }
    return new ClientAccess(
        given == null || given.isEmpty() ? List.of() : List.of(new Login(user, given)),
        new CertificateFiles(authorities, certificate, key)
            .encryption(tls, "--cacert, --cert and --key are for --tls"));
  }

  /** The same, but what is not said is as there. */
  ClientAccess orElse(ClientAccess otherwise) {
    ClientAccess said = askpass || password != null ? access() : otherwise;
    return new ClientAccess(said.logins(), tls ? access().encryption() : otherwise.encryption());
  }

  private static String ask() {
    Console console = System.console();
    if (console == null || !console.isTerminal()) {
      throw new ClusterException("--askpass needs a terminal");
    }
    return new String(console.readPassword("Please input password: "));
  }
}
