package io.vedette.cli.hosts;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.certificate.CertificateDirectories;
import io.vedette.cluster.certificate.LoadBalancerNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes a {@link HostPlan} to a new directory: one subdirectory per host, plus the files that the
 * operator keeps.
 */
public record HostWriter(Path directory, LoadBalancerNames loadBalancers) {
  private static final Duration CERTIFICATES = Duration.ofDays(825);

  /** Writes all files and returns a summary. Only the owner can read files with secrets. */
  public String write(HostPlan plan) {
    try {
      refuseOverwriting();
      loadBalancers.addTo(directory);
      PrivateFile.writeSecret(directory.resolve(HostPlan.SECRET));
      for (String host : plan.hosts()) {
        if (plan.tls()) {
          new CertificateDirectories(directory, plan.installedOn(host), CERTIFICATES)
              .make(List.of(host));
        }
        Path own = Files.createDirectories(directory.resolve(host));
        PrivateFile.write(
            own.resolve(HostPlan.SECRET), Files.readAllLines(directory.resolve(HostPlan.SECRET)));
        PrivateFile.write(own.resolve("node.conf"), plan.node(host));
        PrivateFile.write(own.resolve("proxy.conf"), plan.proxy(host));
        if (plan.hasSentinel(host)) {
          PrivateFile.write(own.resolve("sentinel.conf"), plan.sentinel(host));
        }
      }
      PrivateFile.write(directory.resolve("password"), List.of(plan.password()));
      Files.write(directory.resolve("prometheus.yml"), ScrapeJob.lines(plan));
      String overview = HostOverview.of(plan);
      Files.writeString(directory.resolve("OVERVIEW"), overview);
      return overview;
    } catch (IOException | GeneralSecurityException e) {
      throw new ClusterException("cannot write " + directory + ": " + e, e);
    }
  }

  private void refuseOverwriting() throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> files = Files.list(directory)) {
      if (files.findAny().isPresent()) {
        throw new ClusterException(
            directory
                + " is not empty and may contain another cluster's files; choose a new directory"
                + " with --dir");
      }
    }
  }
}
