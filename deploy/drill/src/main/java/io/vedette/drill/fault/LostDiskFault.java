package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Kills a local node and restarts it with an empty directory. The old directory is renamed, not
 * deleted, so that a failed drill cannot cost any data.
 */
final class LostDiskFault implements FaultInjector {
  private static final String SUFFIX = ".before-drill";

  private final ProcessFault process;
  private final Path directory;
  private final Path backup;

  LostDiskFault(LocalCluster cluster, Address copy) {
    Running node = cluster.nodeAt(copy);
    this.process = new ProcessFault(cluster, List.of(node), true);
    this.directory = node.member().dataDir(cluster.dir());
    this.backup = directory.resolveSibling(directory.getFileName() + SUFFIX);
    if (!Files.isDirectory(directory)) {
      throw new ClusterException("the data of " + process.victim() + " is not in " + directory);
    }
  }

  @Override
  public String victim() {
    return process.victim() + ", whose directory is kept as " + backup;
  }

  @Override
  public void prepare() {
    ProcessId.prepareSignals();
  }

  @Override
  public void injectFault() {
    process.injectFault();
  }

  @Override
  public void heal() {
    try {
      if (Files.exists(backup)) {
        Directories.delete(backup);
      }
      Files.move(directory, backup);
    } catch (IOException e) {
      throw new ClusterException("cannot move " + directory + " to " + backup + ": " + e, e);
    } finally {
      process.heal();
    }
  }

  @Override
  public void abort(Consumer<String> progress) {
    process.heal();
  }
}
