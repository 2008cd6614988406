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
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Benchmarks a cache at its {@code maxmemory} limit against {@code redis-server}: memory use,
 * eviction cost and hit ratio. Blocking; stops the processes that it starts.
 */
public final class MemoryBench {
  private static final long MIB = 1 << 20;
  private static final double RESIDENT_FACTOR = 1.3;
  private static final long RESIDENT_BYTES = 200 * MIB;
  private static final int KEYS = 10_000_000;

  /** Keys per MiB of the limit, chosen so that about a third of them fit. */
  private static final int PAGES_PER_MIB = 10_000;

  private final int seconds;
  private final int limitMib;
  private final int rounds;
  private final Consumer<String> progress;
  private final List<Row> rows = new ArrayList<>();
  private String plot = "";

  /**
   * @param seconds duration of the mixed-size load on each server
   * @param limitMib {@code maxmemory}
   * @param rounds measurements of the eviction cost per server
   */
  public MemoryBench(int seconds, int limitMib, int rounds, Consumer<String> progress) {
    if (seconds < 1 || limitMib < 1 || rounds < 1) {
      throw new ClusterException("--seconds, --maxmemory and --rounds must be at least 1");
    }
    this.seconds = seconds;
    this.limitMib = limitMib;
    this.rounds = rounds;
    this.progress = progress;
  }

  public ResultTable run() {
    try (BenchDirectory scratch = new BenchDirectory(Launcher.ofCheckout(), progress)) {
      String[] limit = {"--maxmemory", limitMib + "mb", "--maxmemory-policy", "allkeys-lru"};
      try (BenchServer vedette = scratch.vedette("full", limit);
          BenchServer redis = scratch.redis("r-full", limit)) {
        measureEviction(vedette, redis);
      }
      try (BenchServer vedette = scratch.vedette("hits", limit);
          BenchServer redis = scratch.redis("r-hits", limit)) {
        measureHits(vedette, redis);
      }
      measureChurn(scratch, limit);
      return new ResultTable("FULL MEMORY", rows);
    } catch (IOException e) {
      throw new ClusterException("the benchmark failed: " + e.getMessage(), e);
    }
  }

  /** Returns the plot of resident memory over time. Valid after {@link #run}. */
  public String plot() {
    return plot;
  }

  private void measureEviction(BenchServer vedette, BenchServer redis) throws IOException {
    progress.accept("SET with eviction");
    int requests = limitMib * PAGES_PER_MIB;
    for (BenchServer server : List.of(vedette, redis)) {
      set(server, requests);
      set(server, requests);
    }
    rows.add(
        Row.ofTurns(
            "SET that evicts, server CPU",
            "us/op",
            rounds,
            () -> set(vedette, requests),
            () -> set(redis, requests),
            Bound.ratioAtMost(1)));
  }

  private static double set(BenchServer server, int requests) {
    List<String> command = List.of("SET", "key:__rand_int__", "v".repeat(100));
    return RedisBenchmark.run(server.at(), server.process(), 50, 16, requests, KEYS, command)
        .cpuMicros();
  }

  private void measureHits(BenchServer vedette, BenchServer redis) throws IOException {
    progress.accept("cache hit ratio");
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

  private void measureChurn(BenchDirectory scratch, String... limit) throws IOException {
    List<Long> ours;
    List<Long> theirs;
    progress.accept("values of 16 B to 10 MB, vedette");
    try (BenchServer vedette = scratch.vedette("churn", limit)) {
      ours = Churn.residentBytes(vedette, seconds);
    }
    progress.accept("values of 16 B to 10 MB, redis");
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
    plot = MemoryPlot.draw(ours, theirs, bound);
  }
}
