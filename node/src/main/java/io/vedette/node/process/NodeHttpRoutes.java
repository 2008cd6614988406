package io.vedette.node.process;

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
import io.vedette.node.metrics.NodeStatsJson;
import io.vedette.node.proxy.ProxyPort;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.acl.AccessDirectives;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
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
   * A copy.
   *
   * @param thread its own
   * @param teller reports its statistics on that thread
   */
  private record Source(Executor thread, Consumer<StatsSink> teller) {}

  private final Map<String, Source> copies = new ConcurrentSkipListMap<>();

  /** Those whose shards are gone, of which nothing is told. */
  private final Map<String, Source> resting = new ConcurrentHashMap<>();

  private final WebRoutes routes = new WebRoutes();

  /** Empty if there is no port. */
  private Optional<WebUsers> users = Optional.empty();

  private volatile Topology topology = Topology.none();
  private volatile Function<List<CopyStatsSnapshot>, List<String>> readiness =
      CopyReadiness::ofServer;

  /**
   * Opens the port if {@code http-port} asks for it.
   *
   * @param port 0: plain connections are not taken
   * @param threads that serve clients
   * @param proxy inside the process
   * @param gracefulShutdown of the process
   * @throws IOException if it cannot be had, or if the file of the users cannot be read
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
    if (config.get(WebDirectives.PORT) == 0) {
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
            _ ->
                web.stats()
                    .thenApply(copies -> CopyMetrics.of(copies, CopySubsystems.metrics()))
                    .thenCompose(
                        metrics ->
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
      SentinelDirectory sentinels,
      ControlTransport control,
      Optional<ProxyPort> proxy) {
    Supplier<List<String>> reachability = control.checkReachability(sentinels);
    readiness =
        stats -> {
          List<String> problems =
              new ArrayList<>(CopyReadiness.ofNode(node.name(), topology, stats));
          proxy.ifPresent(embedded -> problems.addAll(embedded.readinessProblems()));
          problems.addAll(reachability.get());
          return problems;
        };
    PeerQueries peerQueries = control.queries();
    peerQueries.answer(DashboardQueries.NODE_USE, _ -> stats().thenApply(NodeStatsJson::of));
    peerQueries.answer(
        DashboardQueries.NODE_SLOW_COMMANDS, _ -> stats().thenApply(NodeStatsJson::slowCommands));
    Dashboard.register(routes, node.name(), DashboardQueries.to(sentinels, peerQueries));
  }

  /** For the thread that tells users. */
  Optional<WebUsers> users() {
    return users;
  }

  /** A user was changed, or deleted. */
  public void onUserChanged(String name, String rules) {
    users.ifPresent(known -> known.applyRemoteChanges(Map.of(name, rules)));
  }

  /**
   * A copy has begun.
   *
   * @param shard empty for a server alone
   */
  public void addCopy(String shard, Executor thread, Consumer<StatsSink> teller) {
    copies.put(shard, new Source(thread, teller));
  }

  /** A copy's shard is gone. */
  void onShardRemoved(String shard) {
    move(shard, copies, resting);
  }

  /** There is a shard of that name again. */
  void onShardRestored(String shard) {
    move(shard, resting, copies);
  }

  private static void move(String shard, Map<String, Source> from, Map<String, Source> to) {
    Source source = from.remove(shard);
    if (source != null) {
      to.put(shard, source);
    }
  }

  /** What each copy tells at present. */
  CompletableFuture<List<CopyStatsSnapshot>> stats() {
    List<CompletableFuture<CopyStatsSnapshot>> asked = new ArrayList<>();
    copies.forEach(
        (shard, copy) ->
            asked.add(
                CompletableFuture.supplyAsync(
                    () -> {
                      CopyStatsSnapshot stats = new CopyStatsSnapshot(shard);
                      copy.teller().accept(stats);
                      return stats;
                    },
                    copy.thread())));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(_ -> asked.stream().map(CompletableFuture::join).toList());
  }
}
