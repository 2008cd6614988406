package io.vedette.node.subsystem.replication;

import io.vedette.control.message.HealthReport;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.client.ClientDirectives;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.List;

/** The directives about masters and replicas, with Redis's names and, mostly, defaults. */
public final class ReplicationDirectives {
  public static final Directive<String> MASTERAUTH = Directive.password("masterauth");
  public static final Directive<String> MASTERUSER = Directive.text("masteruser", "");
  public static final Directive<Boolean> REPLICA_READ_ONLY =
      Directive.yesNo("replica-read-only", true).alias("slave-read-only");
  public static final Directive<Boolean> REPLICA_SERVE_STALE_DATA =
      Directive.yesNo("replica-serve-stale-data", true).alias("slave-serve-stale-data");
  public static final Directive<Integer> REPLICA_PRIORITY =
      Directive.integer("replica-priority", HealthReport.DEFAULT_PRIORITY, 0, Integer.MAX_VALUE)
          .alias("slave-priority");
  public static final Directive<Boolean> REPLICA_ANNOUNCED =
      Directive.yesNo("replica-announced", true);
  public static final Directive<String> REPLICA_ANNOUNCE_IP =
      Directive.text("replica-announce-ip", "").alias("slave-announce-ip");
  public static final Directive<Integer> REPLICA_ANNOUNCE_PORT =
      Directive.integer("replica-announce-port", 0, 0, 65_535).alias("slave-announce-port");
  public static final Directive<Integer> MIN_REPLICAS_TO_WRITE =
      Directive.integer("min-replicas-to-write", 0, 0, Integer.MAX_VALUE)
          .alias("min-slaves-to-write");
  public static final Directive<Integer> MIN_REPLICAS_MAX_LAG =
      Directive.integer("min-replicas-max-lag", 10, 0, Integer.MAX_VALUE)
          .alias("min-slaves-max-lag");
  public static final Directive<Integer> REPL_TIMEOUT =
      Directive.integer("repl-timeout", 60, 1, Integer.MAX_VALUE);
  public static final Directive<Integer> REPL_PING_PERIOD =
      Directive.integer("repl-ping-replica-period", 10, 1, Integer.MAX_VALUE)
          .alias("repl-ping-slave-period");
  public static final Directive<Long> REPL_BACKLOG_SIZE =
      Directive.memory(
          "repl-backlog-size", ReplicationLog.DEFAULT_BACKLOG_BYTES, 1, Long.MAX_VALUE);
  public static final Directive<Boolean> REPL_BACKLOG_SHARED =
      Directive.yesNo("repl-backlog-shared", false);

  /** Applies to all snapshots, including those sent to replicas. */
  public static final Directive<Boolean> RDBCOMPRESSION = Directive.yesNo("rdbcompression", true);

  /** Local address of connections to masters; empty: what the kernel chooses. */
  public static final Directive<String> BIND_SOURCE_ADDR = Directive.text("bind-source-addr", "");

  private ReplicationDirectives() {}

  public static List<Directive<?>> all() {
    return List.of(
        MASTERAUTH,
        MASTERUSER,
        REPLICA_READ_ONLY,
        REPLICA_SERVE_STALE_DATA,
        REPLICA_PRIORITY,
        REPLICA_ANNOUNCED,
        REPLICA_ANNOUNCE_IP,
        REPLICA_ANNOUNCE_PORT,
        MIN_REPLICAS_TO_WRITE,
        MIN_REPLICAS_MAX_LAG,
        REPL_TIMEOUT,
        REPL_PING_PERIOD,
        REPL_BACKLOG_SIZE,
        REPL_BACKLOG_SHARED,
        RDBCOMPRESSION,
        BIND_SOURCE_ADDR);
  }

  /** Copies the current values into {@code settings}, and returns them. */
  public static ReplicationSettings take(ConfigSet config, ReplicationSettings settings) {
    settings.masterUser = config.get(MASTERUSER);
    settings.masterPassword = config.get(MASTERAUTH);
    settings.readOnly = config.get(REPLICA_READ_ONLY);
    settings.serveStaleData = config.get(REPLICA_SERVE_STALE_DATA);
    settings.priority = config.get(REPLICA_PRIORITY);
    settings.announced = config.get(REPLICA_ANNOUNCED);
    settings.announceHost = config.get(REPLICA_ANNOUNCE_IP);
    settings.announcePort = config.get(REPLICA_ANNOUNCE_PORT);
    settings.minReplicasToWrite = config.get(MIN_REPLICAS_TO_WRITE);
    settings.minReplicasMaxLagMs = config.get(MIN_REPLICAS_MAX_LAG) * 1000L;
    settings.timeoutMs = config.get(REPL_TIMEOUT) * 1000L;
    settings.pingPeriodMs = config.get(REPL_PING_PERIOD) * 1000L;
    settings.backlogBytes = config.get(REPL_BACKLOG_SIZE);
    settings.compressSnapshots = config.get(RDBCOMPRESSION);
    settings.outputLimit = config.get(ClientDirectives.OUTPUT_LIMITS).replica();
    return settings;
  }
}
