package io.vedette.drill.load;

import io.vedette.cluster.SlotTags;
import io.vedette.protocol.topology.SlotSet;
import java.util.List;

/**
 * Finds for each shard a hash tag whose slot it owns, so that a writer chooses where a key lives.
 */
public record ShardKeys(List<String> tags) {

  /**
   * @param slotRanges each shard's slots as {@code first-last} ranges, separated by commas
   */
  public static ShardKeys of(List<String> slotRanges) {
    return new ShardKeys(slotRanges.stream().map(SlotSet::parse).map(SlotTags::within).toList());
  }

  /** The hash tag of the keys that live on the shard. */
  public String tag(int shard) {
    return tags.get(shard);
  }

  /** A key that lives on the shard. */
  String key(int shard, String rest) {
    return "drill:{" + tags.get(shard) + "}:" + rest;
  }
}
