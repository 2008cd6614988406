package io.vedette.bench.command;

import io.vedette.bench.LayerBench;
import io.vedette.runtime.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench layers} command. */
@Command(
    name = "layers",
    description =
        "Break down the CPU time per command by server layer, from the kernel to the reply.",
    mixinStandardHelpOptions = true)
final class LayerBenchCommand implements Callable<Integer> {
  @Option(
      names = "--keys",
      defaultValue = "1000000",
      description = "Number of keys (default: 1000000).")
  private int keys;

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    LayerBench.Report report = new LayerBench(keys, line -> System.err.println("  " + line)).run();
    System.out.print(json ? Json.write(report.loads()) + "\n" : report.text());
    return 0;
  }
}
