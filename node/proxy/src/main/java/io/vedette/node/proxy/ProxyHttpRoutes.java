package io.vedette.node.proxy;

import io.vedette.control.wire.ControlTransport;
import io.vedette.http.WebHealth;
import io.vedette.http.WebPort;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import io.vedette.http.dashboard.Dashboard;
import io.vedette.http.dashboard.DashboardQueries;
import io.vedette.http.metrics.JvmMetrics;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves the proxy's HTTP endpoints, if an HTTP port is configured: health and readiness checks,
 * metrics and the dashboard.
 */
final class ProxyHttpRoutes {
  private final ConfigSet values;
  private final ProxyConfig config;
  private final ProxyPort proxy;
  private final WebUsers users;
  private final WebRoutes routes;
  private Optional<WebPort> port = Optional.empty();
  private volatile Supplier<List<String>> reachability = List::of;

  ProxyHttpRoutes(ConfigSet values, ProxyConfig config, ProxyPort proxy) {
    this.values = values;
    this.config = config;
    this.proxy = proxy;
    this.users = WebUsers.withPassword(config.requirePass());
    this.routes = routes();
  }

  /**
   * Opens the port.
   *
   * @param reusePort whether to share the port with a process that already listens on it
   * @throws IOException if it cannot be bound
   */
  void listen(boolean reusePort) throws IOException {
    Tls.Entry entry = values.get(ProxyDirectives.PORT) == 0 ? Tls.Entry.TLS : Tls.Entry.EITHER;
    port = WebPort.open(values, config.bind(), entry, users, routes, reusePort);
  }

  private WebRoutes routes() {
    return new WebRoutes()
        .get(WebHealth.PATH, WebRoutes.Audience.ALL, WebHealth.of(proxy.threads()))
        .get(
            WebHealth.READY_PATH,
            WebRoutes.Audience.ALL,
            WebHealth.ready(
                proxy::isShuttingDown,
                () -> CompletableFuture.completedFuture(readinessProblems())))
        .get(
            "/metrics",
            WebRoutes.Audience.READERS,
            _ ->
                proxy
                    .reportStats(JvmMetrics.collect(new MetricSet()))
                    .thenApply(MetricSet::answer));
  }

  private List<String> readinessProblems() {
    return Stream.concat(proxy.readinessProblems().stream(), reachability.get().stream()).toList();
  }

  /** Adds the dashboard, and makes readiness depend on the proxy's peers. */
  void join(ControlTransport control) {
    Dashboard.register(
        routes, config.name(), DashboardQueries.to(config.sentinels(), control.queries()));
    // Skip the check in a takeover: the address does not change, and the HTTP port is shared with a
    // process that is already ready.
    if (!values.get(ProxyDirectives.TAKE_OVER)) {
      reachability = control.checkReachability(config.sentinels());
    }
  }

  WebUsers users() {
    return users;
  }

  /** Allows another process of the same OS user to listen on the port. */
  void share() {
    port.ifPresent(WebPort::share);
  }

  void close() {
    port.ifPresent(WebPort::close);
  }
}
