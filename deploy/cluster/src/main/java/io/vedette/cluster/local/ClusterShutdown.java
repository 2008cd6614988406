package io.vedette.cluster.local;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.process.ClusterProcesses.Found;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProgressDetector;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Stops the processes of a local cluster. Nodes save their data before they exit, however long that
 * takes; they are killed only in a forced shutdown.
 */
record ClusterShutdown(Path dir, Duration grace, boolean force, Consumer<String> progress) {
  static final Duration GRACE = Duration.ofSeconds(10);

  /** A killed process first completes its fsyncs. */
  private static final Duration KILLED = Duration.ofSeconds(60);

  private static final int POLL_MS = 50;
  private static final int REPORT_AFTER_MS = 3_000;

  /** The log message of a node that could not save and therefore keeps running. */
  private static final String REFUSAL = "Errors trying to shut down the server";

  /** Lets nodes save, however long they take; fails if one cannot. */
  static ClusterShutdown saving(Path dir, Consumer<String> progress) {
    return new ClusterShutdown(dir, GRACE, false, progress);
  }

  /** Kills any process that has not exited within the grace period. */
  static ClusterShutdown forced(Path dir, Duration grace) {
    return new ClusterShutdown(dir, grace, true, _ -> {});
  }

  /** Blocks until all processes have exited. */
  void stop(List<Found> processes) {
    Map<Found, Long> logBytes =
        processes.stream().collect(Collectors.toMap(one -> one, this::logBytes));
    // Stop the proxy and the sentinels first, so that stopping the nodes triggers no failover.
    for (ProcessRole role : List.of(ProcessRole.PROXY, ProcessRole.SENTINEL, ProcessRole.NODE)) {
      for (Found one : processes) {
        if (one.role() == role) {
          one.id().signal("TERM");
          one.id().signal("CONT");
        }
      }
    }
    long startMs = MonotonicClock.nowMs();
    ProgressDetector progressDetector = new ProgressDetector(startMs);
    boolean hasReported = false;
    while (true) {
      List<Found> left = processes.stream().filter(one -> one.id().isAlive()).toList();
      if (left.isEmpty()) {
        return;
      }
      long nowMs = MonotonicClock.nowMs();
      if (nowMs - startMs >= grace.toMillis()) {
        kill(left.stream().filter(one -> force || one.role() != ProcessRole.NODE).toList());
      }
      if (!force) {
        left.forEach(one -> requireSaving(one, logBytes.get(one), progressDetector, nowMs));
      }
      if (!hasReported && nowMs - startMs >= REPORT_AFTER_MS) {
        progress.accept("waiting for " + names(left) + " to stop");
        hasReported = true;
      }
      PollSleep.ms(POLL_MS);
    }
  }

  private static void kill(List<Found> processes) {
    processes.forEach(one -> one.id().signal("KILL"));
    long deadlineMs = MonotonicClock.nowMs() + KILLED.toMillis();
    while (processes.stream().anyMatch(one -> one.id().isAlive())) {
      if (MonotonicClock.nowMs() > deadlineMs) {
        throw new ClusterException(
            "some processes did not exit after SIGKILL: " + names(processes));
      }
      PollSleep.ms(POLL_MS);
    }
  }

  private void requireSaving(
      Found node, long logBytesBefore, ProgressDetector progressDetector, long nowMs) {
    node.id()
        .usedNanos()
        .ifPresent(cpuNs -> progressDetector.recordCpuTime(node.id().pid(), cpuNs, nowMs));
    String recordOutput = Launcher.tailOf(log(node), logBytesBefore);
    progressDetector.recordOutput(recordOutput.lines().toList(), nowMs);
    if (recordOutput.contains(REFUSAL)
        || Timeout.whileProgressing().hasExpired(0, progressDetector.quietMs(nowMs))) {
      throw new ClusterException(
          node.name()
              + " (pid "
              + node.id().pid()
              + ") did not stop because it could not save its data; last lines of its log ("
              + log(node)
              + "):\n"
              + recordOutput
              + "\nCheck its disk and retry, or run 'vedette down --force' to kill it and lose"
              + " the unsaved data.");
    }
  }

  private Path log(Found process) {
    return dir.resolve("log").resolve(process.name() + ".log");
  }

  private long logBytes(Found process) {
    try {
      return Files.size(log(process));
    } catch (IOException _) {
      return 0;
    }
  }

  private static String names(List<Found> processes) {
    return processes.stream().map(Found::name).collect(Collectors.joining(", "));
  }
}
