package io.vedette.node.subsystem.memory;

import io.vedette.node.stats.InfoText;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.stats.StatsSink;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.KeyspaceStats;

/** INFO's section Memory: {@link MemoryStats} under Redis's names. */
public final class MemoryInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      used_memory redis_memory_used_bytes 1 Memory that counts against maxmemory
      used_memory_peak redis_memory_used_peak_bytes 1 Peak memory counted against maxmemory
      used_memory_dataset redis_memory_used_dataset_bytes 1 \
      Memory used by keys, values and their tables
      used_memory_overhead redis_memory_used_overhead_bytes 1 Memory used outside the dataset
      used_memory_startup redis_memory_used_startup_bytes 1 Memory counted at startup; always 0
      used_memory_lua redis_memory_used_lua_bytes 1 Always 0; Lua uses the JVM heap
      mem_fragmentation_ratio redis_mem_fragmentation_ratio 1 Ratio of resident to allocated memory
      mem_fragmentation_bytes redis_mem_fragmentation_bytes 1 Resident minus allocated memory
      used_memory_scripts redis_memory_used_scripts_bytes 1 Memory used by scripts and functions
      mem_replication_backlog redis_mem_replication_backlog_bytes 1 Memory used by the backlog
      mem_clients_normal redis_mem_clients_normal 1 Memory used by client buffers
      mem_clients_slaves redis_mem_clients_slaves 1 Memory used by replica buffers
      mem_aof_buffer redis_mem_aof_buffer_bytes 1 Bytes not yet written to the append-only file
      mem_client_state vedette_mem_client_state_bytes 1 \
      Memory used by tracked and watched keys, subscriptions and scripts
      mem_snapshot vedette_mem_snapshot_bytes 1 Memory that only the running snapshot needs
      mem_throttled_ms vedette_mem_throttled_seconds_total 1e-3 \
      Time for which writes have waited for memory
      expired_keys redis_expired_keys_total 1 Keys deleted because they expired
      expired_stale_perc redis_expired_stale_percentage 1 \
      Percentage of checked keys that had expired
      expired_time_cap_reached_count redis_expired_time_cap_reached_total 1 \
      Expiration cycles that reached their time limit
      evicted_keys redis_evicted_keys_total 1 Keys evicted because of maxmemory
      evicted_clients redis_evicted_clients_total 1 Clients evicted because of maxmemory-clients
      keyspace_hits redis_keyspace_hits_total 1 Key lookups that found the key
      keyspace_misses redis_keyspace_misses_total 1 Key lookups that did not find the key
      """;

  private MemoryInfo() {}

  static void report(
      StatsSink out,
      MemoryStats current,
      MaxMemoryEnforcer memory,
      Keyspace keyspace,
      ProcessInfo process) {
    long used = memory.usedBytes();
    out.size("used_memory", used)
        .size("used_memory_rss", current.resident())
        .size("used_memory_peak", memory.peakBytes())
        .text("used_memory_peak_perc", percent(used, memory.peakBytes()))
        .count("used_memory_overhead", Math.max(0, used - current.dataset()))
        // Always 0, because used_memory counts nothing that exists before the first key or client.
        .count("used_memory_startup", 0)
        .count("used_memory_dataset", current.dataset())
        .text("used_memory_dataset_perc", percent(current.dataset(), used))
        .count("allocator_allocated", current.used())
        .count("allocator_active", current.committed())
        .count("allocator_resident", current.committed())
        .size("total_system_memory", process.systemMemoryBytes())
        // Lua uses the JVM heap and has no memory of its own.
        .size("used_memory_lua", 0)
        .count("used_memory_vm_eval", 0)
        .count("used_memory_scripts_eval", keyspace.scripts().sourceBytes())
        .count("number_of_cached_scripts", keyspace.scripts().size())
        .count("number_of_functions", keyspace.libraries().functions())
        .count("number_of_libraries", keyspace.libraries().size())
        .count("used_memory_vm_functions", 0)
        .size("used_memory_vm_total", 0)
        .count("used_memory_functions", keyspace.libraries().sourceBytes())
        .size(
            "used_memory_scripts",
            keyspace.scripts().sourceBytes() + keyspace.libraries().sourceBytes())
        .size("maxmemory", memory.limitBytes())
        .text("maxmemory_policy", memory.policy())
        .count("maxmemory_share", memory.shareBytes())
        .measure("allocator_frag_ratio", MemoryStats.ratio(current.committed(), current.used()), 2)
        .count("allocator_frag_bytes", current.committed() - current.used())
        // The committed heap counts as resident.
        .measure("allocator_rss_ratio", 1, 2)
        .count("allocator_rss_bytes", 0)
        .measure(
            "rss_overhead_ratio", MemoryStats.ratio(current.resident(), current.committed()), 2)
        .count("rss_overhead_bytes", current.resident() - current.committed())
        // Relative to the heap in use, as in MEMORY STATS, rather than to the data size.
        .measure(
            "mem_fragmentation_ratio", MemoryStats.ratio(current.resident(), current.used()), 2)
        .count("mem_fragmentation_bytes", current.resident() - current.used())
        .count("mem_replication_backlog", current.backlog())
        .count("mem_total_replication_buffers", current.backlog() + current.replicas())
        .count("mem_clients_slaves", current.replicas())
        .count("mem_clients_normal", current.clients())
        .count("mem_cluster_links", 0)
        .count("mem_aof_buffer", current.aofBuffer())
        .text("mem_allocator", "jvm")
        .count("active_defrag_running", 0)
        .count("lazyfree_pending_objects", 0)
        .count("lazyfreed_objects", 0);
    memory.reportAccounting(out);
  }

  /** Reports expirations, evictions, hits and misses for INFO stats. */
  static void reportKeyStats(
      StatsSink out, KeyspaceStats keys, long expiryMs, MaxMemoryEnforcer memory) {
    out.count("expired_keys", keys.expiredKeys())
        .measure("expired_stale_perc", keys.stalePercent(), 2)
        .count("expired_time_cap_reached_count", keys.expiryTimeouts())
        .count("expire_cycle_cpu_milliseconds", expiryMs)
        .count("evicted_keys", keys.evictedKeys())
        .count("evicted_clients", memory.evictedClients())
        .count("total_eviction_exceeded_time", memory.totalOverLimitMs())
        .count("current_eviction_exceeded_time", memory.overLimitMs())
        .count("keyspace_hits", keys.hits())
        .count("keyspace_misses", keys.misses());
  }

  private static String percent(long part, long whole) {
    return InfoText.decimal(100 * MemoryStats.ratio(part, whole), 2) + "%";
  }
}
