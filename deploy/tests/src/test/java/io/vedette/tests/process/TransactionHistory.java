package io.vedette.tests.process;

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
 * Whether all that clients saw of their transactions has one explanation: an order in which each is
 * executed as a whole, at an instant between its call and its answer. That is strict
 * serializability.
 *
 * <p>Every written value is another one, and who writes a key sees what it held. So it is known who
 * came before whom: who wrote a value, before all who saw it; they, before who replaced it; and
 * whoever was answered, before all who called later. There is an explanation unless that goes round
 * in a circle, somebody's write was passed over, or only a part of a transaction is there.
 */
final class TransactionHistory {
  /** In place of an answer that never came, or that said that nobody knows. */
  static final long NEVER = Long.MAX_VALUE;

  /** What each key holds before the first write. */
  static final String NOTHING = "";

  /**
   * One transaction.
   *
   * @param seen what keys held before it; empty if there was no answer
   * @param written what it has them hold
   */
  record Transaction(
      long callNanos, long answerNanos, Map<String, String> seen, Map<String, String> written) {
    boolean isKnown() {
      return answerNanos != NEVER;
    }
  }

  /** What a key held. */
  private record Version(String key, String value) {}

  private final List<Transaction> all = new ArrayList<>();
  private final Map<Version, Integer> writers = new HashMap<>();

  /** Who replaced a version, as far as somebody knows it. */
  private final Map<Version, Integer> heirs = new HashMap<>();

  /** For each node those that come later; transactions first, then the instants between them. */
  private final List<Set<Integer>> later = new ArrayList<>();

  synchronized void add(Transaction transaction) {
    all.add(transaction);
  }

  synchronized int size() {
    return all.size();
  }

  /** Why there is no explanation; empty if there is one. To be asked once, when all is over. */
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

  /** Each answer is an instant; whoever calls behind it comes later than all answered by then. */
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
    // What is left leads to a circle if one goes back from it for long enough.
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

  /**
   * A transaction of which one write was seen, and another one has surely not been there. Only who
   * reads when all others are done knows what came last.
   */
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
    last.seen.forEach(
        (key, value) -> {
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
