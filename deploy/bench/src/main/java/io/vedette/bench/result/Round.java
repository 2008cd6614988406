package io.vedette.bench.result;

import java.util.List;

/**
 * The result of one benchmark round.
 *
 * @param cpuMicros the server's user and system CPU time per command, in microseconds
 * @param requestsPerSecond the throughput that redis-benchmark reached
 */
public record Round(double cpuMicros, double requestsPerSecond) {

  /** Returns the median of each metric separately. {@code rounds} must not be empty. */
  static Round median(List<Round> rounds) {
    return new Round(
        Median.of(rounds.stream().map(Round::cpuMicros).toList()),
        Median.of(rounds.stream().map(Round::requestsPerSecond).toList()));
  }
}
