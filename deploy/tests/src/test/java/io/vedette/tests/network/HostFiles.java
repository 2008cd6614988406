package io.vedette.tests.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.cluster.Directories;
import io.vedette.cluster.PrivateFile;
import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of {@link TestHosts}, handled as the manual describes: {@code prod} belongs to the
 * operator, and each host has a directory in place of {@code /etc/vedette}.
 */
final class HostFiles {
  private static final String SECRET = "control.secret";

  private final Path prod;
  private final Path hosts;
  private volatile ClientAccess access;

  /** Runs {@code vedette init}, and copies each host's files to it. */
  HostFiles(Path directory, int shards) throws IOException {
    prod = directory.resolve("prod");
    hosts = directory.resolve("hosts");
    List<String> line = new ArrayList<>(List.of("init", "--hosts", "db1,db2,db3", "--tls"));
    line.addAll(List.of("--shards", Integer.toString(shards), "--dir", prod.toString()));
    // The hosts share a file system, and join adapts only the paths below the installed directory.
    line.addAll(List.of("--installed", hosts + "/{host}", "--data", hosts + "/{host}/data"));
    assertThat(VedetteCommand.execute(line.toArray(String[]::new))).isZero();
    for (int host = 1; host <= TestHosts.COUNT; host++) {
      install(host);
    }
    updateClients();
  }

  /** Returns the password and the CA certificates that the clients have now. */
  ClientAccess access() {
    return access;
  }

  String password() {
    return access.logins().getFirst().password();
  }

  Path authority() {
    return prod.resolve("ca.crt");
  }

  /** Returns the operator's copy of the control plane secret. */
  Path secret() {
    return prod.resolve(SECRET);
  }

  Path installed(int host) {
    return hosts.resolve(TestHosts.name(host));
  }

  private Path issued(int host) {
    return prod.resolve(TestHosts.name(host));
  }

  void updateClients() throws IOException {
    ClientIdentity client =
        new ClientIdentity(Optional.of(authority()), Optional.empty(), Optional.empty(), "");
    access =
        new ClientAccess(
            List.of(new Login("", Files.readString(prod.resolve("password")).strip())),
            Optional.of(client.context().getSocketFactory()));
  }

  void givePasswordToClients(String password) throws IOException {
    PrivateFile.write(prod.resolve("password"), List.of(password));
    updateClients();
  }

  /** Edits the configuration files of the hosts, and the operator's copies. */
  void replaceInConfigurations(String old, String replacement) throws IOException {
    for (int host = 1; host <= TestHosts.COUNT; host++) {
      for (String role : TestHosts.ROLES) {
        for (Path directory : List.of(issued(host), installed(host))) {
          Path file = directory.resolve(role + ".conf");
          Files.writeString(file, Files.readString(file).replace(old, replacement));
        }
      }
    }
  }

  void certificates(String... arguments) {
    Stream<String> line =
        Stream.concat(Stream.of("certificates", prod.toString()), Stream.of(arguments));
    assertThat(VedetteCommand.execute(line.toArray(String[]::new))).isZero();
  }

  Certificate issuedCertificate(int host) throws IOException {
    try (InputStream in = Files.newInputStream(issued(host).resolve("host.crt"))) {
      return CertificateFactory.getInstance("X.509").generateCertificate(in);
    } catch (CertificateException e) {
      throw new IOException(e);
    }
  }

  /** Overwrites the files in place and one after the other, as {@code scp} does. */
  void copyCertificates(int host) throws IOException {
    for (String file : List.of("ca.crt", "host.crt", "host.key")) {
      Files.write(installed(host).resolve(file), Files.readAllBytes(issued(host).resolve(file)));
    }
  }

  void certifyNewHost(int host) throws IOException {
    certificates(TestHosts.name(host), "--installed", hosts + "/{host}");
    install(host);
  }

  /** Prepares an empty machine that takes over a host's name. */
  void reinstall(int host) throws IOException {
    Directories.delete(installed(host));
    install(host);
    PrivateFile.write(installed(host).resolve(SECRET), Files.readAllLines(secret()));
  }

  private void install(int host) throws IOException {
    Files.createDirectories(installed(host));
    try (Stream<Path> files = Files.list(issued(host))) {
      for (Path file : files.toList()) {
        Files.copy(file, installed(host).resolve(file.getFileName()));
      }
    }
  }
}
