package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.protocol.slot.KeyPlacement;
import java.util.List;
import java.util.Map;

/**
 * The shards and placement rules that a sentinel reports.
 *
 * @param masters the master of each shard
 * @param acceptsForeignKeys whether a shard's own port accepts the keys of other shards
 * @param checksKeys whether the sentinels check for such keys before the first migration
 * @param hasMisplacedKeys whether that check has found keys that are still there
 */
public record ShardLayout(
    List<Address> masters,
    KeyPlacement placement,
    boolean acceptsForeignKeys,
    boolean checksKeys,
    boolean hasMisplacedKeys) {
  static ShardLayout of(Map<String, Reply> topology) {
    List<Address> masters =
        topology.get("shards").items().stream()
            .map(shard -> shard.fields().get("master").fields())
            .map(SentinelReport::address)
            .toList();
    Map<String, Reply> upgrade = topology.get("upgrade").fields();
    return new ShardLayout(
        masters,
        SentinelReport.placement(topology),
        upgrade.get("accepts-foreign-keys").text().equals("1"),
        topology.containsKey("misplaced-keys"),
        !misplacedKeys(topology).isEmpty());
  }

  /** Returns which shards hold misplaced keys; empty if none is known to. */
  static String misplacedKeys(Map<String, Reply> topology) {
    return topology.getOrDefault("misplaced-keys", new Reply.Text("")).text();
  }

  public int shards() {
    return masters.size();
  }
}
