package io.vedette.sentinel;

import io.vedette.http.WebHealth;
import io.vedette.http.WebRoutes;
import io.vedette.http.metrics.JvmMetrics;
import io.vedette.http.metrics.MetricSet;
import io.vedette.protocol.health.Problem;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.metrics.BackupMetrics;
import io.vedette.sentinel.metrics.EventCount;
import io.vedette.sentinel.metrics.SentinelMetrics;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A sentinel's HTTP endpoints for metrics and readiness. */
final class SentinelRoutes {
  private SentinelRoutes() {}

  /**
   * Adds the endpoints to {@code routes}.
   *
   * @param isStopping whether the process is shutting down
   * @param reachability why the sentinel's peers cannot reach it yet; empty if they can
   */
  static void register(
      WebRoutes routes,
      SentinelControl control,
      EventCount events,
      BooleanSupplier isStopping,
      Supplier<List<String>> reachability) {
    routes
        .get(
            "/metrics",
            WebRoutes.Audience.READERS,
            _ ->
                diagnose(control, (views, problems) -> SentinelMetrics.of(views, problems, events))
                    .thenApply(metrics -> BackupMetrics.collect(control.backupStatus(), metrics))
                    .thenApply(metrics -> BackupMetrics.collect(control.siteStatus(), metrics))
                    .thenApply(JvmMetrics::collect)
                    .thenApply(MetricSet::answer))
        .get(
            WebHealth.READY_PATH,
            WebRoutes.Audience.ALL,
            WebHealth.ready(
                isStopping,
                () ->
                    look(control, SentinelMetrics::problemReasons)
                        .thenApply(own ->
                            Stream.concat(own.stream(), reachability.get().stream()).toList())));
  }

  /** Queries a snapshot. Dependent stages do not run on the API's event loop. */
  static <T> CompletableFuture<T> look(
      SentinelControl control, Function<SentinelViews, T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    control.query(question, found -> answer.completeAsync(() -> found, BackgroundThreads.EXECUTOR));
    return answer;
  }

  /** Like {@link #look}, for a result that includes the cluster's problems. */
  static <T> CompletableFuture<T> diagnose(
      SentinelControl control, BiFunction<SentinelViews, List<Problem>, T> format) {
    return look(control, views -> views)
        .thenCompose(
            views -> control.problems(views).thenApply(problems -> format.apply(views, problems)));
  }
}
