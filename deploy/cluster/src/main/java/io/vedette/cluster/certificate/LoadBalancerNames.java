package io.vedette.cluster.certificate;

import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The names and addresses at which clients reach a cluster through a load balancer. TLS passes
 * through it, so every host's certificate has them. A file beside the CA keeps them for later
 * certificates.
 */
public record LoadBalancerNames(List<String> names) {
  private static final String FILE = "load-balancer-names";
  private static final String DNS_NAME = "(\\*\\.)?[a-z0-9_-]+(\\.[a-z0-9_-]+)*";
  private static final String RESEMBLES_ADDRESS = "[0-9.]+|.*:.*";
  private static final String ADDRESS = "\\d+(\\.\\d+){3}|[0-9a-f.]*:[0-9a-f:.]*";

  /**
   * @throws ClusterException if a name is invalid
   */
  public LoadBalancerNames {
    names = names.stream().map(LoadBalancerNames::normalize).distinct().toList();
  }

  /** Spells an address as a parsed certificate does, so that a renewal does not add it again. */
  private static String normalize(String given) {
    String name = given.strip().toLowerCase(Locale.ROOT);
    if (name.matches(DNS_NAME) && !name.matches(RESEMBLES_ADDRESS)) {
      return name;
    }
    String problem =
        "the load balancer name '" + given + "' is not a valid host name or IP address";
    if (!name.matches(ADDRESS)) {
      throw new ClusterException(problem);
    }
    try {
      return InetAddress.ofLiteral(name).getHostAddress();
    } catch (IllegalArgumentException e) {
      throw new ClusterException(problem, e);
    }
  }

  static LoadBalancerNames read(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    return new LoadBalancerNames(lines.stream().filter(line -> !line.isBlank()).toList());
  }

  /** Adds the names to those that the certificates from this CA directory get. */
  public void addTo(Path directory) throws IOException {
    if (!names.isEmpty()) {
      Files.createDirectories(directory);
      Files.write(directory.resolve(FILE), after(read(directory).names));
    }
  }

  /** Returns a host's own names, followed by the load balancer's names. */
  List<String> after(List<String> own) {
    return Stream.concat(own.stream(), names.stream()).distinct().toList();
  }
}
