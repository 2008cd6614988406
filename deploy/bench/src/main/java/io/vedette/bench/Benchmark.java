package io.vedette.bench;

import io.vedette.bench.result.ResultTable;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.Launcher;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/**
 * The harness of the {@code bench} commands: a temporary directory, progress, and text or JSON
 * output.
 */
abstract class Benchmark implements Callable<Integer> {
  /** Measures one server once. */
  interface Measured<T> {
    double of(T server) throws IOException;
  }

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  final List<Row> rows = new ArrayList<>();

  /** Checks the options, measures and prints the results. Stops the processes that it starts. */
  abstract void run(BenchDirectory scratch) throws IOException;

  Launcher launcher() {
    return Launcher.ofCheckout();
  }

  @Override
  public Integer call() {
    try (BenchDirectory scratch = new BenchDirectory(launcher(), Benchmark::progress)) {
      run(scratch);
      return 0;
    } catch (IOException e) {
      throw new ClusterException("the benchmark failed: " + e.getMessage(), e);
    }
  }

  static void progress(String line) {
    System.err.println("  " + line);
  }

  static void requirePositive(String flags, int... values) {
    if (Arrays.stream(values).anyMatch(value -> value < 1)) {
      throw new ClusterException(flags + " must be at least 1");
    }
  }

  static <T> void warmUp(int turns, T vedette, T redis, Measured<T> load) throws IOException {
    for (int i = 0; i < turns; i++) {
      load.of(vedette);
      load.of(redis);
    }
  }

  /** Measures both servers in alternation. */
  static <T> Row alternate(
      String name, String unit, int turns, T vedette, T redis, Measured<T> load, Bound bound)
      throws IOException {
    return Row.ofTurns(name, unit, turns, () -> load.of(vedette), () -> load.of(redis), bound);
  }

  final void print(Map<String, ?> stats, String text) {
    System.out.print(json ? Json.write(stats) + "\n" : text);
  }

  final void printRows(String title) {
    ResultTable table = new ResultTable(title, rows);
    print(table.stats(), table.text());
  }
}
