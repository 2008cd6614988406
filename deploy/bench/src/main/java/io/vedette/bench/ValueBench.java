package io.vedette.bench;

import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.result.Round;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks values from 10 kB to 10 MB. Alternates between Vedette and {@code redis-server} and
 * reports medians of several rounds.
 */
@Command(
    name = "values",
    description = "Benchmark SET and GET with values from 10 kB to 10 MB against redis-server.")
final class ValueBench extends RepeatedBenchmark {
  private static final int CONNECTIONS = 20;
  private static final int PIPELINE = 4;
  private static final int[] SIZES = {10_000, 100_000, 1_000_000, 10_000_000};

  /** The bytes sent per round, regardless of the value size. */
  private static final long ROUND_BYTES = 2_000_000_000;

  private static final int MAX_REQUESTS = 50_000;
  private static final int WARM_UPS = 2;

  @Option(names = "--quick", description = "Quick run with fewer commands.")
  private boolean quick;

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--rounds", rounds);

    try (BenchServer vedette = scratch.vedette("values");
        BenchServer redis = scratch.redis("r-values")) {
      for (int size : SIZES) {
        for (String command : List.of("SET", "GET")) {
          compare(vedette, redis, command, size);
        }
      }
    }
    printRows("VALUES");
  }

  private void compare(BenchServer vedette, BenchServer redis, String command, int size) {
    String name = command + " of " + size / 1000 + " kB";
    progress(name);
    for (int i = 0; i < WARM_UPS; i++) {
      round(vedette, command, size);
      round(redis, command, size);
    }
    List<Round> ours = new ArrayList<>();
    List<Round> theirs = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      ours.add(round(vedette, command, size));
      theirs.add(round(redis, command, size));
    }
    rows.add(
        row(name + ", server CPU", "us/op", ours, theirs, Round::cpuMicros, Bound.ratioAtMost(1)));
    rows.add(
        row(name, "requests/s", ours, theirs, Round::requestsPerSecond, Bound.ratioAtLeast(1)));
  }

  private static Row row(
      String name,
      String unit,
      List<Round> ours,
      List<Round> theirs,
      ToDoubleFunction<Round> result,
      Bound bound) {
    return Row.ofRounds(
        name,
        unit,
        ours.stream().map(result::applyAsDouble).toList(),
        theirs.stream().map(result::applyAsDouble).toList(),
        bound);
  }

  private Round round(BenchServer server, String command, int size) {
    int requests = Math.clamp(ROUND_BYTES / (quick ? 10 : 1) / size, 20, MAX_REQUESTS);
    List<String> words =
        List.of("-d", Integer.toString(size), "-t", command.toLowerCase(Locale.ROOT));
    return RedisBenchmark.run(server, CONNECTIONS, PIPELINE, requests, 1, words);
  }
}
