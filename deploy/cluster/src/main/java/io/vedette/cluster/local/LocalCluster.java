package io.vedette.cluster.local;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.ClusterProcesses;
import io.vedette.cluster.process.ClusterProcesses.Found;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.PortReservations;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.CopyRebalanceClient;
import io.vedette.transport.ConnectionDirectives;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts, stops and manages the processes of the cluster in one directory. Blocking and not
 * thread-safe. Every failure is a {@link ClusterException} with a message for the user.
 */
public final class LocalCluster {
  /** The lock file, which also marks a directory as a cluster directory. */
  private static final String LOCK_FILE = "cluster.lock";

  private final Path dir;
  private final Launcher launcher;
  private final int firstSentinelPort;

  public LocalCluster(Path dir, Launcher launcher) {
    this(dir, launcher, FreePorts.standardOrConfigured(ConnectionDirectives.DEFAULT_SENTINEL_PORT));
  }

  LocalCluster(Path dir, Launcher launcher, int firstSentinelPort) {
    this.firstSentinelPort = firstSentinelPort;
    this.dir = dir.toAbsolutePath().normalize();
    this.launcher = launcher;
  }

  /**
   * Returns the cluster directory, which holds {@code config/}, {@code data/}, {@code log/} and
   * {@code cluster.state}.
   */
  public Path dir() {
    return dir;
  }

  /**
   * Returns the cluster's state if any of its processes is alive; otherwise empty. In a copied
   * directory, the state file lists the processes of the original, which do not count.
   */
  public Optional<ClusterStateFile> running() {
    return ClusterStateFile.load(dir)
        .map(state -> state.withoutIds(ClusterProcesses.outside(dir).keySet()))
        .map(state -> state.with(ClusterProcesses.of(dir)))
        .filter(state -> state.processes().stream().anyMatch(one -> one.id().isAlive()));
  }

  /** Like {@link #running}, but throws if no process is running. */
  public ClusterStateFile require() {
    return running()
        .orElseThrow(() ->
            ClusterException.format(
                ClusterProcesses.of(dir).isEmpty()
                    ? "no cluster is running in %s; %s"
                    : "the cluster in %s is running, but its cluster.state is missing; restart"
                        + " it by repeating the 'vedette up' command that created it",
                dir,
                HostConfiguration.INSTALLED
                    .advice()
                    .filter(_ -> !Files.exists(dir))
                    .orElse("start one with: vedette up --dir " + dir)));
  }

  /**
   * Starts all processes with the data in the directory, and waits until the cluster is ready. On
   * failure or interrupt, the processes are stopped, and the message names the failed process and
   * includes the end of its log.
   *
   * @param progress receives progress messages
   * @return the state of the ready cluster
   */
  public ClusterStateFile up(ClusterOptions options, Timeout timeout, Consumer<String> progress) {
    return alone(() -> startAndAwait(options, timeout, progress));
  }

  /**
   * Places a process's data in another directory. Must be called before the first {@link #up}.
   *
   * @param member the name of the process
   * @param directory an existing directory
   */
  public void setDataDirectory(String member, Path directory) {
    alone(() -> {
      Path link = dir.resolve("data").resolve(member);
      Files.createDirectories(link.getParent());
      return Files.createSymbolicLink(link, directory);
    });
  }

  /** Deletes all node data, sentinel state and configuration. The cluster must be stopped. */
  public void deleteData(Consumer<String> progress) {
    alone(() -> {
      if (running().isPresent()) {
        throw new ClusterException(
            "a cluster is running in " + dir + "; stop it first with 'vedette down'");
      }
      Path data = dir.resolve("data");
      if (Files.exists(data)) {
        progress.accept("deleting " + data + ", " + Directories.bytes(data) + " bytes");
      }
      forget();
      return null;
    });
  }

  private void forget() throws IOException {
    Directories.delete(dir.resolve("data"));
    Directories.delete(dir.resolve("config"));
  }

  /** Restarts the stopped processes of a running cluster, and waits until it is ready. */
  public ClusterStateFile restartStopped(Timeout timeout, Consumer<String> progress) {
    return alone(() -> reviveAndAwait(timeout, progress));
  }

  /** Adds a node to a running cluster, and waits until shard copies are rebalanced onto it. */
  public ClusterStateFile addNode(Timeout timeout, Consumer<String> progress) {
    return alone(() -> {
      ClusterStateFile state = add(ProcessRole.NODE, timeout, progress);
      CopyRebalanceClient.complete(state.inventory(), progress);
      return state;
    });
  }

  /** Adds a sentinel to a running cluster, and waits until it votes. */
  public ClusterStateFile addSentinel(Timeout timeout, Consumer<String> progress) {
    return alone(() -> add(ProcessRole.SENTINEL, timeout, progress));
  }

  private ClusterStateFile add(ProcessRole role, Timeout timeout, Consumer<String> progress)
      throws IOException {
    ClusterStateFile state = require();
    Optional<Running> stopped =
        state.processes().stream().filter(it -> !it.id().isAlive()).findFirst();
    if (stopped.isPresent() && role == ProcessRole.SENTINEL) {
      throw new ClusterException(
          stopped.get().member().name()
              + " has exited; first restart it with 'vedette up', or remove it with 'vedette leave'");
    }
    try (PortReservations claims = new PortReservations()) {
      ClusterMember added = new MemberAddition(dir, state).write(role, FreePorts.search(claims));
      state = restart(state.withAdded(added), added);
      progress.accept("started " + added.name() + "; log: " + added.logFile(dir));
      awaitReady(state, timeout, progress);
      return state;
    }
  }

  /** Stops a sentinel that has lost its vote, and deletes its files. */
  public void removeSentinel(String name) {
    ClusterShutdown.forced(dir, ClusterShutdown.GRACE).stop(ClusterProcesses.named(dir, name));
    List<ClusterMember> removed = require().named(List.of(name));
    unregister(name);
    alone(() -> {
      Directories.delete(removed.getFirst().dataDir(dir));
      return null;
    });
  }

  /** Stops a process that has left the database, and removes it so that it is not started again. */
  public void remove(String name) {
    ClusterShutdown.forced(dir, ClusterShutdown.GRACE).stop(ClusterProcesses.named(dir, name));
    unregister(name);
  }

  private void unregister(String name) {
    alone(() -> {
      ClusterStateFile state = require();
      ClusterStateFile without = state.without(name);
      if (!without.equals(state)) {
        new MemberFiles(dir, without).update();
        without.save();
        Files.deleteIfExists(dir.resolve("config").resolve(name + ".conf"));
      }
      return without;
    });
  }

  /** Waits until the processes that are exiting have released their ports and file locks. */
  private static void awaitExiting(Stream<Running> processes) {
    processes.map(Running::id).filter(ProcessId::isExiting).forEach(ProcessId::awaitExit);
  }

  private static boolean isExitingOrExited(Running process) {
    return process.id().isExiting() || !process.id().isAlive();
  }

  private ClusterStateFile reviveAndAwait(Timeout timeout, Consumer<String> progress) {
    ClusterStateFile state = require();
    restrictToOwner(progress);
    // An exiting process may hang on its disk, so the others are restarted first.
    Map<Boolean, List<Running>> byLiveness =
        state.processes().stream().collect(Collectors.partitioningBy(it -> it.id().isAlive()));
    for (Running one :
        Stream.concat(byLiveness.get(false).stream(), byLiveness.get(true).stream()).toList()) {
      if (isExitingOrExited(one)) {
        state = restart(state, one.member());
        progress.accept(one.member().name() + " was not running and has been restarted");
      }
    }
    awaitReady(state, timeout, progress);
    return state;
  }

  /**
   * Performs a rolling restart while the cluster keeps serving clients.
   *
   * @param names the processes to restart; empty for all
   */
  public ClusterStateFile restart(List<String> names, Timeout timeout, Consumer<String> progress) {
    return alone(() -> {
      ClusterStateFile before = require();
      List<ClusterMember> chosen = new ArrayList<>(before.named(names));
      ClusterStateFile state = reviveAndAwait(timeout, progress);
      // A process that was not running has just been started.
      chosen.removeIf(member -> state.idOf(member).pid() != before.idOf(member).pid());
      return new RollingRestart(this, state, timeout, progress).run(chosen);
    });
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  /** Runs the work under the directory's exclusive lock; fails if another command holds it. */
  private <T> T alone(Work<T> work) {
    try {
      Files.createDirectories(dir);
      refuseForeignDirectory();
      try (FileChannel lockFile =
              FileChannel.open(
                  dir.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock lock = lockFile.tryLock()) {
        if (lock == null) {
          throw new ClusterException(
              "another vedette command, such as 'up' or 'restart', is running in "
                  + dir
                  + "; retry when it has finished");
        }
        return work.run();
      }
    } catch (IOException e) {
      throw new ClusterException(
          "cannot prepare " + dir + ": " + e + "\nUse --dir to choose another directory.", e);
    }
  }

  private void refuseForeignDirectory() throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      if (!Files.exists(dir.resolve(LOCK_FILE))
          && files.findAny().isPresent()
          && PreviousCluster.in(dir).isEmpty()
          && !hasOnlyRestoredData()) {
        throw new ClusterException(
            dir
                + " contains unrelated files; --dir must be a new or empty directory, or a"
                + " cluster directory");
      }
    }
  }

  /** Whether the directory was deleted under a running cluster, which has restored its data. */
  private boolean hasOnlyRestoredData() {
    return Files.exists(dir.resolve("data/sentinel-1/sentinel-id"));
  }

  private ClusterStateFile startAndAwait(
      ClusterOptions options, Timeout timeout, Consumer<String> progress) throws IOException {
    refuseRunningOriginal();
    restrictToOwner(progress);
    stopLeftovers(progress);
    Optional<PreviousCluster> former = PreviousCluster.in(dir);
    former.ifPresent(previous -> previous.requireName(options.database(), dir));
    if (former.isPresent() && !former.get().shape().equals(options.shape())) {
      former.get().requireNoData(options.shape(), dir);
      // No node has data. Only sentinel state for a different cluster layout is left.
      forget();
    }
    Map<String, ClusterMember> last =
        former.map(PreviousCluster::members).orElseGet(() -> StoredPorts.in(dir, options.nodes()));
    if (former.isEmpty() && !last.isEmpty()) {
      progress.accept(
          "warning: "
              + dir.resolve("config")
              + " is missing; creating it for the existing data, with the options of this command");
    }
    try (PortReservations claims = new PortReservations()) {
      ClusterLayout layout =
          ClusterLayout.choose(options, firstSentinelPort, FreePorts.search(claims), former, last);
      layout.write(dir, progress);
      return start(options, layout, timeout, progress);
    }
  }

  /** Only warns, because the root of a mounted volume can belong to another user. */
  private void restrictToOwner(Consumer<String> progress) {
    try {
      Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      progress.accept(
          "warning: cannot set mode 0700, so other users may read the data: " + e.getMessage());
    }
  }

  private ClusterStateFile start(
      ClusterOptions options, ClusterLayout layout, Timeout timeout, Consumer<String> progress) {
    ClusterStateFile state = layout.initialState(dir);
    try {
      for (ClusterMember member : layout.members()) {
        state = restart(state, member);
      }
      progress.accept(
          String.format(
              Locale.ROOT,
              "starting %d sentinels, %d nodes and a proxy; logs in %s",
              options.sentinels(),
              options.nodes(),
              dir.resolve("log")));
      new ReadinessCheck(dir, state, progress).awaitAfterFullRestart(timeout);
      return state;
    } catch (RuntimeException e) {
      stopAfter(e, progress);
      throw e;
    }
  }

  /**
   * The data names the ports of its cluster's members, and a copy has their secret. Its processes
   * would therefore join the original.
   */
  private void refuseRunningOriginal() {
    refuseRenamed();
    for (Path config : ClusterProcesses.outside(dir).values()) {
      Path other = config.resolve("..").normalize();
      if (Files.exists(dir.resolve("data")) && ClusterLayout.haveSameSecret(dir, other)) {
        throw ClusterException.format(
            "%s is a copy of the cluster that is running in %s, and they cannot run at the same"
                + " time.\nStop that one with 'vedette down --dir %2$s', or copy its data to a new"
                + " cluster with 'vedette backup' and 'vedette restore'",
            dir, other);
      }
    }
  }

  /** The processes of a renamed directory keep their data up to date at the old path. */
  private void refuseRenamed() {
    Map<ProcessId, Path> outside = ClusterProcesses.outside(dir);
    for (Running recorded : recordedProcesses()) {
      Path config = outside.get(recorded.id());
      if (config != null && !Files.exists(config)) {
        throw ClusterException.format(
            "%s was renamed while its cluster was running, and the cluster still writes to %s.\nRun"
                + " 'vedette down --dir %2$s', and then replace %1$s/data by %2$s/data",
            dir, config.getParent());
      }
    }
  }

  private void stopLeftovers(Consumer<String> progress) {
    List<Found> left = ClusterProcesses.of(dir);
    if (!left.isEmpty()) {
      progress.accept("stopping " + left.size() + " processes left over from an earlier start");
      ClusterShutdown.saving(dir, progress).stop(left);
    }
  }

  private void stopAfter(RuntimeException failure, Consumer<String> progress) {
    // A pending interrupt would abort the shutdown too.
    boolean isInterrupted = Thread.interrupted();
    try {
      progress.accept("stopping the processes that were started");
      down(progress);
    } catch (ClusterException e) {
      failure.addSuppressed(e);
      progress.accept(e.getMessage());
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits until every shard has a master and its replicas in sync, and the proxy answers. */
  public void awaitReady(ClusterStateFile state, Timeout timeout, Consumer<String> progress) {
    new ReadinessCheck(dir, state, progress).await(timeout);
  }

  /** Restarts a stopped process with its previous configuration. */
  public ClusterStateFile restart(ClusterStateFile state, ClusterMember member) {
    awaitExiting(state.processes().stream().filter(it -> it.member().equals(member)));
    return start(state, member, List.of());
  }

  /**
   * Starts a process with additional arguments.
   *
   * @return the state in which the new process replaces the one of the same name
   */
  ClusterStateFile start(ClusterStateFile state, ClusterMember member, List<String> more) {
    Running restarted = new Running(member, launcher.start(member, dir, more));
    ClusterStateFile next = state.withRestarted(restarted);
    try {
      next.save();
    } catch (IOException e) {
      throw new ClusterException("cannot write " + dir + ": " + e.getMessage(), e);
    }
    return next;
  }

  /**
   * Stops every process configured in this directory, after the nodes have saved their data. Fails
   * if a node cannot save; that node keeps running.
   *
   * @return the number of processes found
   */
  public int down(Consumer<String> progress) {
    return end(ClusterShutdown.saving(dir, progress));
  }

  /**
   * Waits for a concurrent {@link #down} to finish, and completes one that was interrupted. Also
   * waits for a killed cluster to exit, so that it does not count as {@link #running}.
   */
  public void awaitDown(Consumer<String> progress) {
    Runnable reportWaiting = () -> progress.accept("waiting for an earlier 'down' to finish");
    if (Files.isDirectory(dir) && alone(() -> ShutdownMarker.checkAbandoned(dir, reportWaiting))) {
      down(progress);
    }
    List<Running> processes = running().map(ClusterStateFile::processes).orElse(List.of());
    if (!processes.isEmpty() && processes.stream().allMatch(LocalCluster::isExitingOrExited)) {
      progress.accept("waiting for the processes of the previous start to exit");
      awaitExiting(processes.stream());
    }
  }

  /** Stops every process, and kills any that has not exited after 10 s, even with unsaved data. */
  public int destroy() {
    return destroy(ClusterShutdown.GRACE);
  }

  /** Like {@link #destroy()}, with a different grace period. */
  int destroy(Duration grace) {
    return end(ClusterShutdown.forced(dir, grace));
  }

  private int end(ClusterShutdown shutdown) {
    refuseRenamed();
    try (ShutdownMarker _ = new ShutdownMarker(dir)) {
      List<Found> found = ClusterProcesses.of(dir);
      shutdown.stop(found);
      // An exiting process has no command line, so only the state file identifies it.
      awaitExiting(recordedProcesses().stream());
      ClusterStateFile.delete(dir);
      return found.size();
    } catch (IOException e) {
      throw new ClusterException("cannot clean " + dir + ": " + e.getMessage(), e);
    }
  }

  private List<Running> recordedProcesses() {
    try {
      return ClusterStateFile.load(dir).map(ClusterStateFile::processes).orElse(List.of());
    } catch (ClusterException _) {
      // 'down --force' must be able to delete a damaged state file.
      return List.of();
    }
  }

  /** Returns the node that hosts a shard copy. */
  public Running nodeAt(Address copy) {
    return require()
        .nodeAt(copy)
        .orElseThrow(() -> new ClusterException("no node of this cluster hosts " + copy));
  }
}
