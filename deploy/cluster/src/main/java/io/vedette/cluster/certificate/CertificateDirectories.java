package io.vedette.cluster.certificate;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes a directory with a CA and one subdirectory per host or client. A host's first subdirectory
 * has its certificate, key, configuration and the cluster secret.
 *
 * <p>A renewed subdirectory lacks the secret. The hosts may have rotated it, and copying the
 * subdirectory to them would restore the retired one.
 *
 * @param installed the path of a host's subdirectory once it is installed on that host; empty to
 *     keep that of an earlier run
 * @param notice receives messages for the operator
 */
public record CertificateDirectories(
    Path directory, Optional<Path> installed, Duration validity, Consumer<String> notice) {
  private static final Path DEFAULT_INSTALLED = Path.of("/etc/vedette");
  private static final String SECRET = "control.secret";
  private static final String FORMER_SECRET = "control.secret.first";
  private static final String SECRET_DIRECTIVE = "control-secret-file ";
  private static final String CERTIFICATE = "host.crt";
  private static final String KEY = "host.key";
  private static final String CONFIGURATION = "closed.conf";

  /** The types dNSName and iPAddress of a subject alternative name (RFC 5280). */
  private static final List<Integer> HOST_NAME_TYPES = List.of(2, 7);

  public CertificateDirectories(Path directory, Path installed, Duration validity) {
    this(directory, Optional.of(installed), validity, _ -> {});
  }

  /**
   * Creates or renews a directory for each host, after creating the CA if there is none yet.
   *
   * @param hosts one entry per host: a comma-separated list of its names or addresses
   */
  public void make(List<String> hosts) throws IOException, GeneralSecurityException {
    CertificateAuthority authority = authority();
    if (!Files.exists(directory.resolve(SECRET))) {
      PrivateFile.writeSecret(directory.resolve(SECRET));
    }
    for (String host : hosts) {
      List<String> names = List.of(host.split(","));
      makeHost(authority, directory.resolve(names.getFirst()), names);
    }
  }

  private void makeHost(CertificateAuthority authority, Path own, List<String> names)
      throws IOException, GeneralSecurityException {
    Path configuration = own.resolve(CONFIGURATION);
    boolean isRenewal = Files.exists(configuration);
    issue(authority, own, LoadBalancerNames.read(directory).after(names));
    Path secret = own.resolve(SECRET);
    if (!isRenewal) {
      PrivateFile.write(secret, Files.readAllLines(directory.resolve(SECRET)));
    } else if (Files.exists(secret) && !isInUse(secret, configuration)) {
      Files.move(secret, own.resolve(FORMER_SECRET), StandardCopyOption.REPLACE_EXISTING);
      notice.accept(
          "renamed "
              + secret
              + " to "
              + FORMER_SECRET
              + ", so that a copy cannot undo a rotation; rename it back if the host has no secret yet");
    }
    Optional<Path> target =
        installed.map(
            path -> Path.of(path.toString().replace("{host}", own.getFileName().toString())));
    if (!isRenewal || target.isPresent()) {
      Files.write(configuration, configuration(target.orElse(DEFAULT_INSTALLED)));
    }
    notice.accept(
        own
            + ": copy its contents to "
            + target.map(path -> path + " on ").orElse(isRenewal ? "" : DEFAULT_INSTALLED + " on ")
            + "that host"
            + (Files.exists(secret) ? "" : ", which keeps its " + SECRET));
  }

  /** Returns whether the directory is installed where it was created. */
  private static boolean isInUse(Path secret, Path configuration) throws IOException {
    Path configured =
        Path.of(
            Files.readAllLines(configuration).stream()
                .filter(line -> line.startsWith(SECRET_DIRECTIVE))
                .map(line -> line.substring(SECRET_DIRECTIVE.length()))
                .findAny()
                .orElse(""));
    return Files.exists(configured) && Files.isSameFile(configured, secret);
  }

  /** Creates a directory for a client. It lacks the shared secret, which grants full access. */
  public Path makeClient(String name) throws IOException, GeneralSecurityException {
    List<String> names = List.of(name.split(","));
    return makeClient(authority(), directory.resolve(names.getFirst()), names);
  }

  private Path makeClient(CertificateAuthority authority, Path own, List<String> names)
      throws IOException, GeneralSecurityException {
    issue(authority, own, names);
    // Earlier releases wrote the secret and the configuration for clients too.
    Files.deleteIfExists(own.resolve(SECRET));
    Files.deleteIfExists(own.resolve(CONFIGURATION));
    notice.accept(own + ": give its contents to that client");
    return own;
  }

  /**
   * Performs one step of a CA rotation. {@link #renewAll} then applies it to the host and client
   * directories.
   */
  public void rotateAuthority(AuthorityFiles.RotationStep step)
      throws IOException, GeneralSecurityException {
    new AuthorityFiles(directory, validity).rotate(step);
  }

  /** Renews the certificate of every host and client, for the names that it has. */
  public void renewAll() throws IOException, GeneralSecurityException {
    List<Path> all = subdirectoriesWith(CERTIFICATE);
    if (all.isEmpty()) {
      throw new ClusterException(directory + " contains no certificates to renew");
    }
    renew(all);
  }

  /** Renews the certificates of the hosts, if there are any. */
  public void renewHosts() throws IOException, GeneralSecurityException {
    renew(subdirectoriesWith(CONFIGURATION));
  }

  public boolean hasHosts() throws IOException {
    return !subdirectoriesWith(CONFIGURATION).isEmpty();
  }

  private List<Path> subdirectoriesWith(String file) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(own -> Files.exists(own.resolve(file))).sorted().toList();
    }
  }

  private void renew(List<Path> all) throws IOException, GeneralSecurityException {
    CertificateAuthority authority = authority();
    for (Path own : all) {
      List<String> certified = names(own);
      List<String> names = certified.isEmpty() ? List.of(own.getFileName().toString()) : certified;
      if (Files.exists(own.resolve(CONFIGURATION))) {
        makeHost(authority, own, names);
      } else {
        makeClient(authority, own, names);
      }
    }
  }

  /** Returns the names and addresses in the certificate of a host or client; none without one. */
  public static List<String> names(Path own) throws IOException, GeneralSecurityException {
    Path file = own.resolve(CERTIFICATE);
    if (!Files.exists(file)) {
      return List.of();
    }
    Collection<List<?>> names =
        CertificateAuthority.parse(Files.readString(file)).getSubjectAlternativeNames();
    return Stream.ofNullable(names)
        .flatMap(Collection::stream)
        .filter(name -> HOST_NAME_TYPES.contains(name.getFirst()))
        .map(name -> name.get(1).toString())
        .toList();
  }

  private void issue(CertificateAuthority authority, Path own, List<String> names)
      throws IOException, GeneralSecurityException {
    Files.createDirectories(own);
    Files.writeString(
        own.resolve(AuthorityFiles.CERTIFICATES),
        Files.readString(directory.resolve(AuthorityFiles.CERTIFICATES)));
    CertificateAuthority.Signed signed = authority.sign(names.getFirst(), names);
    Files.writeString(own.resolve(CERTIFICATE), signed.certificate());
    PrivateFile.write(own.resolve(KEY), signed.key().lines().toList());
  }

  private CertificateAuthority authority() throws IOException, GeneralSecurityException {
    return new AuthorityFiles(directory, validity).open(notice);
  }

  /**
   * Returns the lines of {@code closed.conf}.
   *
   * @param installed where the host has its files
   */
  public static List<String> configuration(Path installed) {
    return List.of(
        "# Include this file in the configuration of every node, proxy and sentinel on"
            + " this host.",
        SECRET_DIRECTIVE + installed.resolve(SECRET),
        "tls-cert-file " + installed.resolve(CERTIFICATE),
        "tls-key-file " + installed.resolve(KEY),
        "tls-ca-cert-file " + installed.resolve(AuthorityFiles.CERTIFICATES),
        "tls-replication yes");
  }
}
