package io.vedette.sentinel.dashboard;

import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ServiceReport.Traffic;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.status.MoveView;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.json.Document;
import io.vedette.sentinel.view.CopyView;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the JSON description of the cluster for the dashboard. It shares the migrations and the
 * problems with {@code status}, and adds the traffic and the state of each copy.
 */
public final class ClusterStatsJson {
  private record ClusterStats(
      long epoch,
      List<ProcessStats> processes,
      List<ShardStats> shards,
      int replicas,
      List<String> placementRules,
      List<MoveView> moves,
      List<Problem> problems,
      List<String> rootCauses,
      List<String> troubles)
      implements Document {}

  private record ProcessStats(
      String role,
      String name,
      String host,
      int port,
      String zone,
      boolean isAlive,
      String release,
      String membership)
      implements Document {}

  private record ShardStats(
      String name,
      String slots,
      String master,
      Optional<String> doing,
      long p99Micros,
      long oldestWaitMs,
      long failedCommands,
      List<CopyHealth> copies)
      implements Document {}

  private record CopyHealth(String node, boolean isDown, String trouble, long offset, long lag)
      implements Document {}

  private ClusterStatsJson() {}

  /** Returns the fields of the description, in a map to which the caller may add. */
  public static Map<String, Object> of(SentinelViews views, List<Problem> problems) {
    Map<String, List<Traffic>> traffic =
        views.processes().stream()
            .filter(ProcessView::alive)
            .flatMap(process -> process.notices().service().shards().stream())
            .collect(Collectors.groupingBy(Traffic::shard));
    return new ClusterStats(
            views.topology().version().epoch(),
            views.processes().stream().map(ClusterStatsJson::process).toList(),
            views.topology().shards().stream()
                .map(it -> shard(views, it, traffic.getOrDefault(it.name(), List.of())))
                .toList(),
            views.replicas(),
            views.topology().placement().rules(),
            views.moves(),
            problems,
            problems.stream().map(it -> it.rootCause(problems).code().text()).toList(),
            Problem.sentences(problems))
        .fields();
  }

  private static ProcessStats process(ProcessView process) {
    return new ProcessStats(
        process.role().actorName(),
        process.name(),
        process.endpoint().host(),
        process.endpoint().port(),
        process.zone(),
        process.alive(),
        process.release(),
        process.membership());
  }

  private static ShardStats shard(SentinelViews views, Shard shard, List<Traffic> traffic) {
    List<CopyView> copies = views.copies(shard.name());
    return new ShardStats(
        shard.name(),
        shard.slots().toString(),
        shard.master(),
        views.master(shard.name()).map(master -> master.state().get("failover-state")),
        traffic.stream().mapToLong(Traffic::p99Micros).max().orElse(0),
        traffic.stream().mapToLong(Traffic::oldestWaitMs).max().orElse(0),
        traffic.stream().mapToLong(Traffic::failedCommands).sum(),
        copies.stream().map(copy -> copy(copy, copies.getFirst())).toList());
  }

  private static CopyHealth copy(CopyView copy, CopyView master) {
    String trouble =
        copy.report().map(it -> trouble(copy, copy == master, it)).orElse("no health report yet");
    long lag = Math.max(0, offset(master) - offset(copy));
    return new CopyHealth(copy.node(), copy.down(), trouble, offset(copy), lag);
  }

  private static String trouble(CopyView copy, boolean isMaster, HealthReport report) {
    if (!report.condition().disk().isWorking()) {
      return "disk is full, fails or hangs";
    }
    if (isMaster && !report.leaseHeld() && !report.condition().hasOnlyReplicaLease()) {
      return copy.isLeaseOverdue() ? "rejecting writes: no lease" : "changing its role";
    }
    if (!isMaster && !report.linkUp()) {
      return copy.isLinkOverdue() ? "link to the master is down" : "connecting to the master";
    }
    return "";
  }

  private static long offset(CopyView copy) {
    return copy.report().map(report -> report.progress().appliedOffset()).orElse(-1L);
  }
}
