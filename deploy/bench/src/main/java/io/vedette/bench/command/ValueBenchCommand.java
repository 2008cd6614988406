package io.vedette.bench.command;

import io.vedette.bench.ValueBench;
import io.vedette.bench.result.ResultTable;
import io.vedette.runtime.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench values} command. */
@Command(
    name = "values",
    description = "Benchmark SET and GET with values from 10 kB to 10 MB against redis-server.",
    mixinStandardHelpOptions = true)
final class ValueBenchCommand implements Callable<Integer> {
  @Option(names = "--quick", description = "Quick run with fewer commands.")
  private boolean quick;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "Rounds per measurement (default: 3).")
  private int rounds;

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    ResultTable table =
        new ValueBench(quick, rounds, line -> System.err.println("  " + line)).run();
    System.out.print(json ? Json.write(table.stats()) + "\n" : table.text());
    return 0;
  }
}
