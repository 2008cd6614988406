package io.vedette.cli.hosts;

import io.vedette.cluster.ClusterException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;

/**
 * The names in the certificate of a joining host. The host announces one of them, because clients
 * that the sentinels send to it compare the announced name with the certificate.
 *
 * @param names the host's own names first; empty without a certificate
 */
record CertifiedNames(List<String> names) {
  /**
   * Chooses the name to announce. The route's address is preferred, because it needs no DNS.
   *
   * @param route the local address on the route to the cluster
   * @param isOwn whether a name resolves to an address of this machine
   */
  String choose(String route, Predicate<String> isOwn) {
    if (accepts(route)) {
      return route;
    }
    return names.stream()
        .filter(name -> !name.startsWith("*"))
        .filter(name -> HostNames.isLocal(route) || !HostNames.isLocal(name))
        .filter(isOwn)
        .findFirst()
        .orElseThrow(() ->
            new ClusterException(
                "no name in host.crt ("
                    + String.join(", ", names)
                    + ") resolves to this machine; specify one with --host, or add "
                    + route
                    + " to the certificate with 'vedette certificates'"));
  }

  /** Returns whether a client that verifies host names can connect to this host. */
  boolean accepts(String host) {
    return names.isEmpty() || names.stream().anyMatch(name -> matches(name, host));
  }

  private static boolean matches(String name, String host) {
    if (HostNames.isAddress(host)) {
      return HostNames.isAddress(name)
          && InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(host));
    }
    return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
  }
}
