package io.vedette.node.copy;

import io.vedette.runtime.config.Directive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Directives of Valkey 8 and of old Redis versions that Redis 7.2 lacks but that configuration
 * files may contain.
 */
final class ValkeyDirectives {
  private static final String VALKEY = "Valkey-specific, with no equivalent in Vedette";
  private static final String GONE = "obsolete; Redis also ignores these since version 7";

  /** Valkey's names of Redis's directives. */
  static final Map<String, String> NAMES =
      Map.of(
          "server-cpulist", "server_cpulist",
          "bio-cpulist", "bio_cpulist",
          "aof-rewrite-cpulist", "aof_rewrite_cpulist",
          "bgsave-cpulist", "bgsave_cpulist",
          "primaryauth", "masterauth",
          "primaryuser", "masteruser",
          "commandlog-execution-slower-than", "slowlog-log-slower-than",
          "commandlog-slow-execution-max-len", "slowlog-max-len");

  private static final List<String> PASSED_OVER =
      List.of(
          "active-defrag-cycle-us",
          "availability-zone",
          "cluster-announce-client-ipv4",
          "cluster-announce-client-ipv6",
          "cluster-announce-client-port",
          "cluster-announce-client-tls-port",
          "cluster-blacklist-ttl",
          "cluster-databases",
          "cluster-manual-failover-timeout",
          "cluster-slot-stats-enabled",
          "commandlog-large-reply-max-len",
          "commandlog-large-request-max-len",
          "commandlog-reply-larger-than",
          "commandlog-request-larger-than",
          "dual-channel-replication-enabled",
          "enable-debug-assert",
          "events-per-io-thread",
          "extended-redis-compatibility",
          "hide-user-data-from-log",
          "max-new-connections-per-cycle",
          "max-new-tls-connections-per-cycle",
          "prefetch-batch-max-size",
          "rdb-version-check",
          "tls-auth-clients-user");

  private ValkeyDirectives() {}

  static List<Directive<?>> all() {
    List<Directive<?>> all = new ArrayList<>();
    PASSED_OVER.forEach(name -> all.add(Directive.texts(name).onlyInFiles().noOp(VALKEY)));
    all.add(onlyAt("log-format", "legacy"));
    all.add(onlyAt("log-timestamp-format", "legacy"));
    all.add(onlyAt("import-mode", "no"));
    all.add(onlyAt("mptcp", "no"));
    all.add(onlyAt("repl-mptcp", "no"));
    for (String name :
        List.of("list-max-ziplist-entries", "list-max-ziplist-value", "lua-replicate-commands")) {
      all.add(Directive.texts(name).onlyInFiles().noOp(GONE));
    }
    return all;
  }

  private static Directive<String> onlyAt(String name, String value) {
    return Directive.text(name, value)
        .onlyInFiles()
        .noOp(VALKEY)
        .unless(word -> word.equals(value) ? null : "only '" + value + "' is supported");
  }
}
