package io.vedette.protocol.topology;

import java.util.Objects;

/**
 * One copy of a shard. Its identity is the shard and the node's name; the rest are attributes.
 *
 * @param node name of the node process that hosts it
 * @param endpoint where this copy speaks RESP
 * @param control control address of the node
 * @param zone the node's {@code availability-zone}; empty if not set
 */
public record CopyLocation(String node, Endpoint endpoint, Endpoint control, String zone) {
  public CopyLocation {
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(endpoint, "endpoint");
    Objects.requireNonNull(control, "control");
    Objects.requireNonNull(zone, "zone");
  }

  /** Creates a copy on a node without a zone. */
  public CopyLocation(String node, Endpoint endpoint, Endpoint control) {
    this(node, endpoint, control, "");
  }

  public CopyLocation withZone(String newZone) {
    return new CopyLocation(node, endpoint, control, newZone);
  }

  /** Returns whether the two are equal apart from the zone. */
  public boolean hasSameAddress(CopyLocation other) {
    return node.equals(other.node)
        && endpoint.equals(other.endpoint)
        && control.equals(other.control);
  }
}
