package io.vedette.node.subsystem.control;

import io.vedette.protocol.topology.Endpoint;

/**
 * Identifies a node process.
 *
 * @param control its control address
 * @param host the host at which clients reach its shard copies
 * @param portBase the copy of the k-th shard listens on portBase + k
 * @param zone the value of {@code availability-zone}; empty if not set
 */
public record NodeIdentity(
    Endpoint control,
    String database,
    String name,
    long incarnation,
    String host,
    int portBase,
    String zone) {
  /** Returns the address at which this node serves its copy of the k-th shard. */
  public Endpoint copy(int k) {
    return new Endpoint(host, portBase + k);
  }
}
