package io.vedette.drill.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Counts the violations of each check and keeps the first few as examples. Thread-safe. */
public final class Findings {
  static final int MAX_EXAMPLES = 5;

  /** The result of a check. */
  public enum Status {
    PASSED,
    FAILED,
    NOT_CHECKED;

    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * The result of a check, with its evidence.
   *
   * @param details examples of violations, or the reason why the check did not run
   */
  public record Result(Check check, Status status, long violations, List<String> details) {}

  private final LongSupplier elapsedMs;
  private final Consumer<String> progress;
  private final Map<Check, Long> counts = new EnumMap<>(Check.class);
  private final Map<Check, List<String>> examples = new EnumMap<>(Check.class);
  private final Map<Check, String> skipped = new EnumMap<>(Check.class);

  /**
   * @param progress receives each example when it is found
   */
  public Findings(LongSupplier elapsedMs, Consumer<String> progress) {
    this.elapsedMs = elapsedMs;
    this.progress = progress;
  }

  public synchronized void add(Violation violation) {
    if (counts.merge(violation.check(), 1L, Long::sum) <= MAX_EXAMPLES) {
      examples
          .computeIfAbsent(violation.check(), _ -> new ArrayList<>())
          .add(
              String.format(
                  Locale.ROOT,
                  "found at %.1f s: %s",
                  elapsedMs.getAsLong() / 1e3,
                  violation.detail()));
      progress.accept("VIOLATION: " + violation.detail());
    }
  }

  /** Records that a check could not run. A violation of that check still fails it. */
  public synchronized void skip(Check check, String reason) {
    skipped.putIfAbsent(check, reason);
  }

  public synchronized long violations() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** One result for every check. */
  public synchronized List<Result> results() {
    return Arrays.stream(Check.values()).map(this::result).toList();
  }

  private Result result(Check check) {
    if (counts.containsKey(check)) {
      return new Result(check, Status.FAILED, counts.get(check), List.copyOf(examples.get(check)));
    }
    return skipped.containsKey(check)
        ? new Result(check, Status.NOT_CHECKED, 0, List.of(skipped.get(check)))
        : new Result(check, Status.PASSED, 0, List.of());
  }
}
