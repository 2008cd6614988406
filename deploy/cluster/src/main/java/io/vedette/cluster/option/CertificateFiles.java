package io.vedette.cluster.option;

import io.vedette.cluster.ClusterException;
import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** The TLS files given on the command line. Each is null if its option was omitted. */
public record CertificateFiles(Path authorities, Path certificate, Path key) {
  /**
   * Returns the TLS socket factory; empty if TLS is off.
   *
   * @param unwanted the error message if files are given although TLS is off
   */
  public Optional<SSLSocketFactory> encryption(boolean isWanted, String unwanted) {
    if (!isWanted) {
      if (authorities != null || certificate != null || key != null) {
        throw new ClusterException(unwanted);
      }
      return Optional.empty();
    }
    try {
      ClientIdentity identity =
          new ClientIdentity(
              Optional.ofNullable(authorities),
              Optional.ofNullable(certificate),
              Optional.ofNullable(key),
              "");
      return Optional.of(identity.context().getSocketFactory());
    } catch (IOException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }
}
