package io.vedette.bench;

import io.vedette.bench.load.CacheLoad;
import io.vedette.bench.load.Churn;
import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.MemoryPlot;
import io.vedette.bench.result.ResultTable;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks a cache at its {@code maxmemory} limit against {@code redis-server}: memory use,
 * eviction cost and hit ratio.
 */
@Command(
    name = "memory",
    description =
        "Benchmark a cache with maxmemory against redis-server: eviction cost, hit ratio,"
            + " and resident memory with mixed value sizes.")
final class MemoryBench extends RepeatedBenchmark {
  private static final long MIB = 1 << 20;
  private static final double RESIDENT_FACTOR = 1.3;
  private static final long RESIDENT_BYTES = 200 * MIB;
  private static final int KEYS = 10_000_000;

  /** Keys per MiB of the limit, chosen so that about a third of them fit. */
  private static final int PAGES_PER_MIB = 10_000;

  @Option(
      names = "--seconds",
      defaultValue = "120",
      description = "Duration of the mixed-size load on each server, in seconds (default: 120).")
  private int seconds;

  @Option(
      names = "--maxmemory",
      defaultValue = "256",
      description = "Memory limit in MiB (default: 256).")
  private int limitMib;

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--seconds, --maxmemory and --rounds", seconds, limitMib, rounds);

    String[] limit = {"--maxmemory", limitMib + "mb", "--maxmemory-policy", "allkeys-lru"};
    try (BenchServer vedette = scratch.vedette("full", limit);
        BenchServer redis = scratch.redis("r-full", limit)) {
      measureEviction(vedette, redis);
    }
    try (BenchServer vedette = scratch.vedette("hits", limit);
        BenchServer redis = scratch.redis("r-hits", limit)) {
      measureHits(vedette, redis);
    }
    String plot = measureChurn(scratch, limit);
    ResultTable table = new ResultTable("FULL MEMORY", rows);
    print(table.stats(), table.text() + plot);
  }

  private void measureEviction(BenchServer vedette, BenchServer redis) throws IOException {
    progress("SET with eviction");
    int requests = limitMib * PAGES_PER_MIB;
    for (BenchServer server : List.of(vedette, redis)) {
      set(server, requests);
      set(server, requests);
    }
    Measured<BenchServer> load = server -> set(server, requests);
    String name = "SET that evicts, server CPU";
    rows.add(alternate(name, "us/op", rounds, vedette, redis, load, Bound.ratioAtMost(1)));
  }

  private static double set(BenchServer server, int requests) {
    List<String> command = List.of("SET", "key:__rand_int__", "v".repeat(100));
    return RedisBenchmark.run(server, 50, 16, requests, KEYS, command).cpuMicros();
  }

  private void measureHits(BenchServer vedette, BenchServer redis) throws IOException {
    progress("cache hit ratio");
    int pages = limitMib * PAGES_PER_MIB;
    CacheLoad load = new CacheLoad(pages);
    rows.add(
        new Row(
            "found by Zipf's law",
            "%",
            100 * load.hitRatio(vedette, 2 * pages),
            100 * load.hitRatio(redis, 2 * pages),
            Bound.ratioAtLeast(0.99)));
  }

  /** Returns the plot of resident memory over time. */
  private String measureChurn(BenchDirectory scratch, String... limit) throws IOException {
    List<Long> ours;
    List<Long> theirs;
    progress("values of 16 B to 10 MB, vedette");
    try (BenchServer vedette = scratch.vedette("churn", limit)) {
      ours = Churn.residentBytes(vedette, seconds);
    }
    progress("values of 16 B to 10 MB, redis");
    try (BenchServer redis = scratch.redis("r-churn", limit)) {
      theirs = Churn.residentBytes(redis, seconds);
    }
    long bound = (long) (RESIDENT_FACTOR * limitMib * MIB) + RESIDENT_BYTES;
    rows.add(
        new Row(
            "resident at most, maxmemory " + limitMib + " MiB",
            "MiB",
            (double) MemoryPlot.max(ours) / MIB,
            (double) MemoryPlot.max(theirs) / MIB,
            Bound.atMost((double) bound / MIB)));
    return MemoryPlot.draw(ours, theirs, bound);
  }
}
