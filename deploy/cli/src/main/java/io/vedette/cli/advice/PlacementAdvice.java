package io.vedette.cli.advice;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.protocol.slot.KeyPlacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes what a number of shards and a set of rules would do to the sampled workload. */
public final class PlacementAdvice {
  private final List<SampledCall> calls;
  private final int shards;
  private final KeyPlacement planned;
  private final KeyPlacement suggested;

  /**
   * @param planned the rules that the database would have after the reshard
   */
  public PlacementAdvice(List<SampledCall> calls, int shards, KeyPlacement planned) {
    this.calls = List.copyOf(calls);
    this.shards = shards;
    this.planned = planned;
    this.suggested = shards == 1 ? planned : RuleSearch.improve(planned, calls);
  }

  public boolean hasSuggestion() {
    return !suggested.equals(planned);
  }

  /** Whether there are planned or suggested rules, whose groups could be too large. */
  public boolean hasRules() {
    return suggested.hasRules();
  }

  /** Returns the lines that report the cross-shard share and the suggested rules. */
  public List<String> forecast() {
    if (calls.isEmpty()) {
      return List.of("no recent transactions or scripts were sampled");
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "on %d shard%s, %s of the recent transactions and scripts would cross shards (sample size: %,d)",
            shards,
            shards == 1 ? "" : "s",
            percent(crossingShare(planned)),
            calls.size()));
    double remaining = crossingShare(suggested);
    if (hasSuggestion()) {
      lines.add("with other rules, " + percent(remaining) + " would: " + options(suggested));
    }
    if (remaining > 0) {
      lines.add(
          "no suitable rule helps "
              + percent(remaining)
              + "; use hash tags for keys such as "
              + splitExample());
    }
    return lines;
  }

  private double crossingShare(KeyPlacement placement) {
    return calls.stream()
            .mapToDouble(call -> call.weight() * call.crossingProbability(placement, shards))
            .sum()
        / SampledCall.totalWeight(calls.stream());
  }

  private String splitExample() {
    List<String> names =
        calls.stream()
            .filter(call -> call.isSplit(suggested))
            .max(Comparator.comparingDouble(SampledCall::weight))
            .orElseThrow()
            .names();
    return groups(suggested, names).stream()
        .limit(2)
        .map(group -> EscapedText.shortened(group.getFirst()))
        .collect(Collectors.joining(" and "));
  }

  /**
   * Returns a warning if a rule would put most of the data into one slot.
   *
   * @param bytesByName the amount of data that each sampled key or hash tag represents
   */
  public Optional<String> sizeWarning(Map<String, Double> bytesByName) {
    return sizeWarning(planned, "the", bytesByName)
        .or(() -> sizeWarning(suggested, "the suggested", bytesByName));
  }

  private static Optional<String> sizeWarning(
      KeyPlacement placement, String which, Map<String, Double> bytesByName) {
    double totalBytes = bytesByName.values().stream().mapToDouble(Double::doubleValue).sum();
    for (List<String> group : groups(placement, new TreeSet<>(bytesByName.keySet()))) {
      double share = group.stream().mapToDouble(bytesByName::get).sum() / totalBytes;
      if (placement.hasRules() && group.size() > 1 && share > 0.5) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "warning: %s rules put %s of the data into the group of %s, and a group cannot be split over shards",
                which,
                percent(share),
                EscapedText.shortened(group.getFirst())));
      }
    }
    return Optional.empty();
  }

  private static Collection<List<String>> groups(KeyPlacement placement, Collection<String> names) {
    return names.stream()
        .collect(
            Collectors.groupingBy(
                name -> placement.slotOf(Latin1.bytes(name)),
                LinkedHashMap::new,
                Collectors.toList()))
        .values();
  }

  /** Single quotes are safe in a shell, because a rule cannot contain one. */
  private static String options(KeyPlacement placement) {
    return placement.rules().stream()
        .map(rule -> "--together '" + rule + "'")
        .collect(Collectors.joining(" "));
  }

  private static String percent(double share) {
    if (share == 0) {
      return "none";
    }
    return share < 0.01 ? "less than 1%" : "about " + Math.round(100 * share) + "%";
  }
}
