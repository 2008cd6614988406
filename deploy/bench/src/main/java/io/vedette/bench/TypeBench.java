package io.vedette.bench;

import io.vedette.bench.load.MemoryDataset;
import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Benchmarks the data types: the {@code redis-benchmark} suite, commands on large values, memory
 * use and hash table growth. Reports medians of several rounds.
 *
 * <p>Speed comparisons alternate between Vedette and {@code redis-server}; for the other
 * measurements each server runs alone. Blocking; stops the processes that it starts.
 */
public final class TypeBench {
  /** Memory is measured several times, because heap usage has a granularity of 2 MiB. */
  private static final int FILLINGS = 3;

  private static final int USED_BYTES = 400;

  private final boolean quick;
  private final int rounds;
  private final Consumer<String> progress;
  private final Launcher launcher = Launcher.ofCheckout();
  private final List<Row> rows = new ArrayList<>();

  /**
   * @param quick whether to use fewer commands and smaller values
   * @param rounds measurements per server
   */
  public TypeBench(boolean quick, int rounds, Consumer<String> progress) {
    if (rounds < 1) {
      throw new ClusterException("--rounds must be at least 1");
    }
    this.quick = quick;
    this.rounds = rounds;
    this.progress = progress;
  }

  public ResultTable run() {
    try (BenchDirectory scratch = new BenchDirectory(launcher, progress)) {
      try (BenchServer vedette = scratch.vedette("speed");
          BenchServer redis = scratch.redis("r-speed")) {
        useMemory(vedette);
        useMemory(redis);
        new CommandSuite(vedette, redis, quick, rounds, progress).run(rows);
        new LargeValues(vedette, redis, quick, rounds, progress).run(rows);
      }
      measureMemory(scratch);
      measureGrowth(scratch);
      return new ResultTable("DATA TYPES", rows);
    } catch (IOException e) {
      throw new ClusterException("the benchmark failed: " + e.getMessage(), e);
    }
  }

  /**
   * Fills and flushes a server to avoid page faults during measurement. A heap touches new memory
   * pages until it is collected, and on a virtual machine one page fault can cost as much as ten
   * commands.
   */
  private void useMemory(BenchServer server) throws IOException {
    progress.accept("warming up the memory of " + server.name());
    RedisBenchmark.fill(server.at(), quick ? 200_000 : 5_000_000, USED_BYTES);
    try (RespClient client = server.connect()) {
      client.require("FLUSHALL");
    }
  }

  private void measureMemory(BenchDirectory scratch) throws IOException {
    int size = quick ? 100_000 : 1_000_000;
    for (MemoryDataset filling : MemoryDataset.values()) {
      progress.accept("memory: " + filling.title(size));
      rows.add(
          Row.ofTurns(
              filling.title(size),
              "MiB",
              FILLINGS,
              () -> alone(scratch.vedette("memory"), server -> filling.memoryMib(server, size)),
              () -> alone(scratch.redis("r-memory"), server -> filling.memoryMib(server, size)),
              Bound.ratioAtMost(1.1)));
    }
  }

  private interface Measured {
    double of(BenchServer server) throws IOException;
  }

  /** Takes one measurement on a freshly started server, then stops the server. */
  private static double alone(BenchServer server, Measured result) throws IOException {
    try (server) {
      return result.of(server);
    }
  }

  private void measureGrowth(BenchDirectory scratch) throws IOException {
    int size = quick ? 1_000_000 : 10_000_000;
    for (GrowingTable table : GrowingTable.values()) {
      String title = "stall while " + table.title(size);
      progress.accept(title);
      Measured longestMs = server -> table.longestWaitMs(server, size, rounds);
      double ours = alone(scratch.vedette("growth"), longestMs);
      double theirs = alone(scratch.redis("r-growth"), longestMs);
      rows.add(new Row(title, "ms", ours, theirs, Bound.atMost(5)));
    }
  }
}
