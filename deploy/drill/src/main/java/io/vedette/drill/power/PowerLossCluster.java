package io.vedette.drill.power;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.fault.FaultInjector;
import io.vedette.drill.fault.MasterFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A cluster of three simulated hosts that can lose power. Each host consists of a node, a sentinel
 * and their shared disk. The proxy runs on a fourth host without a disk. {@link #close} discards
 * the cluster and its data.
 */
public final class PowerLossCluster implements FaultInjector.Hand, AutoCloseable {
  private static final int HOSTS = 3;
  private static final List<ProcessRole> ON_HOSTS = List.of(ProcessRole.SENTINEL, ProcessRole.NODE);

  private final LocalCluster cluster;
  private final Consumer<String> progress;
  private final List<LoopDisk> disks = new ArrayList<>();
  private boolean isClosed;

  private PowerLossCluster(LocalCluster cluster, Consumer<String> progress) {
    this.cluster = cluster;
    this.progress = progress;
  }

  /**
   * Starts a cluster with AOF persistence.
   *
   * @param directory a dedicated directory, in which the logs remain
   */
  public static PowerLossCluster start(
      Path directory, Launcher launcher, Consumer<String> progress) {
    PowerLossCluster powered =
        new PowerLossCluster(new LocalCluster(directory.resolve("cluster"), launcher), progress);
    try {
      powered.start(directory);
      return powered;
    } catch (IOException e) {
      powered.close();
      throw new ClusterException("cannot prepare " + directory + ": " + e.getMessage(), e);
    } catch (RuntimeException e) {
      powered.close();
      throw e;
    }
  }

  private void start(Path directory) throws IOException {
    for (int host = 1; host <= HOSTS; host++) {
      LoopDisk disk = LoopDisk.mount(directory.resolve("host-" + host));
      disks.add(disk);
      for (ProcessRole role : ON_HOSTS) {
        String name = role.command() + "-" + host;
        cluster.setDataDirectory(name, Files.createDirectory(disk.root().resolve(name)));
      }
    }
    ClusterOptions usual = ClusterOptions.defaults();
    cluster.up(
        new ClusterOptions(
            HOSTS,
            usual.shards(),
            HOSTS - 1,
            HOSTS,
            usual.port(),
            false,
            List.of(new Setting("appendonly", "yes"), new Setting("appendfsync", "always"))),
        Timeout.whileProgressing(),
        progress);
  }

  public LocalCluster cluster() {
    return cluster;
  }

  /** Returns a power loss of the master's host or of all hosts. */
  @Override
  public FaultInjector injector(
      MasterFault fault, ClusterInventory roster, ShardView target, long lengthMs) {
    ClusterStateFile state = cluster.require();
    if (fault == MasterFault.TOTAL_POWER_LOSS) {
      return new PowerLoss("all hosts", cluster, state.processes(), disks, progress);
    }
    String node = state.nodeAt(target.master().address()).orElseThrow().member().name();
    int host = Integer.parseInt(node.substring(node.lastIndexOf('-') + 1));
    List<Running> processes =
        state.processes().stream()
            .filter(one -> ON_HOSTS.contains(one.member().role()))
            .filter(one -> one.member().name().endsWith("-" + host))
            .toList();
    return new PowerLoss(
        "the host of " + node, cluster, processes, List.of(disks.get(host - 1)), progress);
  }

  /** Stops all processes and deletes the disks. Thread-safe and idempotent. */
  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      cluster.destroy();
      disks.forEach(LoopDisk::close);
    }
  }
}
