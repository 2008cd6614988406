package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the first topology. Slots are split evenly, masters are assigned to nodes round-robin,
 * and each master's replicas go on the following nodes.
 */
public final class InitialPlacement {
  private InitialPlacement() {}

  /**
   * @param nodes in the order of their names, more than {@code replicas}
   */
  public static Topology place(
      TopologyVersion version, List<Announce> nodes, int shards, int replicas) {
    List<Shard> placed = new ArrayList<>(shards);
    for (int k = 0; k < shards; k++) {
      List<CopyLocation> copies = new ArrayList<>(replicas + 1);
      for (int i = 0; i <= replicas; i++) {
        copies.add(copyOn(nodes.get((k + i) % nodes.size()), k));
      }
      Announce master = nodes.get(k % nodes.size());
      placed.add(
          new Shard(
              "shard-" + k,
              SlotSet.even(k, shards),
              version.epoch(),
              master.name(),
              master.incarnation(),
              copies));
    }
    return new Topology(version, placed);
  }

  /** Where a node hosts its copy of the k-th shard. */
  public static CopyLocation copyOn(Announce node, int k) {
    return new CopyLocation(node.name(), new Endpoint(node.host(), node.port() + k), node.from(), node.zone());
  }
}
