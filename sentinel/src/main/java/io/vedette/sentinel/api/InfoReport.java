package io.vedette.sentinel.api;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.process.CpuTimes;
import io.vedette.sentinel.view.SentinelViews;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the reply to INFO on a sentinel's port. */
final class InfoReport {
  static final String CRASH_FLAGS = "sentinel_simulate_failure_flags";

  private static final List<String> ALL = List.of("server", "clients", "cpu", "stats", "sentinel");
  private static final List<String> EVERYTHING = List.of("all", "default", "everything");

  private final Facts facts;
  private final Map<String, Object> sentinel;
  private final StringBuilder text = new StringBuilder(1024);

  /**
   * The port's statistics for INFO, captured on its event loop.
   *
   * @param unixTimeMs the time of the capture
   */
  record Facts(
      ApiIdentity identity,
      long uptimeSeconds,
      long unixTimeMs,
      int connectedClients,
      long connectionsReceived,
      long commands,
      long inputBytes,
      long outputBytes,
      long rejectedConnections) {
    static Facts of(ApiContext context) {
      ApiContext.Traffic traffic = context.traffic();
      return new Facts(
          context.identity(),
          (context.clockMs().getAsLong() - context.startedMs()) / 1000,
          context.unixClockMs().getAsLong(),
          context.clients().size(),
          context.clients().connectionsReceived(),
          traffic.commands,
          traffic.inputBytes,
          traffic.outputBytes,
          traffic.rejectedConnections);
    }
  }

  /**
   * @param sentinel the fields of the Sentinel section
   */
  InfoReport(Facts facts, Map<String, Object> sentinel) {
    this.facts = facts;
    this.sentinel = sentinel;
  }

  /** Returns the Sentinel section for a Vedette database. */
  static Map<String, Object> ofDatabase(
      SentinelViews views, BackupStatus backups, SiteStatus site) {
    Map<String, Object> more = new LinkedHashMap<>();
    more.put("vedette_topology", views.topology().version());
    more.put("vedette_disk", views.diskStall().isEmpty() ? "ok" : "stalled, " + views.diskStall());
    more.putAll(backups.infoFields());
    more.putAll(site.fields());
    return ofMasters(views.infoLines(), views.tiltMs(), 0, 0, more);
  }

  /**
   * Builds the Sentinel section.
   *
   * @param masters one line per master
   * @param tiltMs the time spent in tilt mode; -1 if it is not active
   * @param more additional fields, which precede the masters
   */
  static Map<String, Object> ofMasters(
      List<String> masters, long tiltMs, int running, int queued, Map<String, Object> more) {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("sentinel_masters", masters.size());
    lines.put("sentinel_tilt", tiltMs >= 0 ? 1 : 0);
    lines.put("sentinel_tilt_since_seconds", tiltMs >= 0 ? tiltMs / 1000 : -1);
    lines.put("sentinel_running_scripts", running);
    lines.put("sentinel_scripts_queue_length", queued);
    lines.put(CRASH_FLAGS, 0);
    lines.putAll(more);
    for (int i = 0; i < masters.size(); i++) {
      lines.put("master" + i, masters.get(i));
    }
    return lines;
  }

  /** Renders the requested sections in Redis's order. The default is all sections. */
  String render(String[] args) {
    List<String> asked =
        Stream.of(args).skip(1).map(name -> name.toLowerCase(Locale.ROOT)).toList();
    boolean all = asked.isEmpty() || asked.stream().anyMatch(EVERYTHING::contains);
    for (String section : ALL) {
      if (all || asked.contains(section)) {
        if (!text.isEmpty()) {
          text.append("\r\n");
        }
        section(section);
      }
    }
    return text.toString();
  }

  private void section(String name) {
    text.append("# ")
        .append(
            name.equals("cpu") ? "CPU" : Character.toUpperCase(name.charAt(0)) + name.substring(1))
        .append("\r\n");
    switch (name) {
      case "server" -> server();
      case "clients" -> clients();
      case "cpu" -> cpu();
      case "stats" -> stats();
      default -> sentinel.forEach(this::line);
    }
  }

  private void server() {
    line("redis_version", RedisVersion.LEGACY.text());
    line("redis_mode", "sentinel");
    line("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    line("arch_bits", 64);
    line("process_id", facts.identity().pid());
    line("run_id", facts.identity().id());
    line("tcp_port", facts.identity().api().port());
    line("server_time_usec", facts.unixTimeMs() * 1000);
    line("uptime_in_seconds", facts.uptimeSeconds());
    line("uptime_in_days", facts.uptimeSeconds() / 86_400);
    if (facts.identity().database().isEmpty()) {
      return;
    }
    line("vedette_name", facts.identity().name());
    line("vedette_database", facts.identity().database());
    line("vedette_control", facts.identity().control());
  }

  private void clients() {
    line("connected_clients", facts.connectedClients());
    line("maxclients", facts.identity().maxClients());
    line("blocked_clients", 0);
  }

  private void cpu() {
    CpuTimes times = CpuTimes.ofProcess();
    line("used_cpu_sys", String.format(Locale.ROOT, "%.6f", times.systemSeconds()));
    line("used_cpu_user", String.format(Locale.ROOT, "%.6f", times.userSeconds()));
  }

  private void stats() {
    line("total_connections_received", facts.connectionsReceived());
    line("total_commands_processed", facts.commands());
    line("total_net_input_bytes", facts.inputBytes());
    line("total_net_output_bytes", facts.outputBytes());
    line("rejected_connections", facts.rejectedConnections());
  }

  private void line(String field, Object value) {
    text.append(field).append(':').append(value).append("\r\n");
  }
}
