package io.vedette.sentinel;

import io.vedette.http.WebHealth;
import io.vedette.http.WebRoutes;
import io.vedette.http.metrics.JvmMetrics;
import io.vedette.http.metrics.MetricSet;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.metrics.EventCount;
import io.vedette.sentinel.metrics.SentinelMetrics;
import io.vedette.sentinel.view.SentinelViews;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A sentinel's HTTP endpoints for metrics and readiness. */
final class SentinelRoutes {
  private SentinelRoutes() {}

  /**
   * Adds them.
   *
   * @param isStopping whether the process is about to end
   */
  static void register(
      WebRoutes routes, SentinelControl control, EventCount events, BooleanSupplier isStopping) {
    routes
        .get(
            "/metrics",
            WebRoutes.Audience.READERS,
            _ ->
                look(control, views -> SentinelMetrics.of(views, events))
                    .thenApply(JvmMetrics::collect)
                    .thenApply(MetricSet::answer))
        .get(
            WebHealth.READY_PATH,
            WebRoutes.Audience.ALL,
            WebHealth.ready(isStopping, () -> look(control, SentinelMetrics::troubles)));
  }

  /** The answer comes on the sentinel's thread, and is worked on elsewhere. */
  static <T> CompletableFuture<T> look(
      SentinelControl control, Function<SentinelViews, T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    control.query(question, found -> answer.completeAsync(() -> found));
    return answer;
  }
}
