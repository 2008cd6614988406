package io.vedette.protocol.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Compares and orders values of {@code availability-zone}. The empty string means no zone. */
public final class Zones {
  private Zones() {}

  /**
   * Returns whether two processes are known to share a zone. Processes without a zone share none,
   * so the first nodes that get a zone do not attract a copy of every shard.
   */
  public static boolean areSame(String zone, String other) {
    return !zone.isEmpty() && zone.equals(other);
  }

  /** Returns the first item of each zone, then the second of each zone, and so on. */
  public static <T> List<T> interleave(List<T> items, Function<T, String> zoneOf) {
    Map<String, Integer> counts = new HashMap<>();
    Map<T, Integer> ranks = new HashMap<>();
    items.forEach(item -> ranks.put(item, counts.merge(zoneOf.apply(item), 1, Integer::sum)));
    List<T> ordered = new ArrayList<>(items);
    ordered.sort(Comparator.comparing(ranks::get));
    return ordered;
  }
}
