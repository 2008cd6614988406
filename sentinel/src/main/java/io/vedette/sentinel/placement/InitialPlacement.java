package io.vedette.sentinel.placement;

import io.vedette.control.message.Announce;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Zones;
import io.vedette.sentinel.placement.CopySpread.Crowding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Creates the first topology. Slots are split evenly, and masters are assigned round-robin to nodes
 * in alternating zones. Each master's replicas go on the following nodes, skipping zones and hosts
 * that already have a copy of the shard.
 */
public final class InitialPlacement {
  private InitialPlacement() {}

  /**
   * @param nodes in the order of their names, more than {@code replicas}
   */
  public static Topology place(
      TopologyVersion version, List<Announce> nodes, int shards, int replicas) {
    List<Announce> ring = Zones.interleave(nodes, Announce::zone);
    boolean hasZones = nodes.stream().anyMatch(node -> !node.zone().isEmpty());
    Map<String, Integer> copiesByNode = new HashMap<>();
    for (int k = 0; k < shards; k++) {
      copiesByNode.merge(ring.get(k % ring.size()).name(), 1, Integer::sum);
    }
    // Round-robin placement alone fills the nodes evenly only if the zones are equally large.
    ToIntFunction<CopyLocation> load =
        copy -> hasZones ? copiesByNode.getOrDefault(copy.node(), 0) : 0;
    List<Shard> placed = new ArrayList<>(shards);
    for (int k = 0; k < shards; k++) {
      List<CopyLocation> candidates = new ArrayList<>();
      for (int i = 0; i < ring.size(); i++) {
        candidates.add(copyOn(ring.get((k + i) % ring.size()), k));
      }
      List<CopyLocation> copies = new ArrayList<>(List.of(candidates.removeFirst()));
      while (copies.size() <= replicas) {
        CopyLocation replica =
            Collections.min(
                candidates,
                Comparator.comparing((CopyLocation copy) -> Crowding.of(copy, copies))
                    .thenComparingInt(load));
        candidates.remove(replica);
        copies.add(replica);
        copiesByNode.merge(replica.node(), 1, Integer::sum);
      }
      Announce master = ring.get(k % ring.size());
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
    return new CopyLocation(
        node.name(), new Endpoint(node.host(), node.port() + k), node.from(), node.zone());
  }
}
