package io.vedette.node.copy;

import io.vedette.protocol.command.ForeignCommands;
import io.vedette.runtime.config.Fallback;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fallbacks for values that Redis or Valkey accepts and Vedette does not support. A value has
 * none if running without it would endanger data or access control.
 */
final class DirectiveFallbacks {
  private static final List<String> LOWER_LIMITS =
      List.of(
          "client-query-buffer-limit",
          "databases",
          "io-threads",
          "latency-monitor-threshold",
          "maxclients",
          "maxmemory-samples",
          "proto-max-bulk-len",
          "shutdown-timeout",
          "slowlog-entry-max-string-len",
          "slowlog-max-len");
  private static final List<String> OPTIONAL_FEATURES =
      List.of(
          "key-load-delay",
          "locale-collate",
          "log-format",
          "log-timestamp-format",
          "mptcp",
          "rdma-port",
          "repl-mptcp",
          "server_cpulist");

  /** Sizes of up to 64 unsigned bits, for which 0 also means no limit. */
  private static final List<String> UNSIGNED_SIZES =
      List.of("cluster-link-sendbuf-limit", "maxmemory", "maxmemory-clients");

  private DirectiveFallbacks() {}

  static Map<String, Fallback> byName() {
    Map<String, Fallback> all = new HashMap<>();
    LOWER_LIMITS.forEach(name -> all.put(name, Fallback.MAXIMUM));
    OPTIONAL_FEATURES.forEach(name -> all.put(name, Fallback.IGNORE));
    UNSIGNED_SIZES.forEach(name -> all.put(name, Fallback.replacing("^\\d{19,20}$", "0")));
    all.put("loadmodule", Fallback.OPTIONAL_MODULE);
    all.put("rename-command", Fallback.ignoringIf(ForeignCommands::contains));
    // These options have an effect only in Valkey's cluster mode.
    Fallback shutdown = Fallback.replacing("(?i)^(safe|failover)$", "default");
    all.put("shutdown-on-sigint", shutdown);
    all.put("shutdown-on-sigterm", shutdown);
    return all;
  }
}
