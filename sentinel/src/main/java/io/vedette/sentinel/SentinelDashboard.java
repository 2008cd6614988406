package io.vedette.sentinel;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.ProcessDescriptor;
import io.vedette.control.message.Role;
import io.vedette.control.wire.PeerQueries;
import io.vedette.http.WebResponse;
import io.vedette.http.WebRoutes;
import io.vedette.http.dashboard.Dashboard;
import io.vedette.http.dashboard.DashboardQueries;
import io.vedette.http.dashboard.DashboardSource;
import io.vedette.http.dashboard.DashboardViewer;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.json.Json;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.api.SizeSettings;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.dashboard.ClusterStatsJson;
import io.vedette.sentinel.dashboard.FailoverHistory;
import io.vedette.sentinel.dashboard.NodeStatsCache;
import io.vedette.sentinel.dashboard.ServiceHistory;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Provides the dashboard's data and executes its actions, whether this sentinel or another process
 * serves the dashboard.
 */
final class SentinelDashboard implements DashboardSource {
  private static final int STATS_TIMEOUT_MS = 250;

  private final SentinelControl control;
  private final SentinelConfig config;
  private final FailoverHistory history;
  private final ServiceHistory service;
  private final NodeStatsCache use;
  private final NodeStatsCache slowCommands;

  private SentinelDashboard(
      SentinelControl control,
      SentinelConfig config,
      FailoverHistory history,
      ServiceHistory service,
      PeerQueries queries) {
    this.control = control;
    this.config = config;
    this.history = history;
    this.service = service;
    this.use = asking(DashboardQueries.NODE_USE, queries);
    this.slowCommands = asking(DashboardQueries.NODE_SLOW_COMMANDS, queries);
  }

  private static NodeStatsCache asking(String subject, PeerQueries queries) {
    return new NodeStatsCache(
        node -> queries.ask(node, subject, ""), MonotonicClock::nowMs, STATS_TIMEOUT_MS);
  }

  /** Serves the dashboard, and answers the queries of other processes that serve it. */
  static void register(
      WebRoutes routes,
      SentinelControl control,
      SentinelConfig config,
      FailoverHistory history,
      ServiceHistory service,
      PeerQueries queries) {
    SentinelDashboard page = new SentinelDashboard(control, config, history, service, queries);
    Dashboard.register(routes, config.name(), page);
    DashboardQueries.answer(queries, page);
    ProcessDescriptor.registerQuery(
        queries, () -> SentinelRoutes.look(control, SentinelDashboard::processes));
  }

  /** Includes every node that hosts a shard copy, however long it has been down. */
  private static List<ProcessDescriptor> processes(SentinelViews views) {
    Map<String, ProcessDescriptor> all = new LinkedHashMap<>();
    for (ProcessView process : views.processes()) {
      String role = process.role().actorName();
      all.put(
          role + " " + process.name(),
          new ProcessDescriptor(
              role, process.name(), process.control(), process.endpoint(), process.alive()));
    }
    String node = Role.NODE.actorName();
    views.topology().shards().stream()
        .flatMap(shard -> shard.copies().stream())
        .forEach(copy ->
            all.putIfAbsent(
                node + " " + copy.node(),
                new ProcessDescriptor(node, copy.node(), copy.control(), copy.endpoint(), false)));
    return List.copyOf(all.values());
  }

  @Override
  public CompletionStage<String> stats(DashboardViewer viewer) {
    record Seen(Map<String, Object> stats, SentinelViews views) {}
    return SentinelRoutes.diagnose(
            control, (views, problems) -> new Seen(ClusterStatsJson.of(views, problems), views))
        .thenCompose(seen ->
            use.look(nodes(seen.views()))
                .thenCombine(
                    control.faultTolerance(seen.views()),
                    (known, tolerance) -> {
                      seen.stats().put("survives", tolerance);
                      return Json.write(complete(viewer, seen.stats(), known));
                    }));
  }

  /** Returns the control addresses of the live nodes, by name. */
  private static Map<String, Endpoint> nodes(SentinelViews views) {
    return views.processes().stream()
        .filter(process -> process.role() == Role.NODE && process.alive())
        .collect(Collectors.toMap(ProcessView::name, ProcessView::control, (one, _) -> one));
  }

  private Map<String, Object> complete(
      DashboardViewer viewer, Map<String, Object> stats, Map<String, Json.Written> known) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("database", config.database());
    json.put("from", config.name());
    json.put("at", viewer.at());
    json.put("user", viewer.user());
    json.put("mayHandOver", viewer.mayHandOver());
    json.put("mayResize", viewer.mayResize());
    json.put("maySeeCommands", viewer.maySeeCommands());
    json.put("nowMs", System.currentTimeMillis());
    json.putAll(stats);
    BackupStatus backups = control.backupStatus();
    json.put("backups", backups.summary());
    SiteStatus site = control.siteStatus();
    json.put("site", site.isInUse() ? site.summary() : "");
    json.put("use", known);
    json.put("service", service.toJson(MonotonicClock.nowMs()));
    json.put("marks", history.marksSince(System.currentTimeMillis() - ServiceHistory.SPAN_MS));
    FailoverHistory.Page page = history.pageUntil(viewer.untilMs());
    json.put("events", page.events());
    json.put("olderEventsMs", page.olderMs().orElse(null));
    return json;
  }

  @Override
  public CompletionStage<String> slowCommands() {
    return SentinelRoutes.look(control, SentinelDashboard::nodes)
        .thenCompose(slowCommands::look)
        .thenApply(Json::write);
  }

  @Override
  public CompletionStage<WebResponse> resize(String name, String value) {
    CompletableFuture<WebResponse> answer = new CompletableFuture<>();
    new SizeSettings(control)
        .change(name, value, found -> answer.complete(DashboardQueries.ofChange(found)));
    return answer;
  }

  @Override
  public CompletionStage<WebResponse> handOver(String shard) {
    CompletableFuture<WebResponse> answer = new CompletableFuture<>();
    control.failover(
        shard,
        found ->
            answer.complete(
                switch (found) {
                  case STARTED -> WebResponse.text(200, "handover started");
                  case IN_PROGRESS -> WebResponse.text(409, "a failover is already in progress");
                  case NO_GOOD_REPLICA -> WebResponse.text(409, "no suitable replica to promote");
                  case NO_QUORUM ->
                      WebResponse.text(409, "no majority of the sentinels is running");
                  case UNKNOWN_SHARD -> WebResponse.text(404, "no such shard");
                }));
    return answer;
  }
}
