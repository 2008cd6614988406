package io.vedette.drill.restore;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.workload.Accounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The restore drill's temporary directory, with one backup and the cluster that it is restored
 * into. It runs the same {@code backup} and {@code restore} commands as an operator.
 */
final class RestoreWorkspace implements AutoCloseable {
  private static final int READ_TIMEOUT_MS = 10_000;
  private static final Pattern KEY_COUNT = Pattern.compile("(?m)^db\\d+:keys=(\\d+)");

  private final Launcher launcher = Launcher.ofCheckout();
  private final Duration timeout;
  private final Path directory;
  private final Path backup;
  private final LocalCluster cluster;

  /**
   * Creates the directory.
   *
   * @param timeout the time limit for each command
   */
  RestoreWorkspace(Duration timeout) throws IOException {
    this.timeout = timeout;
    this.directory = Files.createTempDirectory("vedette-restore-drill");
    this.backup = directory.resolve("backup");
    this.cluster = new LocalCluster(directory.resolve("cluster"), launcher);
  }

  /** Replaces the backup with a new one of the cluster that these options select. */
  Path backUp(List<String> clusterOptions) throws IOException {
    Directories.delete(backup);
    // The options can contain a password, which must not appear in the process list.
    Path options = directory.resolve("options");
    Files.write(options, clusterOptions.stream().map(RestoreWorkspace::quote).toList());
    run("backup", backup.toString(), "@" + options);
    return backup;
  }

  private static String quote(String argument) {
    return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Starts an empty cluster with one node. Its password protects the data from local users. */
  void startCluster(int shards, String databases) {
    List<Setting> settings =
        List.of(
            new Setting("databases", databases),
            new Setting("requirepass", UUID.randomUUID().toString()));
    cluster.up(
        new ClusterOptions(1, shards, 0, 1, FreePorts.search().block(1), false, settings)
            .withDefaults(DurabilityPreset.OFF),
        Timeout.whileProgressing(),
        _ -> {});
  }

  void restore() {
    run("restore", backup.toString(), "--dir=" + cluster.dir());
  }

  private void run(String... arguments) {
    ExternalProgram.Output output = launcher.run(timeout, List.of(arguments));
    if (output.status() != 0) {
      throw new ClusterException("'vedette " + arguments[0] + "' failed: " + output.text().strip());
    }
  }

  /** Counts the restored keys in all databases. */
  long countKeys() throws IOException {
    ClusterView view = ClusterView.look(cluster.require().inventory());
    long keys = 0;
    for (ShardView shard : view.shards()) {
      try (RespClient client =
          RespClient.connect(
              shard.master().address(), READ_TIMEOUT_MS, view.inventory().access())) {
        String info = client.require("INFO", "keyspace").text();
        keys +=
            KEY_COUNT.matcher(info).results().mapToLong(db -> Long.parseLong(db.group(1))).sum();
      }
    }
    return keys;
  }

  /** Reads the restored balances through the proxy. */
  Map<String, Long> readBalances(Accounts accounts) throws IOException {
    ClusterView view = ClusterView.look(cluster.require().inventory());
    Map<String, Long> balances = new HashMap<>();
    try (RespClient client =
        RespClient.connect(
            view.proxy().orElseThrow(), READ_TIMEOUT_MS, view.inventory().access())) {
      for (String key : accounts.keys()) {
        Reply balance = client.require("HGET", key, Accounts.BALANCE);
        if (!(balance instanceof Reply.Nil)) {
          balances.put(key, Long.parseLong(balance.text()));
        }
      }
    }
    return balances;
  }

  /** Stops the cluster and deletes all files. */
  @Override
  public void close() throws IOException {
    if (Files.exists(cluster.dir())) {
      cluster.destroy();
    }
    Directories.delete(directory);
  }
}
