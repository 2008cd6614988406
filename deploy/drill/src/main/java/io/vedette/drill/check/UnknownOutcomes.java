package io.vedette.drill.check;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that clients got no indeterminate result during a fault. */
public final class UnknownOutcomes {
  private UnknownOutcomes() {}

  /** Compares the counts of errors, by error code, before and after the fault. */
  public static Optional<Violation> between(
      Map<String, Long> before, Map<String, Long> after, String fault) {
    long count =
        Stream.of("UNKNOWN", "UNBLOCKED")
            .mapToLong(code -> after.getOrDefault(code, 0L) - before.getOrDefault(code, 0L))
            .sum();
    return count == 0
        ? Optional.empty()
        : Optional.of(
            new Violation(
                Check.EXACTLY_ONCE,
                count + " commands got -UNKNOWN or -UNBLOCKED during " + fault));
  }
}
