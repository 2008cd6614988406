package io.vedette.cluster.local;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.ClusterProcesses;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.NodeHandover;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Restarts the processes of a ready cluster one at a time while it serves clients. A node first
 * hands over its masters. The next restart waits until all copies are in sync again. Blocking and
 * not thread-safe.
 */
final class RollingRestart {
  private static final List<ProcessRole> ORDER =
      List.of(ProcessRole.PROXY, ProcessRole.SENTINEL, ProcessRole.NODE);

  private static final List<String> TAKE_OVER = List.of("--take-over", "yes");
  private static final int POLL_MS = 50;

  /** Much longer than the old and the new proxy's own timeouts for the takeover. */
  private static final long REPLACED_NS = TimeUnit.SECONDS.toNanos(90);

  private final LocalCluster cluster;
  private final Timeout timeout;
  private final Consumer<String> progress;
  private ClusterStateFile state;

  /**
   * @param state the state of a ready cluster
   */
  RollingRestart(
      LocalCluster cluster, ClusterStateFile state, Timeout timeout, Consumer<String> progress) {
    this.cluster = cluster;
    this.state = state;
    this.timeout = timeout;
    this.progress = progress;
  }

  /** Restarts the members. On failure, the message names those that are unfinished. */
  ClusterStateFile run(List<ClusterMember> members) {
    List<ClusterMember> left = new ArrayList<>(members);
    while (!left.isEmpty()) {
      try {
        ClusterMember next = next(left);
        restart(next);
        left.remove(next);
      } catch (ClusterException e) {
        throw new ClusterException(e.getMessage() + "\n" + howToContinue(left), e);
      }
    }
    return state;
  }

  private static String howToContinue(List<ClusterMember> left) {
    String names = String.join(" ", left.stream().map(ClusterMember::name).toList());
    return "the restart is unfinished; to continue it, run 'vedette restart " + names + "'";
  }

  /** Prefers the node with the fewest masters, so that few masters move twice. */
  private ClusterMember next(List<ClusterMember> left) {
    return left.stream()
        .min(
            Comparator.comparing((ClusterMember member) -> ORDER.indexOf(member.role()))
                .thenComparing(member -> handover().mastersOn(member.name()).size())
                .thenComparing(ClusterMember::name))
        .orElseThrow();
  }

  private NodeHandover handover() {
    return new NodeHandover(state.inventory(), timeout, progress);
  }

  private void restart(ClusterMember member) {
    long startNs = System.nanoTime();
    List<String> masters = member.role() == ProcessRole.NODE ? handOver(member.name()) : List.of();
    if (member.role() != ProcessRole.PROXY || !tryReplace(member)) {
      ClusterShutdown.saving(cluster.dir(), progress)
          .stop(ClusterProcesses.named(cluster.dir(), member.name()));
      state = cluster.restart(state, member);
    }
    cluster.awaitReady(state, timeout, progress);
    progress.accept(
        String.format(
            Locale.ROOT,
            "%s restarted in %.1f s%s",
            member.name(),
            (System.nanoTime() - startNs) / 1e9,
            masters.isEmpty() ? "" : ", after handing over " + String.join(", ", masters)));
  }

  /**
   * Starts a new proxy that takes over from the running one, which then exits.
   *
   * @return false if the takeover failed and the old proxy keeps running
   */
  private boolean tryReplace(ClusterMember proxy) {
    ProcessId old = state.idOf(proxy);
    ClusterStateFile both = cluster.start(state, proxy, TAKE_OVER);
    ProcessId young = both.idOf(proxy);
    long startNs = System.nanoTime();
    while (old.isAlive()) {
      if (!young.isAlive()) {
        progress.accept(
            proxy.name()
                + " cannot transfer its connections, so its port closes briefly: "
                + Launcher.tailOf(proxy.logFile(cluster.dir())).lines().toList().getLast());
        return false;
      }
      if (System.nanoTime() - startNs > REPLACED_NS) {
        throw new ClusterException(
            "timed out waiting for process "
                + old.pid()
                + " to hand over to the new "
                + proxy.name());
      }
      PollSleep.ms(POLL_MS);
    }
    state = both;
    return true;
  }

  private List<String> handOver(String node) {
    if (state.replicas() == 0) {
      progress.accept(
          "there are no replicas to take over from "
              + node
              + "; its shards are unavailable until it has restarted");
      return List.of();
    }
    List<String> masters = handover().run(node);
    if (!masters.isEmpty()) {
      cluster.awaitReady(state, timeout, progress);
    }
    return masters;
  }
}
