package io.vedette.sentinel.metrics;

import io.vedette.http.metrics.MetricSet;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.sentinel.view.SentinelViews.MasterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Exports a sentinel's view of the database as Prometheus metrics. Metrics named {@code
 * redis_sentinel_*} have the same meaning as in the monitoring of Redis Sentinel.
 */
public final class SentinelMetrics {
  /** Events that are counted, and what they mean. */
  private static final Map<String, String> COUNTED =
      Map.of(
          "+try-failover",
              "vedette_sentinel_failovers_tried_total Shard failovers for which this"
                  + " sentinel started an election",
          "+elected-leader",
              "vedette_sentinel_failovers_led_total Shard failovers for which this"
                  + " sentinel was elected leader",
          "+switch-master",
              "vedette_sentinel_master_changes_total Changes of the master address"
                  + " reported to clients",
          "+odown",
              "vedette_sentinel_masters_down_total Times a quorum of sentinels declared a"
                  + " master down",
          "+tilt",
              "vedette_sentinel_tilts_total Times this sentinel entered TILT mode after a"
                  + " clock jump or process pause");

  private static final String DOWN = "s_down";

  /** Keeps the zone metrics present, as zeros, in a cluster without zones. */
  private static final ZoneView NO_ZONE =
      new ZoneView("", List.of(), List.of(), false, List.of(), false);

  private final MetricSet out = new MetricSet();

  private SentinelMetrics() {}

  /** Collects the metrics from a view of the sentinel's state. */
  public static MetricSet of(SentinelViews views, List<Problem> problems, EventCount events) {
    SentinelMetrics metrics = new SentinelMetrics();
    metrics.collect(views);
    problems.forEach(problem -> metrics.collect(problem.code(), problem.subject(), 1));
    // Keeps the metric present in a healthy cluster.
    for (ProblemCode code : ProblemCode.values()) {
      metrics.collect(code, "", 0);
    }
    COUNTED.forEach((event, text) -> {
      String[] word = text.split(" ", 2);
      metrics.out.counter(word[0], word[1], events.of(event));
    });
    return metrics.out;
  }

  /** Returns why this sentinel cannot take part in a failover; empty if it can. */
  public static List<String> problemReasons(SentinelViews views) {
    List<String> problemReasons = new ArrayList<>();
    if (views.topology().isNone()) {
      problemReasons.add("the sentinel has no topology yet");
    }
    if (views.tiltMs() >= 0) {
      problemReasons.add("the sentinel is in TILT mode");
    }
    if (!views.diskStall().isEmpty()) {
      problemReasons.add(views.diskStall());
    }
    return problemReasons;
  }

  private void collect(SentinelViews views) {
    out.gauge("redis_up", "1 if the process is responding", 1);
    out.gauge(
        "redis_sentinel_masters", "Number of monitored shards", views.topology().shards().size());
    out.gauge(
        "redis_sentinel_tilt", "1 if the sentinel is in TILT mode", views.tiltMs() >= 0 ? 1 : 0);
    out.gauge(
        "vedette_sentinel_disk_ok",
        "1 if the sentinel can persist votes, 0 if its disk is stalled",
        views.diskStall().isEmpty() ? 1 : 0);
    views.topology().shards().forEach(shard -> collect(views, shard));
    List<ZoneView> zones = views.zones().zones();
    (zones.isEmpty() ? List.of(NO_ZONE) : zones).forEach(this::collect);
    for (ProcessView process : views.processes()) {
      out.gauge(
          "vedette_process_up",
          "1 if this sentinel receives heartbeats from the process",
          process.alive() ? 1 : 0,
          "role",
          process.role().actorName(),
          "name",
          process.name());
      out.gauge(
          "vedette_process_hangs",
          "1 if the process reports a stuck thread",
          process.problem().isEmpty() ? 0 : 1,
          "role",
          process.role().actorName(),
          "name",
          process.name());
    }
  }

  private void collect(ProblemCode code, String subject, int value) {
    out.gauge(
        "vedette_problem",
        "1 for each current problem, by code, severity and subject",
        value,
        "code",
        code.text(),
        "severity",
        code.severity().text(),
        "subject",
        subject);
  }

  private void collect(ZoneView zone) {
    out.gauge(
        "vedette_zone_shards_at_risk",
        "Shards that would keep fewer than half of their voters if the zone were lost",
        zone.shardsAtRisk().size(),
        "availability_zone",
        zone.name());
    out.gauge(
        "vedette_zone_quorum_at_risk",
        "1 if too few sentinels would remain for a quorum if the zone were lost",
        zone.isQuorumAtRisk() ? 1 : 0,
        "availability_zone",
        zone.name());
  }

  private void collect(SentinelViews views, Shard shard) {
    String name = shard.name();
    String[] labels = {
      "master_name", name, "master_address", shard.masterCopy().endpoint().toString()
    };
    MasterView master = views.master(name).orElseThrow();
    boolean isHealthy = !master.state().get("flags").contains("_down");
    long healthyCount =
        master.replicas().stream()
            .filter(replica ->
                !replica.get("flags").contains(DOWN)
                    && replica.get("master-link-status").equals("ok"))
            .count();
    out.gauge(
        "redis_sentinel_master_status",
        "1 if the master is up, 0 if it is down",
        isHealthy ? 1 : 0,
        "master_name",
        name,
        "master_address",
        labels[3],
        "master_status",
        isHealthy ? "ok" : "down");
    out.gauge(
        "redis_sentinel_master_slaves", "Number of replicas", master.replicas().size(), labels);
    out.gauge(
        "redis_sentinel_master_ok_slaves",
        "Number of replicas that are up and connected to the master",
        healthyCount,
        labels);
    out.gauge(
        "redis_sentinel_master_ckquorum_status",
        "1 if enough sentinels are reachable to fail over the master",
        views.quorum().isOk() ? 1 : 0,
        labels);
    out.gauge(
        "vedette_shard_epoch",
        "Epoch in which the shard's master was appointed",
        shard.epoch(),
        labels);
    views
        .weight(name)
        .ifPresent(weight -> {
          out.gauge(
              "vedette_shard_bytes",
              "Memory used by the shard's keys and values, in bytes",
              weight.dataBytes(),
              labels);
          out.gauge(
              "vedette_shard_commands_per_second",
              "Commands per second that access keys on the shard, averaged over the last few"
                  + " minutes",
              weight.commandsPerSecond(),
              labels);
        });
  }
}
