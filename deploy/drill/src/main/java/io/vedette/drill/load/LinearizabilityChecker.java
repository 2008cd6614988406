package io.vedette.drill.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the history of one key for linearizability. There must be an order in which each operation
 * takes effect between its call and its reply, and each read returns the latest write.
 *
 * <p>Every write has a unique value, so each read identifies the write that it saw. The operations
 * on a value define two instants: the earliest reply, by which the value was written, and the
 * latest call, at which it was still current. If the earliest reply comes first, the value was
 * current for the whole interval, and no other value can have been current within it. Otherwise the
 * value needs only one instant in the interval, which is impossible only if another value was
 * current throughout.
 */
final class LinearizabilityChecker {
  /** The reply time of an operation that got no reply. */
  static final long NEVER = Long.MAX_VALUE;

  /** The value before the first write. */
  static final String NOTHING = "";

  /** The call and reply times of the operations on one value. */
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

    /** Returns whether this value could have been current only while the other one was. */
    boolean isWithin(Life other) {
      return other.firstAnswerNanos < lastCallNanos && firstAnswerNanos < other.lastCallNanos;
    }
  }

  private final Map<String, Life> valueLifetimes = new HashMap<>();
  private int operations;

  LinearizabilityChecker() {
    Life nothing = valueLifetime(NOTHING);
    nothing.calledNanos = Long.MIN_VALUE;
    nothing.add(Long.MIN_VALUE, Long.MIN_VALUE);
  }

  private Life valueLifetime(String value) {
    return valueLifetimes.computeIfAbsent(value, Life::new);
  }

  /**
   * Records a write.
   *
   * @param value unique among all writes
   * @param answerNanos {@link #NEVER} if the outcome is unknown
   */
  void wrote(String value, long callNanos, long answerNanos) {
    Life valueLifetime = valueLifetime(value);
    valueLifetime.calledNanos = callNanos;
    valueLifetime.add(callNanos, answerNanos);
    valueLifetime.isSeen |= answerNanos != NEVER;
    operations++;
  }

  /** Records a completed read. */
  void read(String value, long callNanos, long answerNanos) {
    Life valueLifetime = valueLifetime(value);
    valueLifetime.add(callNanos, answerNanos);
    valueLifetime.firstReadNanos = Math.min(valueLifetime.firstReadNanos, answerNanos);
    valueLifetime.isSeen = true;
    operations++;
  }

  int operations() {
    return operations;
  }

  /** Describes a violation; empty if the history is linearizable. */
  Optional<String> contradiction() {
    for (Life valueLifetime : valueLifetimes.values()) {
      if (valueLifetime.firstReadNanos < valueLifetime.calledNanos) {
        return Optional.of("'" + valueLifetime.value + "' was read before it was written");
      }
    }
    List<Life> held = valueLifetimes.values().stream().filter(Life::isLong).toList();
    List<Life> ordered = new ArrayList<>(held);
    ordered.sort(Comparator.comparingLong(valueLifetime -> valueLifetime.firstAnswerNanos));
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
    for (Life brief : valueLifetimes.values()) {
      if (brief.isSeen && !brief.isLong()) {
        for (Life valueLifetime : held) {
          if (brief.isWithin(valueLifetime)) {
            return Optional.of(
                String.format(
                    Locale.ROOT,
                    "'%s' was written, but '%s' was the value both before and after that"
                        + " write",
                    brief.value,
                    valueLifetime.value));
          }
        }
      }
    }
    return Optional.empty();
  }
}
