package io.vedette.bench.command;

import io.vedette.bench.KeyBench;
import io.vedette.bench.figure.FigureTable;
import io.vedette.bench.load.KeyLoad;
import io.vedette.protocol.text.Json;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench keys}. */
@Command(
    name = "keys",
    description =
        "Measure random access to 100 thousand and to 10 million keys beside the machine's"
            + " redis-server: CPU, and waits at half load.",
    mixinStandardHelpOptions = true)
final class KeyBenchCommand implements Callable<Integer> {
  @Option(names = "--quick", description = "a fifth of the commands, for a first impression")
  private boolean quick;

  @Option(names = "--keys", description = "so many keys (default: 100000 and 10000000)")
  private List<Integer> keys = List.of();

  @Option(names = "--pipeline", description = "commands sent at once (default: 1, 16 and 64)")
  private List<Integer> pipelines = List.of();

  @Option(names = "--connections", description = "so many clients (default: 50)")
  private int connections = KeyLoad.CONNECTIONS;

  @Option(names = "--rounds", defaultValue = "1", description = "rounds of 9 turns (default: 1)")
  private int rounds;

  @Option(names = "--json", description = "as JSON, for tools")
  private boolean json;

  @Override
  public Integer call() {
    FigureTable table =
        new KeyBench(
                quick,
                keys,
                pipelines,
                connections,
                rounds,
                line -> System.err.println("  " + line))
            .run();
    System.out.print(json ? Json.write(table.figures()) + "\n" : table.text());
    return 0;
  }
}
