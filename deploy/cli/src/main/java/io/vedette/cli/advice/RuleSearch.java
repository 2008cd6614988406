package io.vedette.cli.advice;

import io.vedette.protocol.resp.EscapedText;
import io.vedette.protocol.slot.KeyPlacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds narrow placement rules that keep the keys of sampled calls together. Each separator in the
 * common prefix of a call's keys gives a candidate. The candidates are tried from the narrowest to
 * the widest, and a wider one replaces the rules within it only if it is clearly better.
 */
final class RuleSearch {
  private static final String SEPARATORS = ":_-./|#";

  /** The share of the split calls that justifies a rule. */
  private static final double MIN_SUPPORT = 0.01;

  /** The share of a wider rule's calls that the narrower rules must miss. */
  private static final double MIN_GAIN = 0.05;

  /** More rules under one prefix probably contain IDs, so they would miss future keys. */
  private static final int MAX_SIBLINGS = 4;

  private static final Comparator<String> NARROWEST_FIRST =
      Comparator.<String>comparingInt(rule -> -prefixOf(rule).length())
          .thenComparing(Comparator.reverseOrder());

  private RuleSearch() {}

  /** Returns the given rules, extended or widened where that helps. */
  static KeyPlacement improve(KeyPlacement given, List<SampledCall> calls) {
    KeyPlacement chosen = given;
    for (String rule : candidates(calls.stream().filter(call -> call.isSplit(given)).toList())) {
      Map<Boolean, List<String>> byOverlap =
          chosen.rules().stream()
              .collect(Collectors.partitioningBy(it -> it.startsWith(prefixOf(rule))));
      Optional<KeyPlacement> next = placementOf(byOverlap.get(false), rule);
      if (next.isPresent() && isBetter(rule, byOverlap.get(true), calls)) {
        chosen = next.get();
      }
    }
    return chosen;
  }

  /** Returns empty if the rule is malformed, lies within another, or is one too many. */
  private static Optional<KeyPlacement> placementOf(List<String> others, String rule) {
    try {
      return Optional.of(KeyPlacement.of(Stream.concat(others.stream(), Stream.of(rule)).toList()));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static boolean isBetter(String rule, List<String> replaced, List<SampledCall> calls) {
    double required =
        replaced.size() > MAX_SIBLINGS || generalizes(rule, replaced) ? 1 : 1 - MIN_GAIN;
    return joinedWeight(replaced, calls) <= required * joinedWeight(List.of(rule), calls);
  }

  /** Whether the rule forms the same groups, and covers idle ones: {@code q:*} for {@code q:a:}. */
  private static boolean generalizes(String rule, List<String> replaced) {
    Pattern oneSegment = Pattern.compile(Pattern.quote(prefixOf(rule)) + "[^:*]+:?");
    return rule.endsWith("*") && replaced.stream().allMatch(oneSegment.asMatchPredicate());
  }

  /** Returns the weight of the calls that use one slot because of these rules. */
  private static double joinedWeight(List<String> rules, List<SampledCall> calls) {
    KeyPlacement placement = KeyPlacement.of(rules);
    return SampledCall.totalWeight(
        calls.stream()
            .filter(call -> !call.isSplit(placement) && call.isSplit(KeyPlacement.DEFAULT)));
  }

  private static List<String> candidates(List<SampledCall> split) {
    Map<String, Double> support = new HashMap<>();
    for (SampledCall call : split) {
      rulesThatJoin(call.names()).forEach(rule -> support.merge(rule, call.weight(), Double::sum));
    }
    double minimum = MIN_SUPPORT * SampledCall.totalWeight(split.stream());
    return support.keySet().stream()
        .filter(rule -> support.get(rule) >= minimum)
        .map(EscapedText::utf8)
        .sorted(NARROWEST_FIRST)
        .toList();
  }

  private static List<String> rulesThatJoin(List<String> names) {
    String common = names.stream().reduce(RuleSearch::commonPrefix).orElseThrow();
    List<String> rules = new ArrayList<>();
    for (int end = 1; end <= common.length(); end++) {
      int segmentStart = common.lastIndexOf(':', end - 1) + 1;
      if (segmentStart > 0 && isBoundary(names, end, ":")) {
        rules.add(common.substring(0, segmentStart) + "*");
      }
      if (isBoundary(names, end, SEPARATORS)) {
        rules.add(common.substring(0, Math.min(end + 1, common.length())));
      }
    }
    // The operator must be able to read and type a rule.
    rules.removeIf(rule -> !EscapedText.of(rule).equals(EscapedText.utf8(rule)));
    return rules;
  }

  private static boolean isBoundary(List<String> names, int index, String separators) {
    return names.stream()
        .allMatch(name -> name.length() == index || separators.indexOf(name.charAt(index)) >= 0);
  }

  /** Stops at an asterisk, which a rule cannot match literally. */
  private static String commonPrefix(String one, String other) {
    int limit = Math.min(one.length(), other.length());
    int end = 0;
    while (end < limit && one.charAt(end) == other.charAt(end) && one.charAt(end) != '*') {
      end++;
    }
    return one.substring(0, end);
  }

  private static String prefixOf(String rule) {
    return rule.endsWith("*") ? rule.substring(0, rule.length() - 1) : rule;
  }
}
