package io.vedette.node.subsystem.control.endpoint;

import io.vedette.control.message.AnnouncedAddress;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.List;
import java.util.stream.Stream;

/** Directives for Redis Cluster clients: whether a node serves them, and at which address. */
public final class ClusterDirectives {
  /** How CLUSTER replies and MOVED name a node. */
  public enum EndpointType {
    IP,
    HOSTNAME,
    UNKNOWN_ENDPOINT
  }

  static final int MAX_PORT = 65_535;

  public static final Directive<Boolean> CLUSTER_CLIENTS =
      Directive.yesNo("cluster-clients", false);

  static final Directive<EndpointType> ENDPOINT_TYPE =
      Directive.choice("cluster-preferred-endpoint-type", EndpointType.IP);

  private static final Directive<String> IP = host("cluster-announce-ip");
  private static final Directive<String> HOSTNAME = host("cluster-announce-hostname");
  private static final Directive<Integer> PORT = port("cluster-announce-port");
  private static final Directive<Integer> TLS_PORT = port("cluster-announce-tls-port");
  private static final Directive<Integer> BUS_PORT = port("cluster-announce-bus-port");

  // Valkey's directives, which take precedence over those above.
  private static final Directive<String> CLIENT_IPV4 =
      host("cluster-announce-client-ipv4").unlisted();
  private static final Directive<String> CLIENT_IPV6 =
      host("cluster-announce-client-ipv6").unlisted();
  private static final Directive<Integer> CLIENT_PORT =
      port("cluster-announce-client-port").unlisted();
  private static final Directive<Integer> CLIENT_TLS_PORT =
      port("cluster-announce-client-tls-port").unlisted();

  /** The directives of a node's own address, which are never database-wide. */
  public static final List<Directive<?>> ADDRESS =
      List.of(
          IP,
          HOSTNAME,
          PORT,
          TLS_PORT,
          BUS_PORT,
          CLIENT_IPV4,
          CLIENT_IPV6,
          CLIENT_PORT,
          CLIENT_TLS_PORT);

  private ClusterDirectives() {}

  /** Returns the directives that have an effect only with {@link #CLUSTER_CLIENTS}. */
  public static List<Directive<?>> dependent() {
    return Stream.concat(ADDRESS.stream(), Stream.of(ENDPOINT_TYPE)).toList();
  }

  static AnnouncedAddress address(ConfigSet config) {
    return new AnnouncedAddress(
        config.get(config.isDefault(CLIENT_IPV4) ? IP : CLIENT_IPV4),
        config.get(CLIENT_IPV6),
        config.get(HOSTNAME),
        config.get(config.isDefault(CLIENT_PORT) ? PORT : CLIENT_PORT),
        config.get(config.isDefault(CLIENT_TLS_PORT) ? TLS_PORT : CLIENT_TLS_PORT),
        config.get(BUS_PORT));
  }

  /** Other characters, such as spaces and commas, would corrupt CLUSTER NODES and MOVED. */
  private static Directive<String> host(String name) {
    return Directive.text(name, "")
        .lenientInFiles()
        .unless(host ->
            host.matches("[\\w.-]{0,255}|(?=.*:.*:)[\\p{XDigit}:.]{2,45}")
                ? null
                : "must be one IP address or host name, without a port or brackets");
  }

  private static Directive<Integer> port(String name) {
    return Directive.integer(name, 0, 0, MAX_PORT).lenientInFiles();
  }
}
