package io.vedette.node.subsystem.diagnostics;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the keys with the largest total weight in bounded memory. When the table is full, the
 * lighter half is dropped, so a key's total can be too low by what it had before it was dropped.
 */
final class TopKeys {
  static final int MAX_KEYS = 4096;

  /** Longer names are cut, so that the table stays small. */
  static final int MAX_NAME_BYTES = 1024;

  private final Map<String, long[]> weights = new HashMap<>();

  /** Adds weight to a key, whose name has one char for each byte. */
  void add(String key, long weight) {
    if (weights.size() >= MAX_KEYS && !weights.containsKey(key)) {
      List<String> lightest = sorted().skip(MAX_KEYS / 2).map(Map.Entry::getKey).toList();
      lightest.forEach(weights::remove);
    }
    weights.computeIfAbsent(key, _ -> new long[1])[0] += weight;
  }

  /** Returns the heaviest keys with their totals, the heaviest first. */
  Map<String, Long> top(int count) {
    Map<String, Long> top = new LinkedHashMap<>();
    sorted().limit(count).forEach(each -> top.put(each.getKey(), each.getValue()[0]));
    return top;
  }

  private Stream<Map.Entry<String, long[]>> sorted() {
    return weights.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> -each.getValue()[0]));
  }
}
