package io.vedette.node.metrics;

import io.vedette.http.metrics.JvmMetrics;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.stats.CommandStats;
import io.vedette.node.stats.KeyCount;
import io.vedette.node.stats.ReplicaPosition;
import io.vedette.runtime.config.ConfigTokenizer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Exports the statistics of shard copies to Prometheus. Metrics that start with {@code redis_} have
 * their usual meaning in Redis monitoring, so existing dashboards and alert rules work. The others
 * are specific to Vedette.
 */
public final class CopyMetrics {
  private static final double NANOS = 1e9;
  private static final double MILLIS = 1e3;

  private final MetricSet out;
  private final List<MetricNames.Entry> ofParts;

  private CopyMetrics(MetricSet out, List<MetricNames.Entry> ofParts) {
    this.out = out;
    this.ofParts = ofParts;
  }

  /**
   * Returns the metrics of a process that hosts these copies.
   *
   * @param ofParts the metric definitions of the subsystems
   * @param showsKeys whether to include the metrics whose labels are key names
   */
  public static MetricSet of(List<CopyStatsSnapshot> copies, String ofParts, boolean showsKeys) {
    CopyMetrics metrics = new CopyMetrics(new MetricSet(), MetricNames.entries(ofParts));
    metrics.out.gauge("redis_up", "Whether every shard copy in the process responds", 1);
    if (!copies.isEmpty()) {
      metrics.numbers(MetricNames.OF_PROCESS, copies.getFirst(), new String[0]);
    }
    copies.forEach(metrics::copy);
    if (showsKeys) {
      copies.forEach(metrics::hotKeys);
    }
    JvmMetrics.collect(metrics.out);
    return metrics.out;
  }

  private void numbers(List<MetricNames.Entry> entries, CopyStatsSnapshot copy, String[] labels) {
    for (MetricNames.Entry entry : entries) {
      if (!copy.has(entry.statName())) {
        continue;
      }
      double value = copy.number(entry.statName()) * entry.scale();
      if (entry.isCounter()) {
        out.counter(entry.name(), entry.help(), value, labels);
      } else {
        out.gauge(entry.name(), entry.help(), value, labels);
      }
    }
  }

  private static String[] labels(CopyStatsSnapshot copy, String... more) {
    if (copy.shard().isEmpty()) {
      return more;
    }
    String[] all = Arrays.copyOf(new String[] {"shard", copy.shard()}, 2 + more.length);
    System.arraycopy(more, 0, all, 2, more.length);
    return all;
  }

  private void copy(CopyStatsSnapshot copy) {
    String[] labels = labels(copy);
    numbers(ofParts, copy, labels);
    out.gauge(
        "redis_instance_info",
        "Always 1; the labels describe the instance",
        1,
        labels(
            copy,
            "role",
            copy.text("role"),
            "redis_version",
            copy.text("redis_version"),
            "vedette_version",
            copy.text("vedette_version"),
            "maxmemory_policy",
            copy.text("maxmemory_policy")));
    status("redis_rdb_last_bgsave_status", "Whether the last save succeeded", copy, labels);
    status(
        "redis_aof_last_write_status",
        "Whether the last write to the append-only file succeeded",
        copy,
        labels);
    status(
        "redis_aof_last_bgrewrite_status", "Whether the last AOF rewrite succeeded", copy, labels);
    if (copy.isMaster()) {
      replicas(copy);
    } else {
      master(copy);
    }
    for (KeyCount keys : copy.databases()) {
      String[] database = labels(copy, "db", "db" + keys.database());
      out.gauge("redis_db_keys", "Number of keys", keys.keys(), database);
      out.gauge("redis_db_keys_expiring", "Keys with a time to live", keys.expiring(), database);
      out.gauge(
          "redis_db_avg_ttl_seconds",
          "Average time to live of keys that have one",
          keys.averageTtlMs() / MILLIS,
          database);
    }
    copy.errors()
        .forEach((code, count) ->
            out.counter(
                "redis_errors_total",
                "Error replies, by error prefix",
                count,
                labels(copy, "err", code)));
    commands(copy);
    background(copy);
  }

  private void hotKeys(CopyStatsSnapshot copy) {
    hotKeys(copy, "vedette_hot_key_cpu_seconds", "CPU time", copy.hotKeys().byCpuMicros(), 1e-6);
    hotKeys(copy, "vedette_hot_key_network_bytes", "Traffic", copy.hotKeys().byNetBytes(), 1);
  }

  private void background(CopyStatsSnapshot copy) {
    for (BackgroundScheduler.Kind kind : BackgroundScheduler.Kind.values()) {
      out.gauge(
          "vedette_background_backlog_seconds",
          "Time for which a background job has had unfinished work",
          copy.number(kind.infoField()) / MILLIS,
          labels(copy, "task", kind.label()));
    }
  }

  private void hotKeys(
      CopyStatsSnapshot copy, String name, String measure, Map<String, Long> keys, double scale) {
    keys.forEach((key, value) ->
        out.gauge(
            name,
            measure + " of a key since HOTKEYS START",
            value * scale,
            labels(copy, "key", ConfigTokenizer.quoteIfNeeded(key))));
  }

  private void status(String name, String help, CopyStatsSnapshot copy, String[] labels) {
    String statName = name.substring("redis_".length());
    out.gauge(name, help, copy.text(statName).equals("ok") ? 1 : 0, labels);
  }

  private void master(CopyStatsSnapshot copy) {
    String[] labels =
        labels(
            copy,
            "master_host",
            copy.text("master_host"),
            "master_port",
            Long.toString((long) copy.number("master_port")));
    out.gauge(
        "redis_master_link_up",
        "Whether the replication link to the master is up",
        copy.text("master_link_status").equals("up") ? 1 : 0,
        labels);
    numbers(MetricNames.OF_REPLICA, copy, labels);
  }

  private void replicas(CopyStatsSnapshot copy) {
    double offset = copy.number("master_repl_offset");
    // Replicas behind NAT can have the same labels. The one that lags most is then reported.
    for (ReplicaPosition replica :
        copy.replicas().stream()
            .sorted(Comparator.comparingLong(ReplicaPosition::offset))
            .toList()) {
      String[] labels =
          labels(
              copy,
              "slave_ip",
              replica.host(),
              "slave_port",
              Integer.toString(replica.port()),
              "slave_state",
              replica.state());
      out.gauge(
          "redis_connected_slave_lag_seconds",
          "Time since the last contact with the replica",
          replica.lagMs() / MILLIS,
          labels);
      out.gauge(
          "redis_connected_slave_offset_bytes",
          "Replication offset of the replica",
          replica.offset(),
          labels);
      out.gauge(
          "vedette_replica_lag_bytes",
          "Bytes by which the replica lags behind the master",
          Math.max(0, offset - replica.offset()),
          labels);
    }
  }

  private void commands(CopyStatsSnapshot copy) {
    for (CommandStats use : copy.commands()) {
      String[] labels = labels(copy, "cmd", use.spec().name());
      out.counter("redis_commands_total", "Calls, by command", use.calls(), labels);
      out.counter(
          "redis_commands_duration_seconds_total",
          "Total execution time, by command",
          use.nanos() / NANOS,
          labels);
      out.counter(
          "redis_commands_rejected_calls_total",
          "Calls rejected before execution, by command",
          use.rejected(),
          labels);
      out.counter(
          "redis_commands_failed_calls_total",
          "Calls that failed during execution, by command",
          use.failed(),
          labels);
    }
    copy.times()
        .tell(
            out,
            "vedette_command_duration_seconds",
            "Command execution time, by command family",
            labels(copy));
  }
}
