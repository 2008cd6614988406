package io.vedette.node.copy;

import io.vedette.runtime.config.Directive;
import java.util.ArrayList;
import java.util.List;

/** Redis directives that are accepted but need no effect in Vedette. They have Redis's defaults. */
final class NoOpDirectives {
  static final String COLLECTED = "the JVM frees and compacts memory in the background";
  private static final String STEADY =
      "hash tables grow incrementally, expired keys are found without sampling, and"
          + " periodic tasks use their own timers";
  static final String DISKLESS =
      "full resyncs are always diskless on both sides and do not fork, and writes to"
          + " replicas are batched";
  private static final String LOGGED =
      "the backlog is part of the replication log, which is always kept";
  private static final String ONE_FORMAT =
      "append-only files always start with a snapshot, which is written like any other"
          + " snapshot, and old files are always deleted";
  private static final String NO_CHILDREN =
      "the event loops always read from the sockets, and there are no child processes to"
          + " pin to CPUs";
  private static final String JVM =
      "the process title, crash reports and startup warnings are controlled by the JVM";
  private static final String DISK_ERRORS =
      "a replica that cannot write to its disk pauses replication until it can write again";
  private static final String FAILURES =
      "a write that fails only on a replica is counted, and replication continues";
  private static final String NO_MODULES = "modules are not supported";
  static final String NO_CLUSTER = "the sentinels manage the cluster, and there is no cluster bus";

  private NoOpDirectives() {}

  static List<Directive<?>> all() {
    List<Directive<?>> all = new ArrayList<>();
    all.addAll(memory());
    all.addAll(replication());
    all.addAll(process());
    all.addAll(cluster());
    return all;
  }

  private static List<Directive<?>> memory() {
    return List.of(
        yesNo("activedefrag", false, COLLECTED),
        memory("active-defrag-ignore-bytes", 100 << 20, 1, COLLECTED),
        number("active-defrag-threshold-lower", 10, 0, 1000, COLLECTED),
        number("active-defrag-threshold-upper", 100, 0, 1000, COLLECTED),
        number("active-defrag-cycle-min", 1, 1, 99, COLLECTED),
        number("active-defrag-cycle-max", 25, 1, 99, COLLECTED),
        number("active-defrag-max-scan-fields", 1000, 1, Long.MAX_VALUE, COLLECTED),
        yesNo("jemalloc-bg-thread", true, COLLECTED),
        yesNo("disable-thp", true, "the JVM uses huge pages only if a JVM option enables them")
            .immutable(),
        yesNo("lazyfree-lazy-user-del", false, COLLECTED),
        yesNo("lazyfree-lazy-user-flush", false, COLLECTED),
        yesNo("replica-lazy-flush", false, COLLECTED).alias("slave-lazy-flush"),
        memory(
                "loading-process-events-interval-bytes",
                2 << 20,
                1024,
                "data is loaded in a background thread, so loading does not block replies")
            .unlisted(),
        yesNo("activerehashing", true, STEADY),
        yesNo("dynamic-hz", true, STEADY),
        number("hz", 10, 0, Integer.MAX_VALUE, STEADY),
        number("active-expire-effort", 1, 1, 10, STEADY),
        number(
            "list-compress-depth",
            0,
            0,
            Integer.MAX_VALUE,
            "lists are not compressed in memory; this does not affect replies"),
        choice("sanitize-dump-payload", Sanitizing.NO, "every payload is always fully validated"),
        text("locale-collate", "", "SORT ALPHA always compares bytes, as in the C locale")
            .unless(name ->
                name.isEmpty() || name.equals("C") || name.equals("POSIX")
                    ? null
                    : "SORT ALPHA always compares bytes; leave this directive empty"));
  }

  private static List<Directive<?>> replication() {
    return List.of(
        yesNo("repl-diskless-sync", true, DISKLESS),
        number("repl-diskless-sync-delay", 5, 0, Integer.MAX_VALUE, DISKLESS),
        number("repl-diskless-sync-max-replicas", 0, 0, Integer.MAX_VALUE, DISKLESS),
        choice("repl-diskless-load", DisklessLoad.DISABLED, DISKLESS),
        yesNo("rdb-del-sync-files", false, DISKLESS),
        yesNo("repl-disable-tcp-nodelay", false, DISKLESS),
        number("repl-backlog-ttl", 3600, 0, Long.MAX_VALUE, LOGGED),
        yesNo("replica-ignore-disk-write-errors", false, DISK_ERRORS),
        choice("propagation-error-behavior", PropagationErrors.IGNORE, FAILURES),
        yesNo("aof-use-rdb-preamble", true, ONE_FORMAT),
        yesNo("aof-rewrite-incremental-fsync", true, ONE_FORMAT),
        yesNo("aof-disable-auto-gc", false, ONE_FORMAT));
  }

  private static List<Directive<?>> process() {
    return List.of(
        yesNo("io-threads-do-reads", false, NO_CHILDREN).immutable(),
        text("bio_cpulist", "", NO_CHILDREN).immutable(),
        text("aof_rewrite_cpulist", "", NO_CHILDREN).immutable(),
        text("bgsave_cpulist", "", NO_CHILDREN).immutable(),
        yesNo("always-show-logo", false, JVM).immutable(),
        yesNo("set-proc-title", true, JVM).immutable(),
        text("proc-title-template", "{title} {listen-addr} {server-mode}", JVM),
        yesNo("crash-log-enabled", true, JVM),
        yesNo("crash-memcheck-enabled", true, JVM),
        text("ignore-warnings", "", JVM),
        choice("enable-module-command", Permission.NO, NO_MODULES).immutable());
  }

  private static List<Directive<?>> cluster() {
    return List.of(
        text("cluster-config-file", "nodes.conf", NO_CLUSTER).immutable(),
        number("cluster-node-timeout", 15_000, 0, Long.MAX_VALUE, NO_CLUSTER),
        number("cluster-port", 0, 0, 65_535, NO_CLUSTER).immutable(),
        text(
            "cluster-announce-human-nodename",
            "",
            "log messages identify a node by its name directive"),
        number("cluster-migration-barrier", 1, 0, Integer.MAX_VALUE, NO_CLUSTER),
        yesNo("cluster-allow-replica-migration", true, NO_CLUSTER),
        yesNo("cluster-require-full-coverage", true, NO_CLUSTER),
        yesNo("cluster-allow-reads-when-down", false, NO_CLUSTER),
        yesNo("cluster-allow-pubsubshard-when-down", true, NO_CLUSTER),
        yesNo("cluster-replica-no-failover", false, NO_CLUSTER).alias("cluster-slave-no-failover"),
        number("cluster-replica-validity-factor", 10, 0, Integer.MAX_VALUE, NO_CLUSTER)
            .alias("cluster-slave-validity-factor"),
        memory("cluster-link-sendbuf-limit", 0, 0, NO_CLUSTER));
  }

  private static Directive<Boolean> yesNo(String name, boolean byDefault, String reason) {
    return Directive.yesNo(name, byDefault).noOp(reason);
  }

  private static Directive<Long> number(
      String name, long byDefault, long min, long max, String reason) {
    return Directive.number(name, byDefault, min, max).noOp(reason);
  }

  private static Directive<Long> memory(String name, long byDefault, long min, String reason) {
    return Directive.memory(name, byDefault, min, Long.MAX_VALUE).noOp(reason);
  }

  private static Directive<String> text(String name, String byDefault, String reason) {
    return Directive.text(name, byDefault).noOp(reason);
  }

  private static <E extends Enum<E>> Directive<E> choice(String name, E byDefault, String reason) {
    return Directive.choice(name, byDefault).noOp(reason);
  }

  private enum Sanitizing {
    NO,
    YES,
    CLIENTS
  }

  private enum DisklessLoad {
    DISABLED,
    ON_EMPTY_DB,
    SWAPDB,
    FLUSHDB,
    FLUSH_BEFORE_LOAD
  }

  private enum PropagationErrors {
    IGNORE,
    PANIC,
    PANIC_ON_REPLICAS
  }

  private enum Permission {
    NO,
    YES,
    LOCAL
  }
}
