package io.vedette.node.proxy.local;

import io.vedette.auth.acl.DenialLog;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.shared.ClientCounts;
import io.vedette.node.proxy.client.shared.PeerProxies;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.gather.InfoMerge;
import io.vedette.node.proxy.gather.InfoScatter;
import io.vedette.node.proxy.replica.ReplicaReadStats;
import io.vedette.protocol.resp.CommandText;
import io.vedette.runtime.process.OsName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Implements INFO in the proxy by combining the proxy's own fields with those of the shard masters.
 */
final class ProxyInfo {
  private static final Set<String> EVERYTHING = Set.of("default", "all", "everything");

  /** The sections that need no data from the shards. */
  private static final Set<String> OWN = Set.of("server");

  private static final byte[] INFO = {'I', 'N', 'F', 'O'};

  private final ProxyCore core;
  private final ProxyProcessInfo processInfo;
  private final InfoScatter scatter;

  ProxyInfo(ProxyCore core, ProxyProcessInfo processInfo) {
    this.core = core;
    this.processInfo = processInfo;
    this.scatter = new InfoScatter(core);
  }

  /**
   * INFO [section ...]. Database fields come from the masters; client, connection and process
   * fields come from the proxy. A request for only {@link #OWN} sections works without shards.
   */
  void info(LocalCall call) {
    Set<String> wanted = new HashSet<>();
    byte[][] request = new byte[call.arguments()][];
    request[0] = INFO;
    for (int i = 1; i < call.arguments(); i++) {
      request[i] = call.bytes(i);
      wanted.add(call.text(i).toLowerCase(Locale.ROOT));
    }
    boolean all = wanted.isEmpty() || wanted.stream().anyMatch(EVERYTHING::contains);
    Map<String, Map<String, Object>> own = new LinkedHashMap<>();
    for (String section :
        List.of("server", "clients", "memory", "persistence", "stats", "replication", "cluster")) {
      if (all || wanted.contains(section)) {
        own.put(capitalized(section), fields(section));
      }
    }
    if (call.session().info().isReadOnly() && own.containsKey("Replication")) {
      reportAsReplica(own.get("Replication"));
    }
    if (core.routing().shards() == 0 || !all && OWN.containsAll(wanted)) {
      call.out().verbatim(InfoMerge.text(own));
    } else {
      // Tools decide from INFO keyspace whether a database is empty.
      scatter.ask(call.session(), CommandText.ofBytes(request), own, wanted.contains("keyspace"));
    }
  }

  private Map<String, Object> fields(String section) {
    ProxyConfig config = processInfo.config();
    Map<String, Object> fields = new LinkedHashMap<>();
    switch (section) {
      case "server" -> {
        long uptimeSeconds = (core.wallMicros() - processInfo.startedAtMicros()) / 1_000_000;
        fields.put("redis_version", core.shards().redisVersion().text());
        fields.put("redis_git_sha1", "00000000");
        fields.put("redis_git_dirty", 0);
        fields.put("redis_mode", "standalone");
        fields.put("os", OsName.text());
        fields.put("vedette_role", "proxy");
        fields.put("vedette_name", config.name());
        fields.put("vedette_database", config.database());
        fields.put("arch_bits", 64);
        fields.put("multiplexing_api", processInfo.transport());
        fields.put("process_id", processInfo.pid());
        fields.put("run_id", processInfo.runId());
        fields.put("tcp_port", processInfo.port().getAsInt());
        fields.put("server_time_usec", core.wallMicros());
        fields.put("uptime_in_seconds", uptimeSeconds);
        fields.put("uptime_in_days", uptimeSeconds / 86_400);
        fields.put("hz", 10);
        fields.put("configured_hz", 10);
        fields.put("io_threads_active", 0);
        fields.put("availability_zone", config.zone());
      }
      case "clients" -> addClientCounts(fields);
      case "memory" ->
          ProxyMetrics.BUFFERS.forEach(kind ->
              fields.put(
                  "proxy_mem_" + kind.label().replace("proxy_", ""), core.ledger().bytes(kind)));
      case "persistence" -> {
        if (core.routing().shards() == 0) {
          fields.put("loading", 1);
        }
        processInfo
            .clients()
            .runningSave()
            .heldLastSaveSeconds()
            .ifPresent(time -> {
              fields.put("rdb_bgsave_in_progress", 1);
              fields.put("rdb_last_save_time", time);
            });
      }
      case "stats" -> {
        fields.put("total_connections_received", processInfo.clients().accepted());
        fields.put("total_commands_processed", processInfo.commands().sum());
        fields.put("instantaneous_ops_per_sec", processInfo.commands().perSecond());
        fields.put("rejected_connections", processInfo.rejected().sum());
        fields.put("proxy_parked_bytes", core.bufferLimit().bytes());
        fields.put(
            "proxy_cross_shard_transactions", processInfo.clients().crossShardTransactions().sum());
        ReplicaReadStats replicaReads = processInfo.clients().replicaReads();
        fields.put("proxy_replica_reads", replicaReads.served().sum());
        fields.put("proxy_replica_read_fallbacks", replicaReads.fallbacks().sum());
        DenialLog refusals = processInfo.clients().denialLog();
        fields.put("acl_access_denied_auth", refusals.total("auth"));
        fields.put("acl_access_denied_cmd", refusals.total("command"));
        fields.put("acl_access_denied_db", refusals.total("database"));
        fields.put("acl_access_denied_tls_cert", refusals.total(DenialLog.CERTIFICATE));
        fields.put("acl_access_denied_key", refusals.total("key"));
        fields.put("acl_access_denied_channel", refusals.total("channel"));
      }
      case "replication" -> {
        fields.put("role", "master");
        fields.put("topology_version", core.routing().topology().version());
        core.routing()
            .topology()
            .shards()
            .forEach(shard ->
                fields.put(
                    shard.name(),
                    "slots="
                        + shard.slots()
                        + ",epoch="
                        + shard.epoch()
                        + ",master="
                        + shard.masterCopy().endpoint()));
      }
      case "cluster" -> fields.put("cluster_enabled", 0);
      default -> throw new IllegalArgumentException(section);
    }
    return fields;
  }

  private void reportAsReplica(Map<String, Object> fields) {
    fields.put("role", "slave");
    fields.put("master_host", processInfo.announcedAddress().host());
    fields.put("master_port", processInfo.announcedAddress().port());
    fields.put("master_link_status", core.routing().shards() == 0 ? "down" : "up");
    fields.put("master_sync_in_progress", 0);
    fields.put("slave_read_only", 1);
  }

  /** The shards see only shared connections, so the counts come from the proxies. */
  private void addClientCounts(Map<String, Object> fields) {
    ClientRegistry clients = processInfo.clients();
    List<PeerProxies.Peer> peers = clients.peers().reachable(core.nowMs());
    ClientCounts total =
        peers.stream().map(PeerProxies.Peer::counts).reduce(clients.counts(), ClientCounts::plus);
    fields.put("connected_clients", total.connected());
    fields.put("maxclients", clients.maxClients());
    fields.put("blocked_clients", total.blocked());
    fields.put("tracking_clients", total.tracking());
    fields.put("pubsub_clients", total.subscribed());
    fields.put("watching_clients", total.watching());
    fields.put("proxy_clients", clients.count());
    fields.put("reachable_proxies", 1 + peers.size());
  }

  private static String capitalized(String section) {
    return Character.toUpperCase(section.charAt(0)) + section.substring(1);
  }
}
