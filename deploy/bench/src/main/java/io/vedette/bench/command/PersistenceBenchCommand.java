package io.vedette.bench.command;

import io.vedette.bench.PersistenceBench;
import io.vedette.bench.result.ResultTable;
import io.vedette.runtime.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench persistence} command. */
@Command(
    name = "persistence",
    description =
        "Benchmark persistence against redis-server: AOF writes, WAITAOF, BGSAVE and loading.",
    mixinStandardHelpOptions = true)
final class PersistenceBenchCommand implements Callable<Integer> {
  private static final int KEYS = 5_000_000;
  private static final int QUICK_KEYS = 300_000;

  @Option(names = "--quick", description = "Quick run with fewer commands and keys.")
  private boolean quick;

  @Option(
      names = "--keys",
      description = "Number of keys to save and load (default: 5000000, or 300000 with --quick).")
  private int keys;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "Rounds per measurement (default: 3).")
  private int rounds;

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    int size = keys > 0 ? keys : quick ? QUICK_KEYS : KEYS;
    ResultTable report =
        new PersistenceBench(quick, size, rounds, line -> System.err.println("  " + line)).run();
    System.out.print(json ? Json.write(report.stats()) + "\n" : report.text());
    return 0;
  }
}
