package io.vedette.bench;

import io.vedette.bench.load.KeyLoad;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.text.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Breaks down the CPU time per command by {@link Layer}. */
@Command(
    name = "layers",
    description =
        "Break down the CPU time per command by server layer, from the kernel to the reply.")
final class LayerBench extends Benchmark {
  private static final List<Integer> PIPELINES = List.of(1, 16, 64);
  private static final String LOOP = "loop-1-1";
  private static final Duration WARM_UP = Duration.ofSeconds(5);
  private static final Duration MEASURED = Duration.ofSeconds(5);
  private static final int GROUPS_PER_TURN = 20_000;

  @Option(
      names = "--keys",
      defaultValue = "1000000",
      description = "Number of keys (default: 1000000).")
  private int keys;

  /**
   * CPU time per command, in microseconds.
   *
   * @param loads the time of each layer and the total, by workload name
   */
  public record Report(Map<String, Map<String, Double>> loads) {
    /** Formats the results as a table that ends with a newline. */
    public String text() {
      List<List<String>> table = new ArrayList<>();
      List<String> header = new ArrayList<>(List.of("CPU us/op"));
      header.addAll(loads.keySet());
      table.add(header);
      for (String layer : loads.values().iterator().next().keySet()) {
        List<String> row = new ArrayList<>(List.of(layer));
        loads
            .values()
            .forEach(load -> row.add(String.format(Locale.ROOT, "%.3f", load.get(layer))));
        table.add(row);
      }
      return TextTable.draw(table);
    }
  }

  @Override
  Launcher launcher() {
    return super.launcher().withJvmOptions(LayerSamples.JVM_OPTIONS);
  }

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--keys", keys);
    Map<String, Map<String, Double>> loads = new LinkedHashMap<>();

    try (BenchServer server = scratch.vedette("layers")) {
      LayerSamples samples = new LayerSamples(server.process(), scratch.resolve("layers"));
      progress(String.format(Locale.ROOT, "loading %,d keys", keys));
      KeyLoad.fill(server.at(), keys);
      for (int pipeline : PIPELINES) {
        for (boolean writes : new boolean[] {false, true}) {
          String name = (writes ? "SET" : "GET") + " x" + pipeline;
          progress(name);
          cpuMicros(server, pipeline, writes, WARM_UP);
          samples.begin();
          double micros = cpuMicros(server, pipeline, writes, MEASURED);
          loads.put(name, byLayer(micros, samples.end(LOOP)));
        }
      }
    }
    print(loads, new Report(loads).text());
  }

  private double cpuMicros(BenchServer server, int pipeline, boolean writes, Duration time)
      throws IOException {
    try (KeyLoad load =
        new KeyLoad(server.at(), KeyLoad.CONNECTIONS, keys, pipeline, writes ? 5 : 0, 1)) {
      long cpuBefore = server.process().cpuNanos();
      long startedNanos = System.nanoTime();
      long commands = 0;
      while (System.nanoTime() - startedNanos < time.toNanos()) {
        load.run(GROUPS_PER_TURN * pipeline);
        commands += (long) GROUPS_PER_TURN * pipeline;
      }
      return (server.process().cpuNanos() - cpuBefore) / 1e3 / commands;
    }
  }

  private static Map<String, Double> byLayer(double micros, Map<Layer, Double> shares) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (Layer layer : Layer.values()) {
      all.put(layer.label(), shares.getOrDefault(layer, 0.0) * micros);
    }
    all.put("all", micros);
    return all;
  }
}
