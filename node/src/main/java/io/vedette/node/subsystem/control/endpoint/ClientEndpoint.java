package io.vedette.node.subsystem.control.endpoint;

import io.vedette.node.subsystem.control.endpoint.ClusterDirectives.EndpointType;

/**
 * The address of a shard copy as one Redis Cluster client must use it.
 *
 * @param type which name the client should connect to; HOSTNAME only if there is a host name
 * @param ip an IP address, or a host name if no address is configured
 * @param hostname empty if there is none
 * @param port {@code plainPort} or {@code tlsPort}, matching the client's current connection
 */
public record ClientEndpoint(
    EndpointType type,
    String ip,
    String hostname,
    int port,
    int plainPort,
    int tlsPort,
    int busPort) {

  /** Returns the preferred name; empty if the client should reuse the host it is connected to. */
  public String host() {
    return switch (type) {
      case IP -> ip;
      case HOSTNAME -> hostname;
      case UNKNOWN_ENDPOINT -> "";
    };
  }
}
