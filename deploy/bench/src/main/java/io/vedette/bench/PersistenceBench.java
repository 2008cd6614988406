package io.vedette.bench;

import io.vedette.bench.load.DurableWrites;
import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.BenchWorkload;
import io.vedette.bench.result.Latencies;
import io.vedette.bench.result.Median;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.result.Round;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks persistence. Alternates between Vedette and {@code redis-server} in the same
 * directories and reports medians of several rounds.
 */
@Command(
    name = "persistence",
    description =
        "Benchmark persistence against redis-server: AOF writes, WAITAOF, BGSAVE and loading.")
final class PersistenceBench extends RepeatedBenchmark {
  private static final Duration SYNC = Duration.ofSeconds(30);
  private static final int CLIENTS = 50;
  private static final int VALUE_BYTES = 64;

  /** Warm-up runs, a million commands in total. */
  private static final int WARM_UPS = 5;

  private static final int KEYS = 5_000_000;
  private static final int QUICK_KEYS = 300_000;

  @Option(names = "--quick", description = "Quick run with fewer commands and keys.")
  private boolean quick;

  @Option(
      names = "--keys",
      description = "Number of keys to save and load (default: 5000000, or 300000 with --quick).")
  private int keys;

  private BenchDirectory scratch;

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--rounds", rounds);
    if (keys <= 0) {
      keys = quick ? QUICK_KEYS : KEYS;
    }

    this.scratch = scratch;
    compareWrites(
        "always", "SET, always", "requests/s", Bound.ratioAtLeast(1), Round::requestsPerSecond);
    compareWrites(
        "everysec", "SET, everysec, server CPU", "us/op", Bound.ratioAtMost(1.1), Round::cpuMicros);
    measureDurableWrites();
    compareSnapshots();
    compareLoads();
    printRows("DISK");
  }

  private void compareWrites(
      String policy, String name, String unit, Bound bound, ToDoubleFunction<Round> result)
      throws IOException {
    progress(name);
    String[] directives = {
      "--appendonly", "yes", "--appendfsync", policy, "--auto-aof-rewrite-percentage", "0"
    };
    BenchWorkload workload = new BenchWorkload("SET", 1, quick ? 40_000 : 200_000, bound.limit());
    try (BenchServer ours = scratch.vedette("v-" + policy, directives);
        BenchServer theirs = scratch.redis("r-" + policy, directives)) {
      Measured<BenchServer> load =
          server ->
              result.applyAsDouble(RedisBenchmark.run(server.at(), server.process(), workload));
      warmUp(WARM_UPS, ours, theirs, load);
      rows.add(alternate(name, unit, rounds, ours, theirs, load, bound));
    }
  }

  /** Measures only Vedette, because Redis 7.0 has no WAITAOF. */
  private void measureDurableWrites() throws IOException {
    for (String policy : List.of("everysec", "always")) {
      progress("WAITAOF 1 1 0, " + policy);
      String[] directives = {"--appendonly", "yes", "--appendfsync", policy};
      try (BenchServer master = scratch.vedette("m-" + policy, directives);
          BenchServer _ = scratch.vedette("p-" + policy, following(master, directives))) {
        awaitReplica(master);
        List<Double> half = new ArrayList<>();
        List<Double> maximum = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
          Latencies waits = DurableWrites.oneClient(master, quick ? 300 : 3_000);
          half.add(waits.percentileMs(0.5));
          maximum.add(waits.percentileMs(0.99));
        }
        boolean everysec = policy.equals("everysec");
        alone("WAITAOF 1 1 0, " + policy + ", p50", "ms", Median.of(half), Bound.atMost(2));
        alone(
            "WAITAOF 1 1 0, " + policy + ", p99",
            "ms",
            Median.of(maximum),
            Bound.atMost(everysec ? 10 : 5));
        if (everysec) {
          double rate = DurableWrites.pairsPerSecond(master, CLIENTS, quick ? 2 : 5);
          alone("SET + WAITAOF, 50 clients", "pairs/s", rate, Bound.atLeast(5000));
        }
      }
    }
  }

  private void alone(String name, String unit, double value, Bound bound) {
    rows.add(new Row(name, unit, value, Double.NaN, bound));
  }

  private static String[] following(BenchServer master, String... directives) {
    Stream<String> more =
        Stream.of("--replicaof", master.at().host(), Integer.toString(master.at().port()));
    return Stream.concat(Arrays.stream(directives), more).toArray(String[]::new);
  }

  private static void awaitReplica(BenchServer master) throws IOException {
    try (RespClient client = master.connect()) {
      boolean synced =
          Await.until(
              SYNC,
              () -> {
                try {
                  return client.call("INFO", "replication").text().contains("state=online");
                } catch (IOException e) {
                  return false;
                }
              });
      if (!synced) {
        throw new ClusterException("timed out waiting for the replica to sync");
      }
    }
  }

  private void compareSnapshots() throws IOException {
    List<SnapshotCost> ours = new ArrayList<>();
    List<SnapshotCost> theirs = new ArrayList<>();
    try (BenchServer vedette = scratch.vedette("save")) {
      snapshots(vedette, ours);
    }
    try (BenchServer redis = scratch.redis("r-save")) {
      snapshots(redis, theirs);
    }
    compare("BGSAVE, added memory", "%", Bound.atMost(10), ours, theirs, c -> c.addedShare() * 100);
    compare(
        "BGSAVE, longest stall added", "ms", Bound.atMost(5), ours, theirs, SnapshotCost::stallMs);
  }

  private void snapshots(BenchServer server, List<SnapshotCost> costs) throws IOException {
    progress("BGSAVE of " + keys + " keys, " + server.name());
    try (RespClient client = server.connect()) {
      Reply filled =
          client.call(
              "DEBUG", "POPULATE", Integer.toString(keys), "key", Integer.toString(VALUE_BYTES));
      if (!filled.is("OK")) {
        throw new ClusterException("DEBUG POPULATE: " + filled.text());
      }
    }
    // Warm-up run.
    SnapshotCost.measure(server, keys);
    for (int i = 0; i < rounds; i++) {
      costs.add(SnapshotCost.measure(server, keys));
    }
  }

  private void compare(
      String name,
      String unit,
      Bound bound,
      List<SnapshotCost> ours,
      List<SnapshotCost> theirs,
      ToDoubleFunction<SnapshotCost> result) {
    rows.add(
        new Row(
            name,
            unit,
            Median.of(ours.stream().map(result::applyAsDouble).toList()),
            Median.of(theirs.stream().map(result::applyAsDouble).toList()),
            bound));
  }

  private void compareLoads() throws IOException {
    progress("loading the RDB file");
    loads("load of the dump", "save");
    progress("loading an append-only file of " + keys + " SETs");
    String[] directives = {"--appendonly", "yes", "--auto-aof-rewrite-percentage", "0"};
    try (BenchServer redis = scratch.redis("aof", directives)) {
      RedisBenchmark.fill(redis.at(), keys, VALUE_BYTES);
    }
    loads("load of the AOF", "aof", directives);
  }

  /** Measures the time from the start of the process to its first PONG. */
  private void loads(String name, String directory, String... directives) throws IOException {
    rows.add(
        Row.ofTurns(
            name,
            "s",
            rounds,
            () -> loadSeconds(directory, copy -> scratch.vedette(copy, directives)),
            () -> loadSeconds(directory, copy -> scratch.redis(copy, directives)),
            Bound.ratioAtMost(1)));
  }

  /** Measures the load time on a copy of the directory, because a server may write on shutdown. */
  private double loadSeconds(String directory, Function<String, BenchServer> start)
      throws IOException {
    String copy = directory + "-copy";
    Directories.copy(scratch.resolve(directory), scratch.resolve(copy));
    try (BenchServer server = start.apply(copy)) {
      return server.startMs() / 1000.0;
    } finally {
      Directories.delete(scratch.resolve(copy));
    }
  }
}
