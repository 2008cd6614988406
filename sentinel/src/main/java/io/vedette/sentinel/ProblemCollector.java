package io.vedette.sentinel;

import io.vedette.control.ComparedSettings;
import io.vedette.control.HostMemory;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.control.state.FailedSaves;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemQuery;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.CpuQuota;
import io.vedette.runtime.process.MemberContext;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.dashboard.NodeStatsCache;
import io.vedette.sentinel.view.ClusterDiagnosis;
import io.vedette.sentinel.view.FaultTolerance;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Gathers the inputs of {@link ClusterDiagnosis}. It asks the other processes over the control
 * plane, where no command can be held, and goes on without those that answer late. Thread-safe.
 */
final class ProblemCollector {
  /** Allows for a busy node, within the 2 s that {@code status} and a peer wait for the result. */
  private static final int REPLY_TIMEOUT_MS = 1_000;

  private final SentinelControl control;
  private final SentinelConfig config;
  private final ControlTransport wire;
  private final NodeStatsCache replies;
  private final NodeStatsCache settings;
  private final NodeStatsCache memory;
  private final Executor worker = MemberContext.current().newWorker("diagnosis");

  ProblemCollector(SentinelControl control, SentinelConfig config, ControlTransport wire) {
    this.wire = wire;
    this.control = control;
    this.config = config;
    this.replies = cacheOf(ProblemQuery.SUBJECT);
    this.settings = cacheOf(ComparedSettings.SUBJECT);
    this.memory = cacheOf(HostMemory.SUBJECT);
  }

  private NodeStatsCache cacheOf(String subject) {
    return new NodeStatsCache(
        peer -> wire.queries().ask(peer, subject, ""), MonotonicClock::nowMs, REPLY_TIMEOUT_MS);
  }

  CompletableFuture<List<Problem>> collect(SentinelViews views) {
    Map<String, Endpoint> nodes = running(views, Role.NODE::equals);
    CompletableFuture<List<Problem>> comparisons =
        settings
            .fetch(nodesAndProxies(views))
            .thenCombineAsync(
                memory.fetch(nodes),
                (values, needs) -> {
                  List<Problem> found = new ArrayList<>(ComparedSettings.compare(values));
                  found.addAll(HostMemory.check(needs, nodes));
                  return found;
                },
                worker);
    return replies
        .fetch(peers(views))
        .thenCombineAsync(
            comparisons,
            (byPeer, compared) -> {
              List<Problem> reported =
                  new ArrayList<>(
                      CpuLimitCheck.addTo(ownProblems(views), config.name(), CpuQuota.ofProcess()));
              reported.addAll(FailedSaves.ofMember().problems(config.name()));
              reported.addAll(wire.foreignPeerProblems());
              byPeer.values().forEach(reply -> reported.addAll(ProblemQuery.decode(reply)));
              reported.addAll(compared);
              reported.sort(Comparator.comparing(Problem::subject));
              return ClusterDiagnosis.of(
                  views, control.backupStatus(), control.siteStatus(), reported);
            },
            worker);
  }

  /** See {@link SentinelControl#faultTolerance}. */
  CompletableFuture<List<String>> faultTolerance(SentinelViews views) {
    return settings
        .fetch(nodesAndProxies(views))
        .thenApplyAsync(
            byName ->
                ComparedSettings.agreed(byName)
                    .filter(_ -> views.group().hasMajority() && !views.topology().isNone())
                    .map(it ->
                        new FaultTolerance(views.failureModel(), it)
                            .describe(control.backupStatus()))
                    .orElse(List.of()),
            worker);
  }

  private List<Problem> ownProblems(SentinelViews views) {
    return ClusterDiagnosis.ofSelf(
        views, config.name(), Notices.ofProcess(control.backupConfig().warnings()));
  }

  /** An embedded proxy has its node's name and address. */
  private static Map<String, Endpoint> nodesAndProxies(SentinelViews views) {
    return running(views, role -> role != Role.SENTINEL);
  }

  private static Map<String, Endpoint> running(SentinelViews views, Predicate<Role> isWanted) {
    return views.processes().stream()
        .filter(process -> process.alive() && isWanted.test(process.role()))
        .collect(Collectors.toMap(ProcessView::name, ProcessView::control, (first, _) -> first));
  }

  private Map<String, Endpoint> peers(SentinelViews views) {
    return views.processes().stream()
        .filter(ProcessView::alive)
        .map(ProcessView::control)
        .filter(peer -> !peer.equals(config.control()))
        .distinct()
        .collect(Collectors.toMap(Endpoint::toString, peer -> peer));
  }
}
