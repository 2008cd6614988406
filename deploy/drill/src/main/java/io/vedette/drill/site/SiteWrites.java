package io.vedette.drill.site;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The transactions of the site drill, and the checks of a site's data against them. A transaction
 * appends one value to two lists. Thread-safe.
 */
final class SiteWrites {
  /** The number of lists, which is large enough for most transactions to span shards. */
  static final int LISTS = 8;

  /**
   * One transaction.
   *
   * @param acknowledgedNs {@link #UNACKNOWLEDGED} if it was refused, or its outcome is unknown
   */
  record Transaction(long id, long sentNs, long acknowledgedNs) {
    static final long UNACKNOWLEDGED = Long.MAX_VALUE;

    String value() {
      return "write-" + id + ";";
    }

    List<String> keys() {
      return List.of(keyOf(id), keyOf(id + 1 + id / LISTS % (LISTS - 1)));
    }

    boolean isAcknowledged() {
      return acknowledgedNs != UNACKNOWLEDGED;
    }
  }

  /**
   * How a site's data differs from the transactions.
   *
   * @param lost the acknowledged transactions that it lacks, the earliest first
   */
  record Verdict(List<Transaction> lost, List<String> violations) {}

  private final List<Transaction> all = Collections.synchronizedList(new ArrayList<>());

  static String keyOf(long number) {
    return "drill:site:" + number % LISTS;
  }

  void add(Transaction transaction) {
    all.add(transaction);
  }

  /** Returns the acknowledged transactions that were sent after a time, the earliest first. */
  List<Transaction> acknowledgedSince(long startNs) {
    return List.copyOf(all).stream()
        .filter(one -> one.isAcknowledged() && one.sentNs > startNs)
        .sorted(Comparator.comparingLong(Transaction::acknowledgedNs))
        .toList();
  }

  /**
   * Checks that the lists show one instant with whole transactions.
   *
   * @param discarded transactions that an earlier promotion has lost
   */
  Verdict check(Map<String, List<String>> lists, List<Transaction> discarded) {
    Map<String, Integer> counts = new HashMap<>();
    lists.values().forEach(list -> list.forEach(value -> counts.merge(value, 1, Integer::sum)));
    List<String> violations = new ArrayList<>();
    counts.forEach((value, count) -> {
      if (count != 2) {
        violations.add(value + " is in " + count + " lists instead of 2");
      }
    });
    Set<Transaction> excused = new HashSet<>(discarded);
    List<Transaction> lost =
        acknowledgedSince(Long.MIN_VALUE).stream()
            .filter(one -> !counts.containsKey(one.value()) && !excused.contains(one))
            .toList();
    if (!lost.isEmpty()) {
      List.copyOf(all).stream()
          .filter(
              one -> one.sentNs > lost.getFirst().acknowledgedNs && counts.containsKey(one.value()))
          .findFirst()
          .ifPresent(later ->
              violations.add(
                  later.value()
                      + " is there, but the earlier "
                      + lost.getFirst().value()
                      + " is not"));
    }
    return new Verdict(lost, violations);
  }
}
