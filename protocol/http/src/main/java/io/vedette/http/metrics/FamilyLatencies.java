package io.vedette.http.metrics;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.stats.LatencyHistograms;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/** Command latency histograms, one per {@link CommandFamily}. Confined to one thread at a time. */
public final class FamilyLatencies {
  private static final double NANOS = 1e9;

  /** The upper bounds of the histogram buckets. */
  private static final long[] HIGHEST_NS = {
    1_000,
    5_000,
    10_000,
    50_000,
    100_000,
    500_000,
    1_000_000,
    5_000_000,
    10_000_000,
    50_000_000,
    100_000_000,
    500_000_000,
    1_000_000_000,
    5_000_000_000L
  };

  private static final double[] HIGHEST_SECONDS =
      Arrays.stream(HIGHEST_NS).mapToDouble(ns -> ns / NANOS).toArray();

  private static final class Times {
    private final long[] counts = new long[HIGHEST_NS.length + 1];
    private long nanos;
  }

  private final Map<CommandFamily, Times> byFamily = new EnumMap<>(CommandFamily.class);

  private Times of(CommandSpec spec) {
    return byFamily.computeIfAbsent(CommandFamily.of(spec), _ -> new Times());
  }

  /** Counts all calls of a command. */
  public void count(CommandSpec spec, LatencyHistograms times) {
    times.addTo(of(spec).counts, spec, HIGHEST_NS);
  }

  /** Adds the total execution time of a command. */
  public void took(CommandSpec spec, long nanos) {
    of(spec).nanos += nanos;
  }

  /** Records {@code calls} calls that each took {@code nanos}. */
  public void add(CommandSpec spec, long nanos, int calls) {
    Times times = of(spec);
    int bucket = 0;
    while (bucket < HIGHEST_NS.length && nanos > HIGHEST_NS[bucket]) {
      bucket++;
    }
    times.counts[bucket] += calls;
    times.nanos += nanos * calls;
  }

  public void add(FamilyLatencies others) {
    others.byFamily.forEach((family, more) -> {
      Times times = byFamily.computeIfAbsent(family, _ -> new Times());
      for (int i = 0; i < times.counts.length; i++) {
        times.counts[i] += more.counts[i];
      }
      times.nanos += more.nanos;
    });
  }

  /**
   * Reports a Prometheus histogram for each family that has calls.
   *
   * @param labels added to the family label
   */
  public void tell(MetricSet out, String name, String help, String... labels) {
    byFamily.forEach((family, times) -> {
      if (Arrays.stream(times.counts).anyMatch(count -> count > 0)) {
        String[] all = Arrays.copyOf(labels, labels.length + 2);
        all[labels.length] = "family";
        all[labels.length + 1] = family.text();
        out.histogram(name, help, HIGHEST_SECONDS, times.counts, times.nanos / NANOS, all);
      }
    });
  }
}
