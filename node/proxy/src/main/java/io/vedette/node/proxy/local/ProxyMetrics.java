package io.vedette.node.proxy.local;

import io.vedette.control.message.ServiceReport;
import io.vedette.http.metrics.FamilyLatencies;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.List;

/** Reports the proxy's Prometheus metrics. */
public final class ProxyMetrics {
  static final List<MemoryKind> BUFFERS =
      List.of(
          MemoryKind.PROXY_INPUT, MemoryKind.READ_AHEAD, MemoryKind.REPLIES, MemoryKind.MESSAGES);

  private ProxyMetrics() {}

  /**
   * Adds the proxy's metrics to {@code out}.
   *
   * @param parkedBytes the size of the commands that wait for a master
   * @param times the latencies of all event loops
   */
  public static void report(
      MetricSet out,
      ProxyProcessInfo processInfo,
      Topology topology,
      long parkedBytes,
      FamilyLatencies times) {
    out.gauge(
        "vedette_proxy_connected_clients",
        "Number of connected clients",
        processInfo.clients().count());
    out.gauge(
        "vedette_proxy_blocked_clients",
        "Number of clients waiting in a blocking command",
        processInfo.clients().all().stream().filter(ProxyClientInfo::isBlocked).count());
    out.gauge(
        "vedette_proxy_max_clients",
        "Maximum number of clients (maxclients)",
        processInfo.clients().maxClients());
    out.counter(
        "vedette_proxy_connections_received_total",
        "Total number of client connections accepted",
        processInfo.clients().accepted());
    out.counter(
        "vedette_proxy_rejected_connections_total",
        "Total number of client connections rejected",
        processInfo.rejected().sum());
    out.counter(
        "vedette_proxy_commands_total",
        "Total number of commands received from clients",
        processInfo.commands().sum());
    ServiceReport.Traffic traffic = processInfo.clients().service().last().total();
    out.counter(
        "vedette_proxy_failed_commands_total",
        "Total number of commands that failed through the database's fault",
        traffic.failedCommands());
    out.gauge(
        "vedette_proxy_oldest_command_seconds",
        "How long the oldest unanswered command has waited, apart from blocking commands",
        traffic.oldestWaitMs() / 1e3);
    out.counter(
        "vedette_proxy_cross_shard_transactions_total",
        "Total number of commands, scripts and MULTI blocks run as cross-shard transactions",
        processInfo.clients().crossShardTransactions().sum());
    out.counter(
        "vedette_proxy_replica_reads_total",
        "Total number of reads that a replica served",
        processInfo.clients().replicaReads().served().sum());
    out.counter(
        "vedette_proxy_replica_read_fallbacks_total",
        "Total number of reads that were meant for a replica but went to the master",
        processInfo.clients().replicaReads().fallbacks().sum());
    out.gauge(
        "vedette_proxy_parked_bytes",
        "Size in bytes of the commands queued until a master is available",
        parkedBytes);
    for (MemoryKind kind : BUFFERS) {
      out.gauge(
          "vedette_proxy_buffer_bytes",
          "Large client buffers by kind: proxy_input, read_ahead, replies or messages",
          MemoryLedger.ofMember().bytes(kind),
          "kind",
          kind.label());
    }
    out.gauge(
        "vedette_proxy_shards",
        "Number of shards in the proxy's topology",
        topology.shards().size());
    out.gauge(
        "vedette_proxy_topology_epoch",
        "Epoch of the proxy's current topology",
        topology.version().epoch());
    times.tell(
        out,
        "vedette_proxy_command_duration_seconds",
        "Latency of commands forwarded to shards, by command family (estimated from samples)");
  }
}
