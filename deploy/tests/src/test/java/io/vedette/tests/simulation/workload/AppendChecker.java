package io.vedette.tests.simulation.workload;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Checks a list-append history for atomicity, durability, strict serializability and the order of
 * pipelines.
 */
final class AppendChecker {
  private final List<ListTransaction> transactions;
  private final Map<String, List<String>> lists;
  private final Predicate<ListTransaction> mayBeTorn;
  private final BiConsumer<SimViolation.Kind, String> violations;
  private final Map<String, SimOperation> writers = new HashMap<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private boolean hasViolation;

  /** The lists are the final content of every key. */
  AppendChecker(
      List<ListTransaction> transactions,
      Map<String, List<String>> lists,
      Predicate<ListTransaction> mayBeTorn,
      BiConsumer<SimViolation.Kind, String> violations) {
    this.transactions = transactions;
    this.lists = lists;
    this.mayBeTorn = mayBeTorn;
    this.violations = violations;
  }

  /** Checks atomicity and, if no acknowledged write may be lost, everything else. */
  void check(boolean isLossless) {
    Map<String, String> keyOfValue = new HashMap<>();
    for (ListTransaction transaction : transactions) {
      transaction.appends().forEach((key, value) -> keyOfValue.put(value, key));
      transaction.appends().values().forEach(value -> writers.put(value, transaction.operation()));
    }
    lists.forEach((key, values) -> {
      for (int i = 0; i < values.size(); i++) {
        String value = values.get(i);
        if (positions.put(value, i) != null || !key.equals(keyOfValue.get(value))) {
          report(
              SimViolation.Kind.DUPLICATED_WRITE,
              key + " has an extra " + value + " of " + writers.get(value));
        }
      }
    });
    transactions.forEach(transaction -> checkEffects(transaction, isLossless));
    if (isLossless && !hasViolation) {
      transactions.forEach(this::checkResults);
    }
    if (isLossless && !hasViolation) {
      checkOrder();
    }
  }

  private void checkEffects(ListTransaction transaction, boolean isLossless) {
    SimOperation operation = transaction.operation();
    List<String> missing =
        transaction.appends().values().stream().filter(v -> !positions.containsKey(v)).toList();
    boolean hasEffect = missing.size() < transaction.appends().size();
    if (hasEffect && !missing.isEmpty() && !mayBeTorn.test(transaction)) {
      report(SimViolation.Kind.TORN_TRANSACTION, operation + " lacks only " + missing);
    } else if (hasEffect && operation.outcome() == SimOutcome.REJECTED) {
      report(SimViolation.Kind.REJECTED_WRITE_APPLIED, operation.toString());
    } else if (isLossless && !missing.isEmpty() && operation.outcome() == SimOutcome.EXECUTED) {
      report(SimViolation.Kind.LOST_WRITE, operation.toString());
    }
  }

  /** Lists only grow, so every result must agree with the final lists. */
  private void checkResults(ListTransaction transaction) {
    transaction
        .reads()
        .forEach((key, read) -> {
          List<String> list = lists.get(key);
          if (read.size() > list.size() || !list.subList(0, read.size()).equals(read)) {
            report(
                SimViolation.Kind.NOT_SERIALIZABLE,
                transaction.operation() + " read " + read + ", but " + key + " is " + list);
          }
        });
    transaction
        .lengths()
        .forEach((key, length) -> {
          if (positions.get(transaction.appends().get(key)) != length - 1) {
            report(
                SimViolation.Kind.NOT_SERIALIZABLE,
                transaction.operation() + " got the wrong length " + length + " for " + key);
          }
        });
  }

  private void checkOrder() {
    PrecedenceGraph graph = new PrecedenceGraph();
    for (List<String> list : lists.values()) {
      for (int i = 1; i < list.size(); i++) {
        graph.require(writers.get(list.get(i - 1)), writers.get(list.get(i)));
      }
    }
    for (ListTransaction transaction : transactions) {
      SimOperation operation = transaction.operation();
      if (operation.predecessor() != null && operation.outcome() == SimOutcome.EXECUTED) {
        graph.require(operation.predecessor(), operation);
      }
      transaction
          .reads()
          .forEach((key, read) -> {
            if (!read.isEmpty()) {
              graph.require(writers.get(read.getLast()), operation);
            }
            if (read.size() < lists.get(key).size()) {
              graph.require(operation, writers.get(lists.get(key).get(read.size())));
            }
          });
    }
    graph.requireRealTimeOrder(transactions.stream().map(ListTransaction::operation).toList());
    graph
        .findCycle()
        .ifPresent(
            cycle -> report(SimViolation.Kind.NOT_SERIALIZABLE, "dependency cycle " + cycle));
  }

  private void report(SimViolation.Kind kind, String detail) {
    hasViolation = true;
    violations.accept(kind, detail);
  }
}
