package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.stats.CommandStats;
import io.vedette.node.stats.CopyStats;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;

/** Reports the copy's activity counters in INFO. */
final class StatsInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      total_connections_received redis_connections_received_total 1 Connections accepted
      rejected_connections redis_rejected_connections_total 1 Connections refused
      total_commands_processed redis_commands_processed_total 1 Commands executed
      total_net_input_bytes redis_net_input_bytes_total 1 Bytes received
      total_net_output_bytes redis_net_output_bytes_total 1 Bytes sent
      total_net_repl_input_bytes redis_net_repl_input_bytes_total 1 Bytes received from the master
      total_net_repl_output_bytes redis_net_repl_output_bytes_total 1 Bytes sent to replicas
      slowlog_length redis_slowlog_length 1 Entries in the slow log
      slowlog_last_id redis_slowlog_last_id 1 ID of the latest slow log entry
      slowlog_last_usec redis_last_slow_execution_duration_seconds 1e-6 \
      Duration of the latest slow log entry
      """;

  private StatsInfo() {}

  static void connections(StatsSink out, CopyStats stats) {
    out.count("total_connections_received", stats.connections())
        .count("total_commands_processed", stats.commands())
        .count("instantaneous_ops_per_sec", stats.commandsPerSecond());
    stats.traffic().report(out);
    out.recent(stats.recent());
    out.count("rejected_connections", stats.rejectedConnections());
  }

  static void commands(StatsSink out, CopyStats stats, CommandTable table) {
    for (int id = 0; id < table.size(); id++) {
      CommandSpec spec = table.byId(id);
      long calls = stats.calls(spec);
      if (calls > 0 || stats.rejected(spec) > 0) {
        out.command(
            new CommandStats(
                spec, calls, stats.nanos(spec), stats.rejected(spec), stats.failed(spec)));
      }
    }
  }
}
