package io.vedette.bench.command;

import io.vedette.bench.KeyBench;
import io.vedette.bench.load.KeyLoad;
import io.vedette.bench.result.ResultTable;
import io.vedette.runtime.json.Json;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench keys} command. */
@Command(
    name = "keys",
    description =
        "Benchmark random access to 100,000 and 10 million keys against redis-server: CPU"
            + " time, and latency at half load.",
    mixinStandardHelpOptions = true)
final class KeyBenchCommand implements Callable<Integer> {
  @Option(names = "--quick", description = "Quick run with a fifth of the commands.")
  private boolean quick;

  @Option(names = "--keys", description = "Number of keys (default: 100000 and 10000000).")
  private List<Integer> keys = List.of();

  @Option(names = "--pipeline", description = "Pipeline depth (default: 1, 16 and 64).")
  private List<Integer> pipelines = List.of();

  @Option(names = "--connections", description = "Number of connections (default: 50).")
  private int connections = KeyLoad.CONNECTIONS;

  @Option(
      names = "--rounds",
      defaultValue = "1",
      description = "Number of rounds, with 9 measurements each (default: 1).")
  private int rounds;

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    ResultTable table =
        new KeyBench(
                quick,
                keys,
                pipelines,
                connections,
                rounds,
                line -> System.err.println("  " + line))
            .run();
    System.out.print(json ? Json.write(table.stats()) + "\n" : table.text());
    return 0;
  }
}
