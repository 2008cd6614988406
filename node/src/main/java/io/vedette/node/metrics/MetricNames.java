package io.vedette.node.metrics;

import java.util.List;

/** Maps INFO fields to Prometheus metric names. */
final class MetricNames {
  private static final String COUNTER = "_total";

  /**
   * One metric.
   *
   * @param statName the name of its INFO field
   * @param scale the factor by which the field's value is multiplied
   */
  record Entry(String statName, String name, double scale, String help) {
    boolean isCounter() {
      return name.endsWith(COUNTER);
    }
  }

  /** The process-wide metrics. */
  static final List<Entry> OF_PROCESS =
      entries(
          """
          start_time_ms redis_start_time_seconds 1e-3 Start time of the process, in Unix time
          uptime_in_seconds redis_uptime_in_seconds 1 Time since the process started
          used_memory_rss redis_memory_used_rss_bytes 1 Resident set size of the process
          maxmemory redis_memory_max_bytes 1 maxmemory for all shard copies together; 0 if unlimited
          memory_limit vedette_memory_limit_bytes 1 The lower of maxmemory and the heap's capacity
          disk_free vedette_disk_free_bytes 1 Free space on the disk of the data directory
          disk_needed vedette_disk_needed_bytes 1 Space that the next rewrite or snapshot may need
          disk_hourly_loss vedette_disk_hourly_loss_bytes 1 Free space lost per hour at a steady rate
          mem_uncounted vedette_mem_uncounted_bytes 1 Live memory that no shard copy counts
          mem_capacity vedette_mem_capacity_bytes 1 Data and backlog that the process can hold now
          mem_ledger_data vedette_mem_ledger_data_bytes 1 Keys and values
          mem_ledger_client_state vedette_mem_ledger_client_state_bytes 1 State of clients
          mem_ledger_backlog vedette_mem_ledger_backlog_bytes 1 Replication backlogs
          mem_ledger_lag vedette_mem_ledger_lag_bytes 1 Writes that wait for a replica or disk
          mem_ledger_internal vedette_mem_ledger_internal_bytes 1 Spare slabs, recorded replies
          mem_ledger_snapshot vedette_mem_ledger_snapshot_bytes 1 Snapshots being written
          mem_ledger_resync vedette_mem_ledger_resync_bytes 1 Snapshots being loaded
          mem_ledger_transactions vedette_mem_ledger_transactions_bytes 1 Cross-shard values
          mem_ledger_input vedette_mem_ledger_input_bytes 1 Large unexecuted input
          mem_ledger_proxy_input vedette_mem_ledger_proxy_input_bytes 1 Input of an embedded proxy
          mem_ledger_read_ahead vedette_mem_ledger_read_ahead_bytes 1 Pipelines behind unread replies
          mem_ledger_replies vedette_mem_ledger_replies_bytes 1 Large unsent replies
          mem_ledger_messages vedette_mem_ledger_messages_bytes 1 Unsent Pub/Sub messages
          total_system_memory redis_total_system_memory_bytes 1 Total memory of the machine
          used_cpu_sys redis_cpu_sys_seconds_total 1 System CPU time
          used_cpu_user redis_cpu_user_seconds_total 1 User CPU time
          """);

  /** The metrics that only replicas have. */
  static final List<Entry> OF_REPLICA =
      entries(
          """
          master_last_io_seconds_ago redis_master_last_io_seconds_ago 1 \
          Time since the master sent data
          master_sync_in_progress redis_master_sync_in_progress 1 Whether a full resync is running
          master_link_down_since_seconds redis_master_link_down_since_seconds 1 Master link downtime
          slave_priority redis_slave_priority 1 Value of replica-priority
          slave_repl_offset redis_slave_repl_offset 1 Replication offset of this replica
          """);

  private MetricNames() {}

  /** Parses a table of metric definitions; see {@code SubsystemDescriptor} for the format. */
  static List<Entry> entries(String table) {
    return table
        .lines()
        .map(line -> line.split(" ", 4))
        .map(word -> new Entry(word[0], word[1], Double.parseDouble(word[2]), word[3]))
        .toList();
  }
}
