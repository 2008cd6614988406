package io.vedette.bench;

import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.BenchReport;
import io.vedette.bench.result.BenchWorkload;
import io.vedette.bench.result.Round;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The default benchmark of CPU time and throughput. Rounds alternate between Vedette and {@code
 * redis-server}, so that drift in machine speed affects both equally. Blocking; stops the processes
 * that it starts.
 */
public final class Bench {
  private static final int WARM_UP_ROUNDS = 3;

  private final List<BenchWorkload> workloads;
  private final int rounds;
  private final Consumer<String> progress;
  private final Launcher launcher = Launcher.ofCheckout();

  /**
   * @param quick whether to run only a fifth of the commands
   * @param rounds runs per workload and server; the median is reported
   */
  public Bench(boolean quick, int rounds, Consumer<String> progress) {
    if (rounds < 1) {
      throw new ClusterException("--rounds must be at least 1");
    }
    int single = quick ? 40_000 : 200_000;
    int pipelined = quick ? 300_000 : 1_500_000;
    this.workloads =
        List.of(
            new BenchWorkload("SET", 1, single, 1.15),
            new BenchWorkload("GET", 1, single, 1.15),
            new BenchWorkload("SET", 16, pipelined, 1.0),
            new BenchWorkload("GET", 16, pipelined, 1.0));
    this.rounds = rounds;
    this.progress = progress;
  }

  /** Compares the server with redis-server, then the proxy with a direct connection. */
  public BenchReport run() {
    try (BenchDirectory scratch = new BenchDirectory(launcher, progress)) {
      List<BenchReport.Row> server = compareServers(scratch);
      List<BenchReport.Row> proxy = compareProxy(scratch.resolve("cluster"));
      return new BenchReport(rounds, server, proxy);
    } catch (IOException e) {
      throw new ClusterException("cannot prepare the benchmark: " + e.getMessage(), e);
    }
  }

  private List<BenchReport.Row> compareServers(BenchDirectory scratch) {
    try (BenchServer redis = scratch.redis("redis");
        BenchServer vedette = scratch.vedette("vedette")) {
      return compare(Side.of(vedette), Side.of(redis));
    }
  }

  private List<BenchReport.Row> compareProxy(Path dir) {
    LocalCluster cluster = new LocalCluster(dir, launcher);
    ClusterOptions smallest =
        new ClusterOptions(1, 1, 0, 1, ClusterOptions.defaults().port() + 10_000, false, List.of());
    progress.accept("starting a proxy and one shard");
    ClusterStateFile state = cluster.up(smallest, Timeout.whileProgressing(), progress);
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
    List<BenchReport.Row> rows = new ArrayList<>();
    progress.accept("warming up " + measured.name());
    for (int i = 0; i < WARM_UP_ROUNDS; i++) {
      for (BenchWorkload workload : workloads) {
        RedisBenchmark.run(measured.at(), measured.process(), workload);
        if (i == 0) {
          RedisBenchmark.run(reference.at(), reference.process(), workload);
        }
      }
    }
    for (BenchWorkload workload : workloads) {
      progress.accept(measured.name() + " and " + reference.name() + ": " + workload.title());
      List<Round> ours = new ArrayList<>();
      List<Round> theirs = new ArrayList<>();
      for (int i = 0; i < rounds; i++) {
        ours.add(RedisBenchmark.run(measured.at(), measured.process(), workload));
        theirs.add(RedisBenchmark.run(reference.at(), reference.process(), workload));
      }
      rows.add(new BenchReport.Row(workload, ours, theirs));
    }
    return rows;
  }
}
