package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.Arrays;
import java.util.Objects;

/**
 * Node to node: a message that clients of all copies are to hear, as in Redis Cluster. Those of the
 * same shard hear of it by the stream.
 *
 * @param shard whose copy was told to publish it
 * @param node name of the only node whose copy of that shard has delivered it; empty if all do
 */
public record Published(Endpoint from, String shard, String node, byte[] channel, byte[] payload)
    implements ToMember {
  /** So many bytes of channel and payload can be sent. */
  public static final int MAX_BYTES = (4 << 20) - (1 << 12);

  /** Whether a copy has it already. */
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
