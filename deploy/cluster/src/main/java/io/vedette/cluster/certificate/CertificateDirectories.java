package io.vedette.cluster.certificate;

import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.certificate.CertificateAuthority.Signed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a directory with a CA and one subdirectory per host. Each subdirectory has the
 * certificate, key, shared secret and configuration that restrict the host's connections to the
 * cluster.
 *
 * @param installed the path of a host's subdirectory once it is installed on that host
 */
public record CertificateDirectories(Path directory, Path installed, Duration validity) {
  private static final String AUTHORITY = "ca.crt";
  private static final String AUTHORITY_KEY = "ca.key";
  private static final String SECRET = "control.secret";
  private static final String CERTIFICATE = "host.crt";
  private static final String KEY = "host.key";
  private static final String CONFIGURATION = "closed.conf";

  /**
   * Creates a directory for each host, after creating the CA if there is none yet.
   *
   * @param hosts one entry per host: a comma-separated list of its names or addresses
   * @return the host directories
   */
  public List<Path> make(List<String> hosts) throws IOException, GeneralSecurityException {
    CertificateAuthority authority = authority();
    if (!Files.exists(directory.resolve(SECRET))) {
      PrivateFile.writeSecret(directory.resolve(SECRET));
    }
    List<Path> made = new ArrayList<>();
    for (String host : hosts) {
      Path own = issue(authority, host);
      PrivateFile.write(own.resolve(SECRET), Files.readAllLines(directory.resolve(SECRET)));
      Files.write(own.resolve(CONFIGURATION), configuration(installed));
      made.add(own);
    }
    return made;
  }

  /** Creates a directory for a client. It lacks the shared secret, which grants full access. */
  public Path makeClient(String name) throws IOException, GeneralSecurityException {
    Path own = issue(authority(), name);
    // Earlier releases wrote these for clients too.
    Files.deleteIfExists(own.resolve(SECRET));
    Files.deleteIfExists(own.resolve(CONFIGURATION));
    return own;
  }

  private Path issue(CertificateAuthority authority, String names)
      throws IOException, GeneralSecurityException {
    List<String> addresses = List.of(names.split(","));
    Path own = Files.createDirectories(directory.resolve(addresses.getFirst()));
    Signed signed = authority.sign(addresses.getFirst(), addresses);
    Files.writeString(own.resolve(CERTIFICATE), signed.certificate());
    PrivateFile.write(own.resolve(KEY), signed.key().lines().toList());
    Files.writeString(own.resolve(AUTHORITY), Files.readString(directory.resolve(AUTHORITY)));
    return own;
  }

  private CertificateAuthority authority() throws IOException, GeneralSecurityException {
    Files.createDirectories(directory);
    Path certificate = directory.resolve(AUTHORITY);
    Path key = directory.resolve(AUTHORITY_KEY);
    if (Files.exists(key)) {
      return CertificateAuthority.of(
          new Signed(Files.readString(certificate), Files.readString(key)), validity);
    }
    CertificateAuthority authority = CertificateAuthority.create(validity);
    Signed own = authority.own();
    PrivateFile.write(key, own.key().lines().toList());
    Files.writeString(certificate, own.certificate());
    return authority;
  }

  /**
   * What {@code closed.conf} says.
   *
   * @param installed where the host has its files
   */
  public static List<String> configuration(Path installed) {
    return List.of(
        "# Include this file in the configuration of every node, proxy and sentinel on"
            + " this host.",
        "control-secret-file " + installed.resolve(SECRET),
        "tls-cert-file " + installed.resolve(CERTIFICATE),
        "tls-key-file " + installed.resolve(KEY),
        "tls-ca-cert-file " + installed.resolve(AUTHORITY),
        "tls-replication yes");
  }
}
