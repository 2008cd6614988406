package io.vedette.cluster.local;

import static java.util.function.Predicate.not;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProgressDetector;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.SentinelGroupClient;
import io.vedette.cluster.view.SentinelReport;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Waits until a cluster is ready, and reports what is still missing. Blocking and not thread-safe.
 */
final class ReadinessCheck {
  private static final int POLL_MS = 200;
  private static final int OBSERVE_EVERY_MS = 1_000;
  private static final int REPORT_EVERY_MS = 2_000;

  /** An unchanged report is repeated, so that a long wait does not look like a hang. */
  private static final int REPEAT_EVERY_MS = 10_000;

  private final Path dir;
  private final ClusterStateFile state;
  private final Consumer<String> progress;
  private final long startMs = MonotonicClock.nowMs();
  private final ProgressDetector progressDetector = new ProgressDetector(startMs);
  private final List<ClusterMember> starting = new ArrayList<>();
  private long observedMs = startMs;
  private long reportedMs = startMs;
  private String reported = "";

  ReadinessCheck(Path dir, ClusterStateFile state, Consumer<String> progress) {
    this.dir = dir;
    this.state = state;
    this.progress = progress;
    state.processes().forEach(one -> starting.add(one.member()));
  }

  /** Returns when the cluster is ready. Fails if a process has exited, or at the timeout. */
  void await(Timeout timeout) {
    await(timeout, _ -> {});
  }

  /**
   * Like {@link #await}, but first replaces voting sentinels whose ports have changed. No process
   * of an earlier start is running, so they cannot return.
   */
  void awaitAfterFullRestart(Timeout timeout) {
    await(
        timeout,
        view -> {
          List<String> voters =
              view.group().voters().stream().map(it -> it.control().toString()).toList();
          long kept =
              state.members(ProcessRole.SENTINEL).stream()
                  .filter(it -> voters.contains(it.member().controlAddress().toString()))
                  .count();
          boolean haveAllReported =
              view.gaps().isEmpty()
                  && view.sentinels().stream().allMatch(SentinelReport::isReachable);
          if (!view.group().hasMajority() && 2 * kept <= voters.size() && haveAllReported) {
            progress.accept("the sentinels have new ports; recording them");
            new SentinelGroupClient(state.inventory(), timeout, progress).forgetStopped();
          }
        });
  }

  private void await(Timeout timeout, Consumer<ClusterView> repair) {
    while (true) {
      state.processes().forEach(this::requireAlive);
      starting.removeIf(ReadinessCheck::isListening);
      ClusterView view = ClusterView.look(state.inventory());
      repair.accept(view);
      List<String> missing = view.missingForStart();
      if (missing.isEmpty()) {
        return;
      }
      long nowMs = MonotonicClock.nowMs();
      observe(missing, nowMs);
      long quietMs = progressDetector.quietMs(nowMs);
      if (timeout.hasExpired(nowMs - startMs, quietMs)) {
        throw ClusterException.format(
            "not ready after %d s, with no progress for %d s:\n  %s%s",
            (nowMs - startMs) / 1000, quietMs / 1000, String.join("\n  ", missing), endOfAllLogs());
      }
      // A copy that is still starting refuses connections. Only a timeout makes that a problem.
      String first = missing.getFirst().replace(" (down: Connection refused)", "");
      report(starting.isEmpty() ? first : describeStartup(), nowMs);
      PollSleep.ms(POLL_MS);
    }
  }

  /** A node has no client port until the sentinels have given it a shard copy. */
  private static boolean isListening(ClusterMember member) {
    int nodePort = member.httpPort() == 0 ? member.controlPort() : member.httpPort();
    int port = member.role() == ProcessRole.NODE ? nodePort : member.port();
    try (Socket probe = new Socket()) {
      probe.connect(new InetSocketAddress(member.address().host(), port), POLL_MS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private String describeStartup() {
    List<ClusterMember> started =
        state.processes().stream().map(Running::member).filter(not(starting::contains)).toList();
    return (started.isEmpty() ? "" : "started " + ClusterMember.names(started) + "; ")
        + "starting "
        + ClusterMember.names(starting);
  }

  private void requireAlive(Running one) {
    if (!one.id().isAlive()) {
      Path log = one.member().logFile(dir);
      throw ClusterException.format(
          "%s exited; last lines of its log (%s):\n%s",
          one.member().name(), log, Launcher.tailOf(log));
    }
  }

  private void observe(List<String> missing, long nowMs) {
    progressDetector.recordOutput(missing, nowMs);
    if (nowMs - observedMs < OBSERVE_EVERY_MS) {
      return;
    }
    observedMs = nowMs;
    for (Running one : state.processes()) {
      one.id()
          .usedNanos()
          .ifPresent(cpuNs -> progressDetector.recordCpuTime(one.id().pid(), cpuNs, nowMs));
      progressDetector.recordRunnable(one.id().pid(), one.id().isRunnable(), nowMs);
      progressDetector.recordOutput(
          Launcher.tailOf(one.member().logFile(dir)).lines().toList(), nowMs);
    }
  }

  private void report(String missing, long nowMs) {
    long everyMs = missing.equals(reported) ? REPEAT_EVERY_MS : REPORT_EVERY_MS;
    if (nowMs - reportedMs >= everyMs) {
      progress.accept("waiting (" + (nowMs - startMs) / 1000 + " s): " + missing);
      reportedMs = nowMs;
      reported = missing;
    }
  }

  private String endOfAllLogs() {
    StringBuilder ends = new StringBuilder();
    for (Running one : state.processes()) {
      ends.append("\n--- ").append(one.member().logFile(dir)).append('\n');
      String[] lines = Launcher.tailOf(one.member().logFile(dir)).split("\n");
      for (int i = Math.max(0, lines.length - 3); i < lines.length; i++) {
        ends.append("  ").append(lines[i]).append('\n');
      }
    }
    return ends.toString();
  }
}
