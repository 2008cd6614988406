package io.vedette.bench.command;

import io.vedette.bench.Bench;
import io.vedette.bench.ClusterBench;
import io.vedette.bench.result.BenchReport;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.runtime.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code bench} command. */
@Command(
    name = "bench",
    description = {
      "Benchmark CPU time and throughput against the installed redis-server, and the proxy"
          + " against a direct connection. Starts its own servers.",
      "With --sentinel or --dir, benchmarks that cluster from this machine instead. Writes"
          + " 10000 keys and deletes them afterward."
    },
    mixinStandardHelpOptions = true,
    subcommands = {
      CompareBenchCommand.class,
      PersistenceBenchCommand.class,
      TypeBenchCommand.class,
      ScriptBenchCommand.class,
      MemoryBenchCommand.class,
      ValueBenchCommand.class,
      KeyBenchCommand.class,
      LayerBenchCommand.class
    })
public final class BenchCommand implements Callable<Integer> {
  @Option(names = "--quick", description = "Quick run with a fifth of the commands.")
  private boolean quick;

  @Option(names = "--rounds", defaultValue = "5", description = "Rounds per workload (default: 5).")
  private int rounds;

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    if (cluster.isNamed()) {
      ClusterBench.Report report =
          new ClusterBench(cluster.inventory(), quick, rounds, BenchCommand::tell).run();
      System.out.print(json ? Json.write(report.stats()) + "\n" : report.text());
      return 0;
    }
    BenchReport report = new Bench(quick, rounds, BenchCommand::tell).run();
    System.out.print(json ? Json.write(report.stats()) + "\n" : report.text());
    return 0;
  }

  private static void tell(String line) {
    System.err.println("  " + line);
  }
}
