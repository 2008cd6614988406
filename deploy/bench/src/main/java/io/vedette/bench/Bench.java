package io.vedette.bench;

import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.BenchReport;
import io.vedette.bench.result.BenchWorkload;
import io.vedette.bench.result.Round;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.Address;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The default benchmark of CPU time and throughput. Rounds alternate between Vedette and {@code
 * redis-server}, so that drift in machine speed affects both equally.
 */
@Command(
    name = "bench",
    description = {
      "Benchmark CPU time and throughput against the installed redis-server, and the proxy"
          + " against a direct connection. Starts its own servers.",
      "With --sentinel or --dir, benchmarks that cluster from this machine instead. Writes"
          + " 10000 keys and deletes them afterward.",
      "",
      "Common uses:",
      "  vedette bench --quick               a short comparison with redis-server",
      "  vedette bench --dir DIR             measure a local cluster",
      "  vedette bench --sentinel HOST:PORT  measure a deployed cluster",
      "  vedette bench compare               a full comparison with Redis or Valkey",
      ""
    },
    abbreviateSynopsis = true,
    commandListHeading = "%nCommands (all but 'compare' are mainly for Vedette's developers):%n",
    subcommands = {
      PeerBench.class,
      PersistenceBench.class,
      TypeBench.class,
      ScriptBench.class,
      MemoryBench.class,
      ValueBench.class,
      KeyBench.class,
      LayerBench.class
    })
public final class Bench extends Benchmark {
  private static final int WARM_UP_ROUNDS = 3;

  @Option(names = "--quick", description = "Quick run with a fifth of the commands.")
  private boolean quick;

  @Option(names = "--rounds", defaultValue = "5", description = "Rounds per workload (default: 5).")
  private int rounds;

  @Mixin private ClusterSelection selection;

  @Override
  public Integer call() {
    requirePositive("--rounds", rounds);
    if (!selection.isNamed()) {
      return super.call();
    }
    ClusterBench.Report report = new ClusterBench(selection.inventory(), quick, rounds).run();
    print(report.stats(), report.text());
    return 0;
  }

  /** Compares the server with redis-server, then the proxy with a direct connection. */
  @Override
  void run(BenchDirectory scratch) throws IOException {

    List<BenchReport.Row> server = compareServers(scratch);
    List<BenchReport.Row> proxy = compareProxy(scratch.resolve("cluster"));
    BenchReport report = new BenchReport(rounds, server, proxy);
    print(report.stats(), report.text());
  }

  private List<BenchReport.Row> compareServers(BenchDirectory scratch) {
    try (BenchServer redis = scratch.redis("redis");
        BenchServer vedette = scratch.vedette("vedette")) {
      return compare(Side.of(vedette), Side.of(redis));
    }
  }

  private List<BenchReport.Row> compareProxy(Path dir) {
    LocalCluster cluster = new LocalCluster(dir, launcher());
    ClusterOptions smallest =
        new ClusterOptions(
            1, 1, 0, 1, ClusterOptions.defaults().port() + 10_000, false, DurabilityPreset.OFF);
    progress("starting a proxy and one shard");
    ClusterStateFile state = cluster.up(smallest, Timeout.whileProgressing(), Benchmark::progress);
    try {
      Address direct = ClusterView.look(state.inventory()).shards().getFirst().master().address();
      ProcessId node = state.members(ProcessRole.NODE).getFirst().id();
      ProcessId proxy = state.members(ProcessRole.PROXY).getFirst().id();
      return compare(new Side("proxy", state.proxy(), proxy), new Side("direct", direct, node));
    } finally {
      cluster.destroy();
    }
  }

  private record Side(String name, Address at, ProcessId process) {
    static Side of(BenchServer server) {
      return new Side(server.name(), server.at(), server.process());
    }
  }

  private List<BenchReport.Row> compare(Side measured, Side reference) {
    int single = quick ? 40_000 : 200_000;
    int pipelined = quick ? 300_000 : 1_500_000;
    List<BenchWorkload> workloads =
        List.of(
            new BenchWorkload("SET", 1, single, 1.15),
            new BenchWorkload("GET", 1, single, 1.15),
            new BenchWorkload("SET", 16, pipelined, 1.0),
            new BenchWorkload("GET", 16, pipelined, 1.0));
    List<BenchReport.Row> results = new ArrayList<>();
    progress("warming up " + measured.name());
    for (int i = 0; i < WARM_UP_ROUNDS; i++) {
      for (BenchWorkload workload : workloads) {
        RedisBenchmark.run(measured.at(), measured.process(), workload);
        if (i == 0) {
          RedisBenchmark.run(reference.at(), reference.process(), workload);
        }
      }
    }
    for (BenchWorkload workload : workloads) {
      progress(measured.name() + " and " + reference.name() + ": " + workload.title());
      List<Round> ours = new ArrayList<>();
      List<Round> theirs = new ArrayList<>();
      for (int i = 0; i < rounds; i++) {
        ours.add(RedisBenchmark.run(measured.at(), measured.process(), workload));
        theirs.add(RedisBenchmark.run(reference.at(), reference.process(), workload));
      }
      results.add(new BenchReport.Row(workload, ours, theirs));
    }
    return results;
  }
}
