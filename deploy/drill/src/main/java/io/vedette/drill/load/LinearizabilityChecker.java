package io.vedette.drill.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Whether all that clients saw of one key has one explanation: an order of all operations in which
 * each takes effect at an instant between its call and its answer, and reads give what was written
 * last. That is linearizability.
 *
 * <p>Every write has a value of its own, so that it is known which write a read saw. All operations
 * on a value lie between two instants: the first answer, by which it was there, and the last call,
 * at which it still was. Where the first comes before the last, the value held from the one to the
 * other, and no other value can have held at any time between. Where it does not, one instant
 * between them is enough for the value, and only a value that held during all of it leaves none.
 */
final class LinearizabilityChecker {
  /** In place of an answer that never came. */
  static final long NEVER = Long.MAX_VALUE;

  /** What a read finds before the first write. */
  static final String NOTHING = "";

  /** All that is known of one value. */
  private static final class Life {
    private final String value;
    private long calledNanos = NEVER;
    private boolean isSeen;
    private long firstAnswerNanos = NEVER;
    private long firstReadNanos = NEVER;
    private long lastCallNanos = Long.MIN_VALUE;

    Life(String value) {
      this.value = value;
    }

    void add(long callNanos, long answerNanos) {
      firstAnswerNanos = Math.min(firstAnswerNanos, answerNanos);
      lastCallNanos = Math.max(lastCallNanos, callNanos);
    }

    boolean isLong() {
      return firstAnswerNanos < lastCallNanos;
    }

    /** Whether there is no other instant for this value than such at which the other one held. */
    boolean isWithin(Life other) {
      return other.firstAnswerNanos < lastCallNanos && firstAnswerNanos < other.lastCallNanos;
    }
  }

  private final Map<String, Life> lives = new HashMap<>();
  private int operations;

  LinearizabilityChecker() {
    Life nothing = life(NOTHING);
    nothing.calledNanos = Long.MIN_VALUE;
    nothing.add(Long.MIN_VALUE, Long.MIN_VALUE);
  }

  private Life life(String value) {
    return lives.computeIfAbsent(value, Life::new);
  }

  /**
   * A write.
   *
   * @param value that no other write has
   * @param answerNanos {@link #NEVER}: nobody knows whether it was done
   */
  void wrote(String value, long callNanos, long answerNanos) {
    Life life = life(value);
    life.calledNanos = callNanos;
    life.add(callNanos, answerNanos);
    life.isSeen |= answerNanos != NEVER;
    operations++;
  }

  /** A read that was answered. */
  void read(String value, long callNanos, long answerNanos) {
    Life life = life(value);
    life.add(callNanos, answerNanos);
    life.firstReadNanos = Math.min(life.firstReadNanos, answerNanos);
    life.isSeen = true;
    operations++;
  }

  int operations() {
    return operations;
  }

  /** Why there is no explanation; empty if there is one. */
  Optional<String> contradiction() {
    for (Life life : lives.values()) {
      if (life.firstReadNanos < life.calledNanos) {
        return Optional.of("'" + life.value + "' was read before it was written");
      }
    }
    List<Life> held = lives.values().stream().filter(Life::isLong).toList();
    List<Life> ordered = new ArrayList<>(held);
    ordered.sort(Comparator.comparingLong(life -> life.firstAnswerNanos));
    for (int i = 1; i < ordered.size(); i++) {
      if (ordered.get(i).firstAnswerNanos < ordered.get(i - 1).lastCallNanos) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "'%s' and '%s' were both the current value at the same time",
                ordered.get(i - 1).value,
                ordered.get(i).value));
      }
    }
    for (Life brief : lives.values()) {
      if (brief.isSeen && !brief.isLong()) {
        for (Life life : held) {
          if (brief.isWithin(life)) {
            return Optional.of(
                String.format(
                    Locale.ROOT,
                    "'%s' was written, but '%s' was the value both before and after that"
                        + " write",
                    brief.value,
                    life.value));
          }
        }
      }
    }
    return Optional.empty();
  }
}
