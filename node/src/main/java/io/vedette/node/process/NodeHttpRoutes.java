package io.vedette.node.process;

import io.vedette.control.message.Incident;
import io.vedette.control.state.FailedSaves;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerQueries;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.http.WebDirectives;
import io.vedette.http.WebHealth;
import io.vedette.http.WebPort;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import io.vedette.http.dashboard.Dashboard;
import io.vedette.http.dashboard.DashboardQueries;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.copy.CopySubsystems;
import io.vedette.node.metrics.CopyMetrics;
import io.vedette.node.metrics.CopyStatsSnapshot;
import io.vedette.node.metrics.DiskSpaceHistory;
import io.vedette.node.metrics.NodeProblems;
import io.vedette.node.metrics.NodeStatsJson;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.acl.AccessDirectives;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.protocol.health.ProblemQuery;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.runtime.process.MemberContext;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves the HTTP endpoints of a process that hosts shard copies, such as metrics and the
 * dashboard's data. Thread-safe.
 */
public final class NodeHttpRoutes {
  /**
   * The source of a copy's statistics.
   *
   * @param thread the copy's thread
   * @param statsReporter reports the statistics on that thread
   */
  private record Source(Executor thread, Consumer<StatsSink> statsReporter) {}

  private final Map<String, Source> copies = new ConcurrentSkipListMap<>();

  /** The copies of removed shards, which are not reported. */
  private final Map<String, Source> retiredCopies = new ConcurrentHashMap<>();

  private final WebRoutes routes = new WebRoutes();

  /** Empty if there is no HTTP port. */
  private Optional<WebUsers> users = Optional.empty();

  private int httpPort;
  private final DiskSpaceHistory disk = new DiskSpaceHistory();
  private volatile Consumer<Incident> incidentSender = _ -> {};

  private volatile Topology topology = Topology.none();
  private volatile Function<List<CopyStatsSnapshot>, List<String>> readiness =
      CopyReadiness::ofServer;

  /**
   * Opens the HTTP port if {@code http-port} is set.
   *
   * @param port 0 to accept only TLS connections
   * @param threads the threads that serve clients
   * @param proxy the embedded proxy, if any
   * @throws IOException if the port cannot be bound or the ACL file cannot be read
   */
  static NodeHttpRoutes open(
      ConfigSet config,
      List<String> bind,
      int port,
      List<Executor> threads,
      Optional<ProxyPort> proxy,
      GracefulShutdown gracefulShutdown)
      throws IOException {
    NodeHttpRoutes web = new NodeHttpRoutes();
    web.httpPort = config.get(WebDirectives.PORT);
    if (web.httpPort == 0) {
      return web;
    }
    WebUsers users = new WebUsers(AccessDirectives.users(config));
    web.users = Optional.of(users);
    web.routes
        .get(WebHealth.PATH, WebRoutes.Audience.ALL, WebHealth.of(threads))
        .get(
            WebHealth.READY_PATH,
            WebRoutes.Audience.ALL,
            WebHealth.ready(
                gracefulShutdown::isInProgress, () -> web.stats().thenApply(web.readiness)))
        .get(
            "/metrics",
            WebRoutes.Audience.READERS,
            request ->
                web.stats()
                    .thenApply(copies ->
                        CopyMetrics.of(
                            copies, CopySubsystems.metrics(), Dashboard.maySeeKeys(request)))
                    .thenCompose(metrics ->
                        proxy
                            .map(inside -> inside.reportStats(metrics))
                            .orElse(CompletableFuture.completedFuture(metrics)))
                    .thenApply(MetricSet::answer));
    WebPort.open(config, bind, port == 0 ? Tls.Entry.TLS : Tls.Entry.EITHER, users, web.routes);
    return web;
  }

  /** Records the newest topology, which names the copies that a ready node must have. */
  void onTopology(Topology newest) {
    topology = newest;
  }

  /** Makes this process a node: adds the dashboard, and the readiness conditions of a cluster. */
  void join(
      NodeIdentity node,
      Path directory,
      SentinelDirectory sentinels,
      ControlTransport control,
      Optional<ProxyPort> proxy) {
    Supplier<List<String>> reachability = control.checkReachability(sentinels);
    CopyReadiness copyReadiness = new CopyReadiness(node.name());
    readiness =
        stats -> {
          List<String> problems = new ArrayList<>(copyReadiness.ofNode(topology, stats));
          proxy.ifPresent(embedded -> problems.addAll(embedded.readinessProblems()));
          problems.addAll(reachability.get());
          return problems;
        };
    FailedSaves failedSaves = FailedSaves.ofMember();
    PeerQueries peerQueries = control.queries();
    peerQueries.answer(
        ProblemQuery.SUBJECT,
        _ ->
            stats()
                .thenApply(all -> NodeProblems.of(node.name(), all))
                .thenApply(found -> failedSaves.encodeWith(node.name(), found)));
    sampleDiskSpace(() -> directory, MemberContext.current());
    // No retry is needed: the sentinels exchange their histories, so one that receives it is
    // enough.
    incidentSender =
        incident ->
            sentinels
                .voters()
                .forEach(it -> peerQueries.ask(it, Incident.SUBJECT, incident.encode()));
    peerQueries.answer(
        DashboardQueries.NODE_USE,
        _ -> stats().thenApply(all -> NodeStatsJson.of(all, disk, httpPort)));
    peerQueries.answer(
        DashboardQueries.NODE_SLOW_COMMANDS, _ -> stats().thenApply(NodeStatsJson::slowCommands));
    Dashboard.register(routes, node.name(), DashboardQueries.to(sentinels, peerQueries));
  }

  /** Repeats itself off the event loops, because a hung disk blocks the measurement. */
  void sampleDiskSpace(Supplier<Path> directory, MemberContext member) {
    if (member.isHalted()) {
      return;
    }
    disk.add(directory.get().toFile().getUsableSpace());
    BackgroundThreads.delayed(DiskSpaceHistory.SAMPLE_EVERY_MS)
        .execute(() -> sampleDiskSpace(directory, member));
  }

  /** Sends an incident to the sentinels, for the history and the dashboard. */
  void report(Incident incident) {
    incidentSender.accept(incident);
  }

  Optional<WebUsers> users() {
    return users;
  }

  /** Called when an ACL user is changed or deleted. */
  public void onUserChanged(String name, String rules) {
    users.ifPresent(known -> known.applyRemoteChanges(Map.of(name, rules)));
  }

  /**
   * Registers a copy that has started.
   *
   * @param shard empty for a standalone server
   */
  public void addCopy(String shard, Executor thread, Consumer<StatsSink> statsReporter) {
    copies.put(shard, new Source(thread, statsReporter));
  }

  void onShardRemoved(String shard) {
    move(shard, copies, retiredCopies);
  }

  /** Called when a removed shard is created again. */
  void onShardRestored(String shard) {
    move(shard, retiredCopies, copies);
  }

  private static void move(String shard, Map<String, Source> from, Map<String, Source> to) {
    Source source = from.remove(shard);
    if (source != null) {
      to.put(shard, source);
    }
  }

  /** Collects the current statistics of each copy. */
  CompletableFuture<List<CopyStatsSnapshot>> stats() {
    List<CompletableFuture<CopyStatsSnapshot>> asked = new ArrayList<>();
    copies.forEach((shard, copy) ->
        asked.add(
            CompletableFuture.supplyAsync(
                () -> {
                  CopyStatsSnapshot stats = new CopyStatsSnapshot(shard);
                  copy.statsReporter().accept(stats);
                  return stats;
                },
                copy.thread())));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(_ -> disk.addForecast(asked.stream().map(CompletableFuture::join).toList()));
  }
}
