package io.vedette.drill.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What must hold in every atomic read of the chaos drill's keys. */
public final class Invariants {
  private Invariants() {}

  /** Transfers never change the sum of the balances. */
  public static Optional<Violation> total(List<Long> balances, long expected) {
    long total = balances.stream().mapToLong(Long::longValue).sum();
    return total == expected
        ? Optional.empty()
        : torn("the accounts total " + total + " instead of " + expected);
  }

  /**
   * Every job is in exactly one list.
   *
   * @param found the elements of all lists
   */
  public static Optional<Violation> jobs(List<String> found, List<String> expected) {
    List<String> missing = new ArrayList<>(expected);
    List<String> extra = new ArrayList<>();
    for (String job : found) {
      if (!missing.remove(job)) {
        extra.add(job);
      }
    }
    Collections.sort(extra);
    return missing.isEmpty() && extra.isEmpty()
        ? Optional.empty()
        : torn("the job lists lack " + missing + " and have extra copies of " + extra);
  }

  /**
   * A renamed key has exactly one of its two names, and that name agrees with the reply.
   *
   * @param outcome of all attempts at this rename: refused only if each of them was refused
   */
  public static Optional<Violation> rename(
      String from, String to, Outcome outcome, boolean hasOldName, boolean hasNewName) {
    String rename = "RENAME " + from + " " + to;
    if (hasOldName == hasNewName) {
      return torn(rename + " left " + (hasOldName ? "both keys" : "neither key"));
    }
    if (outcome == Outcome.CONFIRMED && hasOldName) {
      return Optional.of(new Violation(Check.DURABILITY, rename + " was confirmed but then lost"));
    }
    if (outcome == Outcome.REFUSED && hasNewName) {
      return Optional.of(new Violation(Check.AT_MOST_ONCE, rename + " was refused but applied"));
    }
    return Optional.empty();
  }

  private static Optional<Violation> torn(String detail) {
    return Optional.of(new Violation(Check.ATOMICITY, detail));
  }
}
