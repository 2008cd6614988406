package io.vedette.node.copy;

import static io.vedette.node.copy.NoOpDirectives.COLLECTED;
import static io.vedette.node.copy.NoOpDirectives.DISKLESS;
import static io.vedette.node.copy.NoOpDirectives.NO_CLUSTER;

import io.vedette.runtime.config.Directive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Directives of Redis 8 and Valkey that Redis 7.2 lacks and that have no effect in Vedette. CONFIG
 * GET finds them by name but not by pattern. CONFIG SET cannot enable a missing feature.
 */
final class NewerDirectives {
  private static final String EVENT_LOOP = "the event loops choose their own batch sizes";
  private static final String MIGRATION = "the sentinels migrate slots with their own limits";
  private static final String NO_FEATURE = "Vedette does not have this feature";
  private static final String LOG = "the log has one format and no option to redact it";
  private static final String UNDOCUMENTED = "internal or obsolete in Redis and Valkey";

  /** Newer names of Redis 7.2's directives. */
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

  /** Directives that CONFIG GET * does not list in Redis or Valkey either. */
  private static final List<String> ONLY_IN_FILES =
      List.of(
          "cluster-message-gossip-perc",
          "cluster-ping-interval",
          "cluster-slot-migration-max-archived-tasks",
          "cluster-slot-migration-sync-buffer-drain-timeout",
          "debug-context",
          "enable-debug-assert",
          "events-per-io-thread",
          "io-threads-always-active",
          "lazyexpire-nested-arbitrary-keys",
          "list-max-ziplist-entries",
          "list-max-ziplist-value",
          "lua-enable-deprecated-api",
          "lua-enable-insecure-api",
          "lua-replicate-commands",
          "min-io-threads-avoid-copy-reply",
          "min-string-size-avoid-copy-reply",
          "min-string-size-avoid-copy-reply-threaded",
          "rdb-key-save-delay",
          "repl-rdb-channel",
          "use-exit-on-panic",
          "watchdog-period");

  private NewerDirectives() {}

  static List<Directive<?>> all() {
    List<Directive<?>> all = new ArrayList<>();
    // Invalid values in a file are tolerated, because earlier releases accepted any value for many
    // of these directives.
    Stream.of(tuning(), cluster(), features())
        .flatMap(List::stream)
        .forEach(directive -> all.add(directive.unlisted().lenientInFiles()));
    rejected().forEach(directive -> all.add(directive.unlisted()));
    ONLY_IN_FILES.forEach(name -> all.add(Directive.texts(name).onlyInFiles().noOp(UNDOCUMENTED)));
    return all;
  }

  private static List<Directive<?>> tuning() {
    return List.of(
        number("active-defrag-cycle-us", 500, COLLECTED),
        number("lookahead", 16, EVENT_LOOP),
        number("prefetch-batch-max-size", 16, EVENT_LOOP),
        number("max-new-connections-per-cycle", 10, EVENT_LOOP),
        number("max-new-tls-connections-per-cycle", 1, EVENT_LOOP),
        yesNo("dual-channel-replication-enabled", false, DISKLESS),
        bytes("replica-full-sync-buffer-limit", 0, DISKLESS),
        number("tls-auto-reload-interval", 0, "replaced TLS files always apply to new connections"),
        bytes(
            "aof-load-corrupt-tail-max-size",
            0,
            "startup never discards a corrupt tail; repair the file with 'vedette check-aof'"),
        text(
            "rdb-version-check",
            "strict",
            "a snapshot is rejected only for content that cannot be read"));
  }

  private static List<Directive<?>> cluster() {
    return List.of(
        number("cluster-blacklist-ttl", 60, NO_CLUSTER),
        text("cluster-config-save-behavior", "sync", NO_CLUSTER),
        number("cluster-manual-failover-timeout", 5_000, NO_CLUSTER),
        number("cluster-databases", 1, "Redis Cluster clients can use only database 0"),
        number("cluster-compatibility-sample-ratio", 0, NO_FEATURE),
        Directive.texts("cluster-slot-stats-enabled", "no")
            .noOp("CLUSTER SLOT-STATS reports only key counts"),
        bytes("cluster-slot-migration-handoff-max-lag-bytes", 1 << 20, MIGRATION),
        number("cluster-slot-migration-write-pause-timeout", 10_000, MIGRATION),
        number("cluster-slot-migration-log-max-len", 1_000, MIGRATION),
        bytes("slot-migration-max-failover-repl-bytes", 0, MIGRATION));
  }

  private static List<Directive<?>> features() {
    return List.of(
        number("array-slice-size", 4_096, NO_FEATURE),
        number("array-sparse-kmax", 10, NO_FEATURE),
        number("array-sparse-kmin", 5, NO_FEATURE),
        yesNo("vset-force-single-threaded-execution", false, NO_FEATURE),
        yesNo("key-memory-histograms", false, NO_FEATURE),
        Directive.texts("rdma-bind").noOp(NO_FEATURE),
        number("rdma-completion-vector", -1, NO_FEATURE),
        bytes("rdma-rx-size", 1 << 20, NO_FEATURE),
        yesNo("extended-redis-compatibility", false, "Vedette always identifies itself as Redis"),
        yesNo("hide-user-data-from-log", false, LOG));
  }

  private static List<Directive<?>> rejected() {
    return List.of(
        only("import-mode", "no", "keep-expired-until suspends expiration during an import"),
        only("log-format", "legacy", LOG),
        only("log-timestamp-format", "legacy", LOG),
        only("mptcp", "no", NO_FEATURE),
        only("repl-mptcp", "no", NO_FEATURE),
        only("rdma-port", "0", NO_FEATURE));
  }

  private static Directive<String> only(String name, String value, String reason) {
    return text(name, value, reason)
        .unless(given ->
            given.equalsIgnoreCase(value) ? null : "only '" + value + "' is supported: " + reason);
  }

  private static Directive<Boolean> yesNo(String name, boolean byDefault, String reason) {
    return Directive.yesNo(name, byDefault).noOp(reason);
  }

  private static Directive<Long> number(String name, long byDefault, String reason) {
    return Directive.number(name, byDefault, -1, Long.MAX_VALUE).noOp(reason);
  }

  private static Directive<Long> bytes(String name, long byDefault, String reason) {
    return Directive.memory(name, byDefault, 0, Long.MAX_VALUE).noOp(reason);
  }

  private static Directive<String> text(String name, String byDefault, String reason) {
    return Directive.text(name, byDefault).noOp(reason);
  }
}
