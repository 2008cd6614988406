package io.vedette.drill.workload;

import io.vedette.drill.check.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Counts operations by workload, by second and by error. Thread-safe. */
public final class Statistics {
  private static final int MAX_ERROR_KINDS = 30;

  /** The operations that ended in one second. Failed means refused or unknown. */
  public record Second(long confirmed, long failed) {}

  private final LongSupplier elapsedMs;
  private final long[][] counts = new long[ChaosWorkload.values().length][Outcome.values().length];
  private final List<Second> seconds = new ArrayList<>();
  private final Map<String, Long> errors = new TreeMap<>();

  public Statistics(LongSupplier elapsedMs) {
    this.elapsedMs = elapsedMs;
  }

  public synchronized void addOperation(ChaosWorkload workload, Outcome outcome) {
    counts[workload.ordinal()][outcome.ordinal()]++;
    int current = (int) (elapsedMs.getAsLong() / 1000);
    while (seconds.size() <= current) {
      seconds.add(new Second(0, 0));
    }
    Second before = seconds.get(current);
    int confirmed = outcome == Outcome.CONFIRMED ? 1 : 0;
    seconds.set(
        current, new Second(before.confirmed() + confirmed, before.failed() + 1 - confirmed));
  }

  public synchronized void addError(String kind) {
    boolean hasRoom = errors.size() < MAX_ERROR_KINDS || errors.containsKey(kind);
    errors.merge(hasRoom ? kind : "other errors", 1L, Long::sum);
  }

  public synchronized long count(ChaosWorkload workload, Outcome outcome) {
    return counts[workload.ordinal()][outcome.ordinal()];
  }

  public synchronized long total(Outcome outcome) {
    return Arrays.stream(counts).mapToLong(workload -> workload[outcome.ordinal()]).sum();
  }

  public synchronized List<Second> seconds() {
    return List.copyOf(seconds);
  }

  public synchronized Map<String, Long> errors() {
    return new TreeMap<>(errors);
  }
}
