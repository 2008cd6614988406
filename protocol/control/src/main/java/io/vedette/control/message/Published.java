package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.Arrays;
import java.util.Objects;

/**
 * A Pub/Sub message forwarded between nodes, so that subscribers on all shard copies receive it, as
 * in Redis Cluster. Replicas of the publishing master receive it through the replication stream
 * instead.
 *
 * @param shard the shard on which the message was published
 * @param node the only node whose copy of that shard has delivered the message; empty if all of its
 *     copies deliver it
 */
public record Published(Endpoint from, String shard, String node, byte[] channel, byte[] payload)
    implements ToMember {
  /** The maximum combined size of channel and payload. */
  public static final int MAX_BYTES = (4 << 20) - (1 << 12);

  /** Whether the given copy has already received the message. */
  public boolean isKnownTo(String otherShard, String otherNode) {
    return shard.equals(otherShard) && (node.isEmpty() || node.equals(otherNode));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Published message
        && message.from.equals(from)
        && message.shard.equals(shard)
        && message.node.equals(node)
        && Arrays.equals(message.channel, channel)
        && Arrays.equals(message.payload, payload);
  }

  @Override
  public int hashCode() {
    return Objects.hash(from, shard, node, Arrays.hashCode(channel), Arrays.hashCode(payload));
  }
}
