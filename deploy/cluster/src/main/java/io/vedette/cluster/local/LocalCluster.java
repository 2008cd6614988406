package io.vedette.cluster.local;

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
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Starts, stops and manages the processes of the cluster in one directory. Blocking and not
 * thread-safe. Every failure is a {@link ClusterException} with a message for the user.
 */
public final class LocalCluster {
  private static final int DEFAULT_SENTINEL_PORT = 26379;

  /** Also the mark of a folder that is ours. */
  private static final String LOCK_FILE = "cluster.lock";

  private final Path dir;
  private final Launcher launcher;
  private final int firstSentinelPort;

  public LocalCluster(Path dir, Launcher launcher) {
    this(dir, launcher, DEFAULT_SENTINEL_PORT);
  }

  LocalCluster(Path dir, Launcher launcher, int firstSentinelPort) {
    this.firstSentinelPort = firstSentinelPort;
    this.dir = dir.toAbsolutePath().normalize();
    this.launcher = launcher;
  }

  /** The cluster's folder: {@code config/}, {@code data/}, {@code log/}, {@code cluster.state}. */
  public Path dir() {
    return dir;
  }

  /** The state of a cluster some process of which is alive; empty when nothing runs. */
  public Optional<ClusterStateFile> running() {
    return ClusterStateFile.load(dir)
        .map(state -> state.with(ClusterProcesses.of(dir)))
        .filter(state -> state.processes().stream().anyMatch(one -> one.id().isAlive()));
  }

  /** Like {@link #running}, but refuses when nothing runs. */
  public ClusterStateFile require() {
    return running()
        .orElseThrow(
            () ->
                new ClusterException(
                    "no cluster is running in "
                        + dir
                        + "; start one with: vedette up --dir "
                        + dir));
  }

  /**
   * Starts all processes, on the data that the folder keeps, and waits until the cluster is ready.
   * On failure nothing is left running; the message names the process and holds the end of its log.
   *
   * @param progress gets a line now and then
   * @return its state when it is ready
   */
  public ClusterStateFile up(ClusterOptions options, Timeout timeout, Consumer<String> progress) {
    return alone(() -> startAndAwait(options, timeout, progress));
  }

  /**
   * Has a process keep its data elsewhere; to be said before the first {@link #up}.
   *
   * @param member the process's name
   * @param directory that there is
   */
  public void setDataDirectory(String member, Path directory) {
    alone(
        () -> {
          Path link = dir.resolve("data").resolve(member);
          Files.createDirectories(link.getParent());
          return Files.createSymbolicLink(link, directory);
        });
  }

  /** Deletes the data of all nodes and what the sentinels know of them; nothing may run. */
  public void deleteData(Consumer<String> progress) {
    alone(
        () -> {
          running()
              .ifPresent(
                  _ -> {
                    throw new ClusterException(
                        "a cluster is running in " + dir + "; stop it first with 'vedette down'");
                  });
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

  /** Starts those processes of a running cluster that have ended, and waits until it is ready. */
  public ClusterStateFile restartStopped(Timeout timeout, Consumer<String> progress) {
    return alone(() -> reviveAndAwait(timeout, progress));
  }

  /** Adds a node to a running cluster, and waits until that is ready with it. */
  public ClusterStateFile addNode(Timeout timeout, Consumer<String> progress) {
    return alone(
        () -> {
          ClusterStateFile state = require();
          try (PortReservations claims = new PortReservations()) {
            ClusterMember node = new NodeAddition(dir, state).write(FreePorts.search(claims));
            state = restart(state.withAdded(node), node);
            progress.accept("started " + node.name() + "; log: " + node.logFile(dir));
            awaitReady(state, timeout, progress);
            CopyRebalanceClient.complete(state.inventory(), progress);
            return state;
          }
        });
  }

  /** A node has left the database and ended: the next start goes without it. */
  public void remove(String node) {
    alone(
        () -> {
          ClusterStateFile state = require();
          ClusterStateFile without = state.without(node);
          if (!without.equals(state)) {
            new SentinelFiles(dir, without).nodes(without.members(ProcessRole.NODE).size());
            without.save();
            Files.deleteIfExists(dir.resolve("config").resolve(node + ".conf"));
          }
          return without;
        });
  }

  private ClusterStateFile reviveAndAwait(Timeout timeout, Consumer<String> progress) {
    ClusterStateFile state = require();
    for (Running one : state.processes()) {
      if (!one.id().isAlive()) {
        state = restart(state, one.member());
        progress.accept(one.member().name() + " was not running and has been restarted");
      }
    }
    awaitReady(state, timeout, progress);
    return state;
  }

  /**
   * Starts processes of a running cluster anew, one at a time, while clients use it.
   *
   * @param names empty: all
   */
  public ClusterStateFile restart(List<String> names, Timeout timeout, Consumer<String> progress) {
    return alone(
        () -> {
          List<ClusterMember> chosen = require().named(names);
          ClusterStateFile state = reviveAndAwait(timeout, progress);
          SaveOnShutdown.ask(state);
          return new RollingRestart(this, state, timeout, progress).run(chosen);
        });
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  /** Does what only one may do at a time. */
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
          && PreviousCluster.in(dir).isEmpty()) {
        throw new ClusterException(
            dir
                + " contains unrelated files; --dir must be a new or empty directory, or a"
                + " cluster directory");
      }
    }
  }

  private ClusterStateFile startAndAwait(
      ClusterOptions options, Timeout timeout, Consumer<String> progress) throws IOException {
    stopLeftovers(progress);
    Optional<PreviousCluster> former = PreviousCluster.in(dir);
    if (former.isPresent() && !former.get().shape().equals(options.shape())) {
      former.get().requireNoData(options.shape(), dir);
      // What is left are sentinels that know of other shards or nodes, none of which had data.
      forget();
    }
    try (PortReservations claims = new PortReservations()) {
      ClusterLayout layout =
          ClusterLayout.choose(options, firstSentinelPort, FreePorts.search(claims), former);
      layout.write(dir);
      return start(options, layout, timeout, progress);
    }
  }

  private ClusterStateFile start(
      ClusterOptions options, ClusterLayout layout, Timeout timeout, Consumer<String> progress) {
    ClusterStateFile state = stateOf(options, layout);
    try {
      for (ClusterMember member : layout.members()) {
        state = restart(state, member);
      }
      progress.accept(
          String.format(
              Locale.ROOT,
              "started %d sentinels, %d nodes and a proxy; logs in %s",
              options.sentinels(),
              options.nodes(),
              dir.resolve("log")));
      awaitReady(state, timeout, progress);
      return state;
    } catch (RuntimeException e) {
      stopAfter(e, progress);
      throw e;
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
    try {
      down(progress);
    } catch (ClusterException e) {
      failure.addSuppressed(e);
    }
  }

  /** Waits until every shard has a master and its replicas in sync, and the proxy answers. */
  public void awaitReady(ClusterStateFile state, Timeout timeout, Consumer<String> progress) {
    new ReadinessCheck(dir, state, progress).await(timeout);
  }

  /** Starts a process again that has ended, with the configuration it had. */
  public ClusterStateFile restart(ClusterStateFile state, ClusterMember member) {
    return start(state, member, List.of());
  }

  /**
   * Starts a process with further arguments.
   *
   * @return the state with it in the place of the one that had its name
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
   * Ends every process that runs with a configuration of this folder, after the nodes have saved
   * their data. Fails if one cannot; it goes on then.
   *
   * @return how many there were
   */
  public int down(Consumer<String> progress) {
    return end(
        ClusterShutdown.saving(dir, progress),
        () -> ClusterStateFile.load(dir).ifPresent(SaveOnShutdown::ask));
  }

  /** Returns when no {@link #down} is under way; one that was interrupted is completed. */
  public void awaitDown(Consumer<String> progress) {
    Runnable reportWaiting = () -> progress.accept("waiting for an earlier 'down' to finish");
    if (Files.isDirectory(dir) && alone(() -> ShutdownMarker.isAbandoned(dir, reportWaiting))) {
      down(progress);
    }
  }

  /** Ends every process; one that has not gone within 10 s is killed, whatever it holds. */
  public int destroy() {
    return destroy(ClusterShutdown.GRACE);
  }

  /** The same with another bound for going by itself. */
  int destroy(Duration grace) {
    return end(ClusterShutdown.forced(dir, grace), () -> {});
  }

  private int end(ClusterShutdown shutdown, Runnable preparation) {
    try (ShutdownMarker _ = new ShutdownMarker(dir)) {
      preparation.run();
      List<Found> found = ClusterProcesses.of(dir);
      shutdown.stop(found);
      ClusterStateFile.delete(dir);
      return found.size();
    } catch (IOException e) {
      throw new ClusterException("cannot clean " + dir + ": " + e.getMessage(), e);
    }
  }

  private ClusterStateFile stateOf(ClusterOptions options, ClusterLayout layout) {
    List<Running> none = new ArrayList<>();
    layout.members().forEach(member -> none.add(new Running(member, ProcessId.NONE)));
    return new ClusterStateFile(
        dir, options.shards(), options.replicas(), options.password().orElse(""), none);
  }
}
