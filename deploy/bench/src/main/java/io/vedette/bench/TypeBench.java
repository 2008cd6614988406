package io.vedette.bench;

import io.vedette.bench.load.MemoryDataset;
import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks the data types: the {@code redis-benchmark} suite, commands on large values, memory
 * use and hash table growth. Reports medians of several rounds.
 *
 * <p>Speed comparisons alternate between Vedette and {@code redis-server}; for the other
 * measurements each server runs alone.
 */
@Command(
    name = "types",
    description =
        "Benchmark the data types against redis-server: the redis-benchmark suite, large"
            + " values, memory use and hash table growth.")
final class TypeBench extends RepeatedBenchmark {
  /**
   * How many times memory is measured. Once is not enough, because heap usage has a granularity of
   * 2 MiB.
   */
  private static final int FILLINGS = 3;

  private static final int USED_BYTES = 400;

  @Option(names = "--quick", description = "Quick run with fewer commands.")
  private boolean quick;

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--rounds", rounds);

    try (BenchServer vedette = scratch.vedette("speed");
        BenchServer redis = scratch.redis("r-speed")) {
      useMemory(vedette);
      useMemory(redis);
      new CommandSuite(vedette, redis, quick, rounds).run(rows);
      new LargeValues(vedette, redis, quick, rounds).run(rows);
    }
    measureMemory(scratch);
    measureGrowth(scratch);
    printRows("DATA TYPES");
  }

  /**
   * Fills and flushes a server to avoid page faults during measurement. A heap touches new memory
   * pages until it is collected, and on a virtual machine one page fault can cost as much as ten
   * commands.
   */
  private void useMemory(BenchServer server) throws IOException {
    progress("warming up the memory of " + server.name());
    RedisBenchmark.fill(server.at(), quick ? 200_000 : 5_000_000, USED_BYTES);
    try (RespClient client = server.connect()) {
      client.require("FLUSHALL");
    }
  }

  private void measureMemory(BenchDirectory scratch) throws IOException {
    int size = quick ? 100_000 : 1_000_000;
    for (MemoryDataset filling : MemoryDataset.values()) {
      progress("memory: " + filling.title(size));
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

  /** Takes one measurement on a freshly started server, then stops the server. */
  private static double alone(BenchServer server, Measured<BenchServer> result) throws IOException {
    try (server) {
      return result.of(server);
    }
  }

  private void measureGrowth(BenchDirectory scratch) throws IOException {
    int size = quick ? 1_000_000 : 10_000_000;
    for (GrowingTable table : GrowingTable.values()) {
      String title = "stall while " + table.title(size);
      progress(title);
      Measured<BenchServer> longestMs = server -> table.longestWaitMs(server, size, rounds);
      double ours = alone(scratch.vedette("growth"), longestMs);
      double theirs = alone(scratch.redis("r-growth"), longestMs);
      rows.add(new Row(title, "ms", ours, theirs, Bound.atMost(5)));
    }
  }
}
