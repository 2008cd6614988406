package io.vedette.bench.command;

import io.vedette.bench.ScriptBench;
import io.vedette.bench.result.ResultTable;
import io.vedette.runtime.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench scripts} command. */
@Command(
    name = "scripts",
    description =
        "Benchmark Lua scripts against redis-server: short scripts, loops, JSON and first"
            + " calls.",
    mixinStandardHelpOptions = true)
final class ScriptBenchCommand implements Callable<Integer> {
  @Option(names = "--quick", description = "Quick run with fewer calls.")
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
    ResultTable report =
        new ScriptBench(quick, rounds, line -> System.err.println("  " + line)).run();
    System.out.print(json ? Json.write(report.stats()) + "\n" : report.text());
    return 0;
  }
}
