package io.vedette.tests.process.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks a transaction history for strict serializability.
 *
 * <p>Written values are unique, and each write also reads the previous value. This gives a
 * precedence graph: a value's writer precedes its readers, the readers precede the next writer, and
 * a completed transaction precedes all that start later. A cycle, a lost update or a partly applied
 * transaction is a violation.
 */
final class TransactionHistory {
  /** The reply time of a transaction whose outcome is unknown. */
  static final long NEVER = Long.MAX_VALUE;

  /** What each key holds before the first write. */
  static final String NOTHING = "";

  /**
   * A transaction.
   *
   * @param seen the values that it read; empty if it got no reply
   * @param written the values that it wrote
   */
  record Transaction(
      long callNanos, long answerNanos, Map<String, String> seen, Map<String, String> written) {
    boolean isKnown() {
      return answerNanos != NEVER;
    }
  }

  private record Version(String key, String value) {}

  private final List<Transaction> all = new ArrayList<>();
  private final Map<Version, Integer> writers = new HashMap<>();

  /** The index of the transaction that overwrote each version, if known. */
  private final Map<Version, Integer> heirs = new HashMap<>();

  /** The successors of each graph node: transactions first, then points in time. */
  private final List<Set<Integer>> later = new ArrayList<>();

  synchronized void add(Transaction transaction) {
    all.add(transaction);
  }

  synchronized int size() {
    return all.size();
  }

  /** Describes a violation, if there is one. Call it once, when the history is complete. */
  synchronized Optional<String> contradiction() {
    for (int i = 0; i < all.size(); i++) {
      later.add(new HashSet<>());
      int writer = i;
      all.get(i).written.forEach((key, value) -> writers.put(new Version(key, value), writer));
    }
    for (int i = 0; i < all.size(); i++) {
      for (Map.Entry<String, String> entry : all.get(i).seen.entrySet()) {
        Version version = new Version(entry.getKey(), entry.getValue());
        if (!version.value.equals(NOTHING) && !writers.containsKey(version)) {
          return Optional.of("nobody wrote " + version);
        }
        if (all.get(i).written.containsKey(version.key)) {
          Integer other = heirs.putIfAbsent(version, i);
          if (other != null) {
            return Optional.of(
                version + " was replaced by " + all.get(other) + " and " + all.get(i));
          }
        }
      }
    }
    orderByVersions();
    orderByTime();
    return circle().or(this::half);
  }

  private void orderByVersions() {
    for (int i = 0; i < all.size(); i++) {
      for (Map.Entry<String, String> entry : all.get(i).seen.entrySet()) {
        Version version = new Version(entry.getKey(), entry.getValue());
        comesBefore(writers.get(version), i);
        comesBefore(i, heirs.get(version));
      }
    }
  }

  private void comesBefore(Integer first, Integer second) {
    if (first != null && second != null && !first.equals(second)) {
      later.get(first).add(second);
    }
  }

  /** Adds real-time edges: a transaction follows all that completed before it started. */
  private void orderByTime() {
    List<Integer> answered = new ArrayList<>();
    List<Integer> called = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      called.add(i);
      if (all.get(i).isKnown()) {
        answered.add(i);
      }
    }
    answered.sort(Comparator.comparingLong(i -> all.get(i).answerNanos));
    called.sort(Comparator.comparingLong(i -> all.get(i).callNanos));
    int next = 0;
    for (int i : called) {
      while (next < answered.size()
          && all.get(answered.get(next)).answerNanos < all.get(i).callNanos) {
        later.add(new HashSet<>());
        int instant = later.size() - 1;
        comesBefore(answered.get(next), instant);
        comesBefore(next == 0 ? null : instant - 1, instant);
        next++;
      }
      comesBefore(next == 0 ? null : later.size() - 1, i);
    }
  }

  private Optional<String> circle() {
    int[] before = new int[later.size()];
    later.forEach(those -> those.forEach(i -> before[i]++));
    ArrayDeque<Integer> first = new ArrayDeque<>();
    for (int i = 0; i < before.length; i++) {
      if (before[i] == 0) {
        first.add(i);
      }
    }
    int ordered = 0;
    while (!first.isEmpty()) {
      ordered++;
      for (int i : later.get(first.remove())) {
        if (--before[i] == 0) {
          first.add(i);
        }
      }
    }
    if (ordered == later.size()) {
      return Optional.empty();
    }
    // Following predecessors from any remaining node leads into a cycle.
    Map<Integer, Integer> back = new HashMap<>();
    for (int i = 0; i < before.length; i++) {
      for (int next : before[i] > 0 ? later.get(i) : Set.<Integer>of()) {
        back.put(next, i);
      }
    }
    int at = back.keySet().iterator().next();
    for (int i = 0; i < before.length; i++) {
      at = back.get(at);
    }
    List<Integer> round = new ArrayList<>();
    while (!round.contains(at)) {
      round.add(at);
      at = back.get(at);
    }
    return Optional.of(
        round.reversed().stream()
            .filter(i -> i < all.size())
            .map(i -> all.get(i).toString())
            .collect(Collectors.joining("\n  before ", "a circle: ", "")));
  }

  /** Finds a partly applied transaction. This needs a final read after all other transactions. */
  private Optional<String> half() {
    Transaction last =
        all.stream().max(Comparator.comparingLong(Transaction::callNanos)).orElse(null);
    if (last == null
        || all.stream()
            .anyMatch(one -> one != last && one.isKnown() && one.answerNanos >= last.callNanos)) {
      return Optional.empty();
    }
    Set<Version> there = new HashSet<>();
    Set<String> gapless = new HashSet<>();
    last.seen.forEach((key, value) -> {
      Version version = new Version(key, NOTHING);
      while (there.add(version) && heirs.containsKey(version)) {
        version = new Version(key, all.get(heirs.get(version)).written.get(key));
      }
      if (there.contains(new Version(key, value))) {
        gapless.add(key);
      }
    });
    for (Transaction one : all) {
      Set<Version> versions =
          one.written.entrySet().stream()
              .map(entry -> new Version(entry.getKey(), entry.getValue()))
              .collect(Collectors.toSet());
      boolean isSeen =
          all.stream()
              .flatMap(other -> other.seen.entrySet().stream())
              .anyMatch(entry -> versions.contains(new Version(entry.getKey(), entry.getValue())));
      for (Version version : versions) {
        if (isSeen && gapless.contains(version.key) && !there.contains(version)) {
          return Optional.of(version + " is missing of " + one);
        }
      }
    }
    return Optional.empty();
  }
}
