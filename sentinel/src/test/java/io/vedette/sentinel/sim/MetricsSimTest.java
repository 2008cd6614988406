package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.sentinel.effect.SentinelEvent;
import io.vedette.sentinel.metrics.EventCount;
import io.vedette.sentinel.metrics.SentinelMetrics;
import io.vedette.sentinel.view.SentinelViews;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a sentinel's metrics and readiness during a master failure. */
class MetricsSimTest {
  private final Cluster cluster = new Cluster(5, 3, 3, 3, 2);

  private SentinelViews views() {
    SimSentinel sentinel = cluster.sentinels.values().iterator().next();
    return sentinel.core.views(sentinel.clockMs()).snapshot();
  }

  private String told() {
    EventCount events = new EventCount();
    cluster.sentinels.values().iterator().next().events.stream()
        .map(SentinelEvent::name)
        .forEach(events::add);
    return new String(
        SentinelMetrics.of(views(), List.of(), events).answer().body(), StandardCharsets.UTF_8);
  }

  @Test
  void reportsMastersReplicasAndFailovers() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    cluster.world.runFor(1_500);
    assertThat(SentinelMetrics.problemReasons(views())).isEmpty();
    assertThat(told())
        .contains("master_name=\"shard-1\",master_status=\"ok\"} 1.0\n")
        .containsPattern("redis_sentinel_master_ok_slaves\\{.*master_name=\"shard-1\"} 2.0\n")
        .containsPattern("ckquorum_status\\{.*master_name=\"shard-1\"} 1.0\n")
        .contains("vedette_sentinel_masters_down_total 0.0\n");
    cluster.masterNode("shard-1").crash();
    cluster.world.runFor(5_000);
    assertThat(told())
        .contains("master_name=\"shard-1\",master_status=\"ok\"} 1.0\n")
        .containsPattern("redis_sentinel_master_ok_slaves\\{.*master_name=\"shard-1\"} 1.0\n")
        .containsPattern("vedette_process_up\\{.*role=\"node\"} 0.0\n")
        .doesNotContain("vedette_sentinel_masters_down_total 0.0\n");
  }
}
