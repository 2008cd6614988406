package io.vedette.node.subsystem.cluster;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An immutable view of a topology in the form that Redis Cluster clients expect. */
final class ClusterMap {
  /** A contiguous range of slots owned by one shard. */
  record Range(SlotRange slots, Shard shard) {}

  private final Topology topology;
  private final String database;
  private final Map<String, List<ClusterNode>> byShard = new LinkedHashMap<>();
  private final List<Range> ranges = new ArrayList<>();

  ClusterMap(String database, Topology topology) {
    this.database = database;
    this.topology = topology;
    for (Shard shard : topology.shards()) {
      List<ClusterNode> nodes = new ArrayList<>();
      nodes.add(ClusterNode.of(database, shard, shard.masterCopy()));
      shard.replicas().forEach(copy -> nodes.add(ClusterNode.of(database, shard, copy)));
      byShard.put(shard.name(), nodes);
      shard.slots().ranges().forEach(slots -> ranges.add(new Range(slots, shard)));
    }
    ranges.sort(Comparator.comparing(range -> range.slots().first()));
  }

  Topology topology() {
    return topology;
  }

  /** All slots in their order. */
  List<Range> ranges() {
    return ranges;
  }

  /** The shard's nodes, its master first. */
  List<ClusterNode> nodesOf(Shard shard) {
    return byShard.get(shard.name());
  }

  List<ClusterNode> nodes() {
    return byShard.values().stream().flatMap(List::stream).toList();
  }

  /** The node of this id; null if there is none. */
  ClusterNode node(String id) {
    return nodes().stream().filter(node -> node.id().equals(id)).findAny().orElse(null);
  }

  String shardId(String shard) {
    return ClusterNode.idOf(database, shard);
  }
}
