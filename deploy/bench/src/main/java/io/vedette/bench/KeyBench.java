package io.vedette.bench;

import io.vedette.bench.load.KeyLoad;
import io.vedette.bench.result.Latencies;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks random key access with a small data set that fits in the CPU cache and a large one
 * that does not. Alternates between Vedette and {@code redis-server}.
 */
@Command(
    name = "keys",
    description =
        "Benchmark random access to 100,000 and 10 million keys against redis-server: CPU"
            + " time, and latency at half load.")
final class KeyBench extends Benchmark {
  private static final List<Integer> SIZES = List.of(100_000, 10_000_000);

  /** The target CPU time relative to redis-server, by pipeline depth. */
  private static final Map<Integer, Double> PIPELINES = new LinkedHashMap<>();

  static {
    PIPELINES.put(1, 0.8);
    PIPELINES.put(16, 0.67);
    PIPELINES.put(64, 0.5);
  }

  /** The number of writes per five commands, by workload name. */
  private static final Map<String, Integer> MIXES = new LinkedHashMap<>();

  static {
    MIXES.put("GET", 0);
    MIXES.put("SET", 5);
    MIXES.put("4 GET, 1 SET", 1);
  }

  /** Alternations between the servers per round; machine speed can drift within a second. */
  private static final int TURNS = 9;

  private static final int WARM_UP_TURNS = 4;
  private static final double[] PERCENTILES = {0.5, 0.99, 0.999};

  @Option(names = "--quick", description = "Quick run with a fifth of the commands.")
  private boolean quick;

  @Option(
      names = "--keys",
      paramLabel = "<keys>",
      description = "Number of keys (default: 100000 and 10000000).")
  private List<Integer> sizes = SIZES;

  @Option(names = "--pipeline", description = "Pipeline depth (default: 1, 16 and 64).")
  private List<Integer> pipelines = List.copyOf(PIPELINES.keySet());

  @Option(names = "--connections", description = "Number of connections (default: 50).")
  private int connections = KeyLoad.CONNECTIONS;

  @Option(
      names = "--rounds",
      defaultValue = "1",
      description = "Number of rounds, with 9 measurements each (default: 1).")
  private int rounds;

  private long seed;

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--rounds and --connections", rounds, connections);
    if (sizes.stream().anyMatch(size -> size < 1) || !PIPELINES.keySet().containsAll(pipelines)) {
      throw new ClusterException(
          "--keys must be at least 1, and --pipeline one of " + PIPELINES.keySet());
    }
    // The previous run's connections may still be open.
    String[] limit = {"--maxclients", Integer.toString(2 * connections + KeyLoad.CONNECTIONS)};

    for (int keys : sizes) {
      try (BenchServer vedette = scratch.vedette("keys-" + keys, limit);
          BenchServer redis = scratch.redis("r-keys-" + keys, limit)) {
        for (BenchServer server : List.of(vedette, redis)) {
          progress(String.format(Locale.ROOT, "loading %,d keys into %s", keys, server.name()));
          KeyLoad.fill(server.at(), keys);
        }
        compare(vedette, redis, keys);
      }
    }

    printRows("RANDOM KEYS");
  }

  private void compare(BenchServer vedette, BenchServer redis, int keys) throws IOException {
    for (int pipeline : pipelines) {
      for (Map.Entry<String, Integer> mix : MIXES.entrySet()) {
        String name =
            String.format(
                Locale.ROOT, "%s, pipeline of %d, %,d keys", mix.getKey(), pipeline, keys);
        progress(name);
        Load load = new Load(keys, pipeline, mix.getValue());
        warmUp(WARM_UP_TURNS, vedette, redis, load::cpuMicros);
        Bound bound = Bound.ratioAtMost(PIPELINES.get(pipeline));
        rows.add(alternate(name, "us/op", rounds * TURNS, vedette, redis, load::cpuMicros, bound));
      }
    }
    if (pipelines.contains(1)) {
      compareWaits(vedette, redis, keys);
    }
  }

  /** Compares latencies at half of redis-server's maximum throughput. */
  private void compareWaits(BenchServer vedette, BenchServer redis, int keys) throws IOException {
    Load load = new Load(keys, 1, 1);
    long startedNanos = System.nanoTime();
    load.cpuMicros(redis);
    double half = load.commands * 1e9 / (System.nanoTime() - startedNanos) / 2;
    progress(String.format(Locale.ROOT, "%,.0f commands per second, %,d keys", half, keys));
    List<Latencies> ours = new ArrayList<>();
    List<Latencies> theirs = new ArrayList<>();
    for (int i = 0; i < rounds * TURNS; i++) {
      ours.add(load.waits(vedette, half));
      theirs.add(load.waits(redis, half));
    }
    for (double share : PERCENTILES) {
      rows.add(
          Row.ofRounds(
              String.format(Locale.ROOT, "wait at half load, p%.4g, %,d keys", share * 100, keys),
              "ms",
              ours.stream().map(waits -> waits.percentileMs(share)).toList(),
              theirs.stream().map(waits -> waits.percentileMs(share)).toList(),
              Bound.ratioAtMost(1)));
    }
  }

  private final class Load {
    private final int keys;
    private final int pipeline;
    private final int writesPerFiveCommands;
    private final int commands;

    Load(int keys, int pipeline, int writesPerFiveCommands) {
      this.keys = keys;
      this.pipeline = pipeline;
      this.writesPerFiveCommands = writesPerFiveCommands;
      this.commands =
          Math.max(connections * pipeline, (pipeline == 1 ? 40_000 : 400_000) / (quick ? 5 : 1));
    }

    double cpuMicros(BenchServer server) throws IOException {
      try (KeyLoad load =
          new KeyLoad(server.at(), connections, keys, pipeline, writesPerFiveCommands, ++seed)) {
        // Get one reply per connection first, so that accepting them is not measured.
        load.run(connections * pipeline);
        long before = server.process().cpuNanos();
        load.run(commands);
        return (server.process().cpuNanos() - before) / 1e3 / commands;
      }
    }

    Latencies waits(BenchServer server, double commandsPerSecond) throws IOException {
      try (KeyLoad load =
          new KeyLoad(server.at(), connections, keys, pipeline, writesPerFiveCommands, ++seed)) {
        load.run(connections * pipeline);
        return load.runPaced(commands, commandsPerSecond);
      }
    }
  }
}
