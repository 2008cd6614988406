package io.vedette.bench.command;

import io.vedette.bench.MemoryBench;
import io.vedette.bench.result.ResultTable;
import io.vedette.runtime.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench memory} command. */
@Command(
    name = "memory",
    description =
        "Benchmark a cache with maxmemory against redis-server: eviction cost, hit ratio,"
            + " and resident memory with mixed value sizes.",
    mixinStandardHelpOptions = true)
final class MemoryBenchCommand implements Callable<Integer> {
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

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "Rounds per measurement (default: 3).")
  private int rounds;

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    MemoryBench bench =
        new MemoryBench(seconds, limitMib, rounds, line -> System.err.println("  " + line));
    ResultTable table = bench.run();
    System.out.print(json ? Json.write(table.stats()) + "\n" : table.text() + bench.plot());
    return 0;
  }
}
