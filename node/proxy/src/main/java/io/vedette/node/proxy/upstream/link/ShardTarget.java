package io.vedette.node.proxy.upstream.link;

import io.vedette.protocol.topology.Endpoint;

/**
 * Identifies the master of a shard.
 *
 * @param shard the shard's name
 * @param endpoint the master's RESP address
 * @param epoch the epoch in which it was appointed
 * @param incarnation identifies the process that was appointed
 */
public record ShardTarget(String shard, Endpoint endpoint, long epoch, long incarnation) {
  /** Whether both targets are the same process, even if it was reappointed. */
  public boolean isProcessOf(ShardTarget other) {
    return other != null && endpoint.equals(other.endpoint) && incarnation == other.incarnation;
  }
}
