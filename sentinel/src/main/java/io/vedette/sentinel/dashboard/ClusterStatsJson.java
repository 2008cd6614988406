package io.vedette.sentinel.dashboard;

import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ServiceReport.Traffic;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.view.CopyView;
import io.vedette.sentinel.view.MoveView;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the JSON description of the cluster for the dashboard. */
public final class ClusterStatsJson {

  private final SentinelViews views;
  private final Map<String, List<Traffic>> trafficByShard;

  private ClusterStatsJson(SentinelViews views) {
    this.views = views;
    trafficByShard =
        views.processes().stream()
            .filter(ProcessView::alive)
            .flatMap(process -> process.notices().service().shards().stream())
            .collect(Collectors.groupingBy(Traffic::shard));
  }

  /** Returns the description as maps and lists. */
  public static Map<String, Object> of(SentinelViews views, List<Problem> problems) {
    ClusterStatsJson stats = new ClusterStatsJson(views);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("epoch", views.topology().version().epoch());
    json.put("processes", views.processes().stream().map(stats::process).toList());
    json.put("shards", views.topology().shards().stream().map(stats::shard).toList());
    json.put("replicas", views.replicas());
    json.put("placementRules", views.topology().placement().rules());
    json.put("moves", views.moves().stream().map(stats::move).toList());
    json.put("problems", problems.stream().map(Problem::fields).toList());
    json.put("rootCauses", problems.stream().map(it -> it.rootCause(problems).text()).toList());
    json.put("troubles", Problem.sentences(problems));
    return json;
  }

  private Map<String, Object> process(ProcessView process) {
    String role = process.role().name().toLowerCase(Locale.ROOT);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("role", role);
    json.put("name", process.name());
    json.put("host", process.endpoint().host());
    json.put("port", process.endpoint().port());
    json.put("zone", process.zone());
    json.put("alive", process.alive());
    json.put("release", process.release());
    json.put("membership", process.member().map(member -> member.state().text()).orElse("none"));
    return json;
  }

  private Map<String, Object> move(MoveView view) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("slots", view.move().slots().toString());
    json.put("from", view.move().from());
    json.put("to", view.move().to());
    json.put("phase", view.move().phase().name().toLowerCase(Locale.ROOT));
    json.put("keys", view.keys());
    json.put("expectedKeys", view.expectedKeys());
    return json;
  }

  private Map<String, Object> shard(Shard shard) {
    List<CopyView> copies = views.copies(shard.name());
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", shard.name());
    json.put("slots", shard.slots().toString());
    json.put("master", shard.master());
    json.put(
        "doing",
        views.master(shard.name()).map(master -> master.get("failover-state")).orElse(null));
    List<Traffic> traffic = trafficByShard.getOrDefault(shard.name(), List.of());
    json.put("p99Micros", traffic.stream().mapToLong(Traffic::p99Micros).max().orElse(0));
    json.put("oldestWaitMs", traffic.stream().mapToLong(Traffic::oldestWaitMs).max().orElse(0));
    json.put("failedCommands", traffic.stream().mapToLong(Traffic::failedCommands).sum());
    json.put("copies", copies.stream().map(copy -> copy(shard, copy, copies.getFirst())).toList());
    return json;
  }

  private Map<String, Object> copy(Shard shard, CopyView copy, CopyView master) {
    boolean isMaster = copy.node().equals(shard.master());
    String problemReason =
        copy.report().map(report -> problemReason(isMaster, report)).orElse("no health report yet");
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("node", copy.node());
    json.put("down", copy.down());
    json.put("trouble", problemReason);
    json.put("offset", offset(copy));
    json.put("lag", Math.max(0, offset(master) - offset(copy)));
    return json;
  }

  private static String problemReason(boolean isMaster, HealthReport report) {
    if (!report.condition().disk().isWorking()) {
      return "disk is full, fails or hangs";
    }
    if (isMaster) {
      return report.leaseHeld() || report.condition().hasOnlyReplicaLease()
          ? ""
          : "rejecting writes: no lease";
    }
    return report.linkUp() ? "" : "link to the master is down";
  }

  private static long offset(CopyView copy) {
    return copy.report().map(report -> report.progress().appliedOffset()).orElse(-1L);
  }
}
