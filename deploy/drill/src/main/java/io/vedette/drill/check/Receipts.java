package io.vedette.drill.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tracks one client's writes until they are verified. Each write increments a hash field of its
 * own, the receipt, in every key that it changes. The receipts show how often each part ran.
 *
 * <p>Verified writes are forgotten, which bounds memory. A write is verified only after a delay, so
 * the newest writes, which a failover would lose first, are always verified after that failover. A
 * write with an unknown outcome can take effect at any time, so it waits for the end of the drill.
 */
public final class Receipts {
  static final long DELAY_MS = 3_000;
  static final int MAX_PENDING = 20_000;

  /**
   * A write that is not verified yet.
   *
   * @param id the name of its receipt
   * @param atMs when its reply arrived, from the start of the drill
   */
  public record Write(String id, List<String> keys, Outcome outcome, long atMs) {
    /**
     * Compares the outcome with the receipts.
     *
     * @param counts the receipt in each of the keys; 0 if it is missing
     */
    public Optional<Violation> verify(List<Long> counts) {
      long min = Collections.min(counts);
      long max = Collections.max(counts);
      if (max > 1) {
        return violation(Check.AT_MOST_ONCE, "was applied more than once", counts);
      }
      if (min != max) {
        return violation(Check.ATOMICITY, "was applied to only some of its keys", counts);
      }
      if (max == 0 && outcome == Outcome.CONFIRMED) {
        return violation(Check.DURABILITY, "is lost", counts);
      }
      if (max == 1 && outcome == Outcome.REFUSED) {
        return violation(Check.AT_MOST_ONCE, "was applied", counts);
      }
      return Optional.empty();
    }

    private Optional<Violation> violation(Check check, String what, List<Long> counts) {
      return Optional.of(
          new Violation(
              check,
              String.format(
                  Locale.ROOT,
                  "%s (%s at %.1f s) %s: receipts %s in %s",
                  id,
                  outcome.name().toLowerCase(Locale.ROOT),
                  atMs / 1e3,
                  what,
                  counts,
                  keys)));
    }
  }

  private final Deque<Write> answered = new ArrayDeque<>();
  private final Deque<Write> unknown = new ArrayDeque<>();

  public void add(Write write) {
    queueOf(write).add(write);
  }

  /** Whether the client must stop writing until some writes are verified. */
  public boolean isFull() {
    return answered.size() + unknown.size() >= MAX_PENDING;
  }

  /** The oldest writes that can be verified while the drill runs. */
  public List<Write> due(long nowMs, int limit) {
    List<Write> due = new ArrayList<>();
    for (Write write : answered) {
      if (due.size() == limit || nowMs - write.atMs() < DELAY_MS) {
        break;
      }
      due.add(write);
    }
    return due;
  }

  /** The oldest writes of any outcome, for the end of the drill. */
  public List<Write> remaining(int limit) {
    return Stream.concat(answered.stream(), unknown.stream()).limit(limit).toList();
  }

  public void remove(Write write) {
    queueOf(write).remove(write);
  }

  private Deque<Write> queueOf(Write write) {
    return write.outcome() == Outcome.UNKNOWN ? unknown : answered;
  }
}
