package io.vedette.node.subsystem.replication;

import io.vedette.node.log.ReplicationLog;
import io.vedette.node.stats.ReplicaPosition;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reports the replication state for INFO and ROLE, in Redis's format. */
public final class ReplicationInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      sync_full redis_replica_resyncs_full 1 Full resyncs of replicas
      sync_partial_ok redis_replica_partial_resync_accepted 1 Partial resync requests accepted
      sync_partial_err redis_replica_partial_resync_denied 1 Partial resync requests denied
      repl_throttled_ms vedette_replication_throttled_seconds_total 1e-3 \
      Time for which writes waited for a lagging replica
      connected_slaves redis_connected_slaves 1 Connected replicas
      master_repl_offset redis_master_repl_offset 1 Current replication offset
      second_repl_offset redis_second_repl_offset 1 \
      Offset at which the previous replication ID ended
      repl_backlog_size redis_replication_backlog_bytes 1 Maximum size of the replication backlog
      repl_backlog_histlen redis_repl_backlog_history_bytes 1 Bytes in the replication backlog
      replication_epoch vedette_epoch 1 Epoch in which the current master was elected
      """;

  private ReplicationInfo() {}

  /** The fields of INFO's replication section. */
  public static void report(StatsSink out, Replication replication, long nowMs) {
    Optional<MasterView> master = replication.reportedMaster();
    out.text("role", master.isEmpty() ? "master" : "slave");
    master.ifPresent(view -> masterFields(out, replication, view, nowMs));
    var replicas = replication.replicas().attached();
    out.count("connected_slaves", replicas.size());
    if (replication.settings().minReplicasToWrite > 0) {
      out.count("min_slaves_good_slaves", replication.replicas().offsets().goodReplicaCount(nowMs));
    }
    int index = 0;
    for (ReplicaProgress replica : replicas) {
      out.replica(
          index++,
          new ReplicaPosition(
              replica.host(),
              replica.listeningPort(),
              replica.state().infoName(),
              replica.appliedOffset(),
              replica.state() == ReplicaProgress.State.ONLINE ? replica.lagMs(nowMs) : 0));
    }
    ReplicationLog log = replication.log();
    out.text("master_failover_state", replication.failover().infoName());
    out.text("master_replid", replication.history().id());
    out.text("master_replid2", replication.history().secondId());
    out.count("master_repl_offset", log.offset());
    out.count("second_repl_offset", replication.history().secondOffset());
    out.count("repl_backlog_active", log.keepsBacklog() ? 1 : 0);
    out.count("repl_backlog_size", log.backlogBytes());
    out.count("repl_backlog_first_byte_offset", log.firstOffset() + 1);
    out.count("repl_backlog_histlen", log.offset() - log.firstOffset());
    out.count("replication_epoch", replication.epoch());
  }

  private static void masterFields(
      StatsSink out, Replication replication, MasterView master, long nowMs) {
    ReplicationSettings settings = replication.settings();
    boolean syncing = master.link() == MasterView.Link.SYNC;
    out.text("master_host", master.endpoint().host());
    out.count("master_port", master.endpoint().port());
    out.text("master_link_status", master.isUp() ? "up" : "down");
    out.count("master_last_io_seconds_ago", master.isUp() ? master.idleMs(nowMs) / 1000 : -1);
    out.count("master_sync_in_progress", syncing ? 1 : 0);
    out.count("slave_read_repl_offset", replication.offset());
    out.count("slave_repl_offset", replication.offset());
    if (syncing) {
      out.count("master_sync_total_bytes", -1);
      out.count("master_sync_read_bytes", master.receivedSnapshotBytes());
      out.count("master_sync_left_bytes", -1);
      out.measure("master_sync_perc", 0, 2);
      out.count("master_sync_last_io_seconds_ago", master.idleMs(nowMs) / 1000);
    }
    if (!master.isUp()) {
      out.count("master_link_down_since_seconds", master.downMs(nowMs) / 1000);
    }
    out.count("slave_priority", settings.priority);
    out.count("slave_read_only", settings.readOnly ? 1 : 0);
    out.count("replica_announced", settings.announced ? 1 : 0);
  }

  /** Returns the resync counters of INFO's stats section since the start of the process. */
  static Map<String, Long> resyncCounters(Replication replication) {
    Map<String, Long> counters = new LinkedHashMap<>();
    counters.put("sync_full", replication.replicas().fullResyncs());
    counters.put("sync_partial_ok", replication.replicas().partialResyncs());
    counters.put("sync_partial_err", replication.replicas().refusedPartialResyncs());
    counters.put("repl_throttled_ms", replication.replicas().throttledMs());
    return counters;
  }

  /** Writes the reply to ROLE. */
  public static void role(Replication replication, ReplyBuffer reply) {
    Optional<MasterView> master = replication.reportedMaster();
    if (master.isPresent()) {
      MasterView view = master.get();
      reply.array(5);
      reply.bulk("slave");
      reply.bulk(view.endpoint().host());
      reply.integer(view.endpoint().port());
      reply.bulk(view.link().roleName());
      reply.integer(view.isUp() ? replication.offset() : -1);
      return;
    }
    var online =
        replication.replicas().attached().stream()
            .filter(replica -> replica.state() == ReplicaProgress.State.ONLINE)
            .toList();
    reply.array(3);
    reply.bulk("master");
    reply.integer(replication.offset());
    reply.array(online.size());
    for (ReplicaProgress replica : online) {
      reply.array(3);
      reply.bulk(replica.host());
      reply.bulk(Integer.toString(replica.listeningPort()));
      reply.bulk(Long.toString(replica.appliedOffset()));
    }
  }
}
