package io.vedette.node.subsystem.server;

import io.vedette.auth.acl.DenialLog;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.stats.CopyStats;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.Replication;
import java.util.List;

/** Reports the INFO fields about the process, and those that exist only for Redis compatibility. */
final class ServerInfo {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      latest_fork_usec redis_latest_fork_usec 1 Always 0; Vedette does not fork
      accepts_reads vedette_accepts_reads 1 Whether this copy accepts reads
      accepts_writes vedette_accepts_writes 1 Whether this copy accepts writes
      has_lease vedette_has_lease 1 Whether this copy may acknowledge writes
      """;

  private static final int LRU_CLOCK_MASK = 0xffffff;
  private static final int SECONDS_DECIMALS = 6;

  /** Redis counters that do not apply to Vedette, reported because tools expect them. */
  private static final List<String> ABSENT =
      List.of(
          "active_defrag_hits",
          "active_defrag_misses",
          "active_defrag_key_hits",
          "active_defrag_key_misses",
          "total_active_defrag_time",
          "current_active_defrag_time",
          "dump_payload_sanitizations",
          "io_threaded_reads_processed",
          "io_threaded_writes_processed",
          "reply_buffer_shrinks",
          "reply_buffer_expands");

  private ServerInfo() {}

  static void server(
      StatsSink out,
      ShardCopyContext copy,
      ProcessInfo.Identity process,
      Replication replication,
      SlotGuard slots) {
    int port = replication.settings().listeningPort;
    long nowMs = copy.clock().wallMs();
    long uptimeSeconds = Math.max(0, nowMs - process.startedAtMs()) / 1000;
    out.text("redis_version", copy.commands().reportedVersion().text())
        .text("redis_git_sha1", "00000000")
        .count("redis_git_dirty", 0)
        .text("redis_build_id", process.version())
        .text("redis_mode", slots.mode())
        .text("vedette_version", process.version())
        .text("java_version", process.javaVersion())
        .text("os", process.os())
        .count("arch_bits", 64)
        .text("monotonic_clock", "POSIX clock_gettime")
        .text("multiplexing_api", process.transport())
        .text("atomicvar_api", "java-varhandle")
        // Redis reports this value when it is not built with GCC.
        .text("gcc_version", "0.0.0")
        .count("process_id", process.pid())
        .text("process_supervised", process.supervised())
        .text("run_id", replication.runId())
        .count("tcp_port", port)
        .count("server_time_usec", nowMs * 1000)
        .count("uptime_in_seconds", uptimeSeconds)
        .count("uptime_in_days", uptimeSeconds / 86_400)
        .count("hz", 10)
        .count("configured_hz", 10)
        .count("lru_clock", nowMs / 1000 & LRU_CLOCK_MASK)
        .text("executable", process.executable())
        .text("config_file", process.configFile())
        .count("io_threads_active", 0)
        .text("availability_zone", ControlDirectives.zone(copy.settings().config()));
    out.metricOnly("start_time_ms", process.startedAtMs());
    ListenerInfo.report(out, copy.settings().config(), port);
  }

  static void cpu(StatsSink out, ProcessInfo process) {
    out.measure("used_cpu_sys", process.systemCpuSeconds(), SECONDS_DECIMALS)
        .measure("used_cpu_user", process.userCpuSeconds(), SECONDS_DECIMALS)
        .measure("used_cpu_sys_children", 0, SECONDS_DECIMALS)
        .measure("used_cpu_user_children", 0, SECONDS_DECIMALS)
        .measure("used_cpu_sys_main_thread", process.threadSystemCpuSeconds(), SECONDS_DECIMALS)
        .measure("used_cpu_user_main_thread", process.threadUserCpuSeconds(), SECONDS_DECIMALS);
  }

  /** Reports the remaining fields of INFO stats. */
  static void rest(StatsSink out, CopyStats stats) {
    out.count("latest_fork_usec", 0)
        .count("total_forks", 0)
        .count("migrate_cached_sockets", 0)
        .count("slave_expires_tracked_keys", 0);
    ABSENT.forEach(name -> out.count(name, 0));
    out.count("unexpected_error_replies", stats.streamFailures())
        .count("total_error_replies", stats.errorReplies());
    stats.reportEventLoopStats(out);
    out.count("acl_access_denied_auth", stats.denialLog().total("auth"))
        .count("acl_access_denied_cmd", stats.denialLog().total("command"))
        .count("acl_access_denied_db", stats.denialLog().total("database"))
        .count("acl_access_denied_tls_cert", stats.denialLog().total(DenialLog.CERTIFICATE))
        .count("acl_access_denied_key", stats.denialLog().total("key"))
        .count("acl_access_denied_channel", stats.denialLog().total("channel"));
  }
}
