package io.vedette.drill.workload;

import io.vedette.drill.load.ShardKeys;
import io.vedette.protocol.topology.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Names the keys of one chaos drill. Consecutive numbers are on different shards. Half of the keys
 * are in the last slot of their shard, which a reshard moves first.
 */
public final class ChaosKeys {
  private final String prefix;
  private final int shards;
  private final ShardKeys tags;

  /**
   * @param slots the slot ranges of each shard
   */
  public ChaosKeys(String prefix, List<String> slots) {
    this.prefix = prefix;
    this.shards = slots.size();
    List<String> places = new ArrayList<>();
    for (int i = 0; i < 2 * shards; i++) {
      SlotSet owned = SlotSet.parse(slots.get(i % shards));
      boolean moves = (i / shards + i % shards) % 2 == 1;
      places.add((moves ? owned.last(1) : owned).toString());
    }
    this.tags = ShardKeys.of(places);
  }

  public String prefix() {
    return prefix;
  }

  String key(String name, long number) {
    return prefix + "{" + tags.tag((int) (number % (2 * shards))) + "}" + name + ":" + number;
  }

  /** Returns {@code perShard} keys for each shard. */
  List<String> keys(String name, int perShard) {
    return IntStream.range(0, perShard * shards).mapToObj(number -> key(name, number)).toList();
  }

  /** Two keys of a list made by {@link #keys}, on different shards as of the drill's start. */
  List<String> pair(List<String> keys, Random random) {
    int from = random.nextInt(keys.size());
    int to = random.nextInt(keys.size());
    while (to % shards == from % shards) {
      to = random.nextInt(keys.size());
    }
    return List.of(keys.get(from), keys.get(to));
  }
}
