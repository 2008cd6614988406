package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * A sentinel's view of the state that Redis Cluster clients need in addition to the topology. The
 * lists may be partial, so the receiver keeps the last value of every entry that is absent.
 *
 * <p>It is sent only to nodes that request it with {@link Announce#clientAddress}.
 */
public record ClusterStatus(Endpoint from, List<NodeAddress> nodes, List<CopyStatus> copies)
    implements ToMember {
  /** The address that a node announces to clients. */
  public record NodeAddress(String node, AnnouncedAddress address) {}

  /**
   * A shard copy's state in its last {@link HealthReport}.
   *
   * @param hasSynced {@link ReplicationProgress#intact}
   * @param offsetBytes the applied replication offset
   */
  public record CopyStatus(String shard, String node, boolean hasSynced, long offsetBytes) {}

  public ClusterStatus {
    nodes = List.copyOf(nodes);
    copies = List.copyOf(copies);
  }

  static void write(WireWriter out, ClusterStatus status) {
    out.writeList(
        status.nodes,
        (o, node) -> {
          o.writeString(node.node);
          AnnouncedAddress.write(o, node.address);
        });
    out.writeList(
        status.copies,
        (o, copy) -> {
          o.writeString(copy.shard);
          o.writeString(copy.node);
          o.writeBoolean(copy.hasSynced);
          o.writeLong(copy.offsetBytes);
        });
  }

  static ClusterStatus read(Endpoint from, WireReader in) {
    return new ClusterStatus(
        from,
        in.readList(i -> new NodeAddress(i.readString(), AnnouncedAddress.read(i))),
        in.readList(
            i -> new CopyStatus(i.readString(), i.readString(), i.readBoolean(), i.readLong())));
  }
}
