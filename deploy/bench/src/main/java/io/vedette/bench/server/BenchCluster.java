package io.vedette.bench.server;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A cluster under test: a proxy in front of a master with two replicas. */
record BenchCluster(Address at, List<ProcessId> processes, Runnable stop) implements BenchTarget {
  private static final int REPLICAS = 2;
  private static final int FIRST_PORT = 16_379;
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

  /** Starts the cluster of {@code vedette up}, which also has three sentinels. */
  static BenchCluster vedette(Launcher launcher, Path dir, Consumer<String> progress) {
    LocalCluster cluster = new LocalCluster(dir, launcher);
    List<ClusterOptions.Setting> settings = List.of(ClusterOptions.Setting.parse("save="));
    ClusterOptions options =
        new ClusterOptions(REPLICAS + 1, 1, REPLICAS, 3, FIRST_PORT, false, settings)
            .withDefaults(DurabilityPreset.OFF);
    ClusterStateFile state = cluster.up(options, Timeout.whileProgressing(), progress);
    return new BenchCluster(
        state.proxy(),
        state.processes().stream().map(ClusterStateFile.Running::id).toList(),
        cluster::destroy);
  }

  /** Starts twemproxy in front of servers of another program, without sentinels. */
  static BenchCluster peer(String program, String twemproxy, Path dir) {
    List<BenchServer> servers = new ArrayList<>();
    Runnable stop = () -> servers.reversed().forEach(BenchServer::close);
    try {
      BenchServer master =
          BenchServer.redis(program, dir.resolve("master"), "--repl-diskless-sync-delay", "0");
      servers.add(master);
      String[] follow = {"--replicaof", master.at().host(), Integer.toString(master.at().port())};
      for (int i = 0; i < REPLICAS; i++) {
        servers.add(BenchServer.redis(program, dir.resolve("replica-" + i), follow));
      }
      if (!Await.until(SYNC_TIMEOUT, () -> hasAllReplicas(master))) {
        throw new ClusterException("the replicas of " + program + " did not synchronize");
      }
      servers.add(BenchServer.twemproxy(twemproxy, dir.resolve("proxy"), master.at()));
    } catch (RuntimeException e) {
      stop.run();
      throw e;
    }
    return new BenchCluster(
        servers.getLast().at(), servers.stream().map(BenchServer::process).toList(), stop);
  }

  private static boolean hasAllReplicas(BenchServer master) {
    try (RespClient client = master.connect()) {
      String info = client.require("INFO", "replication").text();
      return info.lines().filter(line -> line.contains("state=online")).count() == REPLICAS;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    stop.run();
  }
}
