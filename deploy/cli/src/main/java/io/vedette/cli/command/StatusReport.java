package io.vedette.cli.command;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.client.Address;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.MemberView;
import io.vedette.cluster.view.SentinelReport;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.Severity;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.config.ConfigTokenizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Formats a cluster's status as text. */
final class StatusReport {
  private static final String CONTINUATION = "\n           ";

  private StatusReport() {}

  static String text(StatusSnapshot status) {
    ClusterView view = status.view();
    List<String> sections = new ArrayList<>(List.of(overview(status), shards(view)));
    if (!view.document().moves().isEmpty()) {
      sections.add(
          view.document().moves().stream()
              .map(it -> it.text() + "\n")
              .collect(Collectors.joining()));
    }
    sections.add(processes(view));
    if (!view.document().zones().isEmpty()) {
      sections.add(zones(view));
    }
    return String.join("\n", sections) + verdict(status.problems(), status.obstacles());
  }

  private static String overview(StatusSnapshot status) {
    ClusterView view = status.view();
    StringBuilder out = new StringBuilder();
    BiConsumer<String, String> line =
        (label, text) -> out.append(String.format(Locale.ROOT, "%-11s", label) + text + "\n");
    view.proxies().forEach(it -> line.accept("proxy", it.address() + "  " + it.answer()));
    for (SentinelReport sentinel : view.sentinels()) {
      String state =
          sentinel.isReachable() ? "epoch " + sentinel.epoch() : sentinel.outcome().text();
      line.accept("sentinel", sentinel.address() + "  " + state);
    }
    view.upgrade()
        .ifPresent(upgrade -> {
          line.accept("upgrade", upgrade.summary());
          upgrade.waitingFor().forEach(it -> line.accept("", "waiting: " + it));
        });
    if (view.placement().hasRules()) {
      line.accept("together", String.join(" ", view.placement().rules()));
    }
    status.overrides().forEach((name, value) -> line.accept("override", override(name, value)));
    view.certificateDays().entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .ifPresent(first -> line.accept("tls", expiry(first.getKey(), first.getValue())));
    BackupStatus backups = status.backups();
    if (backups.isEnabled()) {
      line.accept("backups", backups.summary() + failure(backups.error()));
    }
    SiteStatus site = status.site();
    if (site.isInUse()) {
      line.accept("site", site.summary() + failure(site.error()));
    }
    site.health().standbys().forEach(it -> line.accept("standby", it.summary()));
    status
        .verifications()
        .forEach(it ->
            line.accept(
                "verified",
                Instant.ofEpochMilli(it.atMs()) + "  " + it.shard() + "  " + it.summary()));
    if (!status.survives().isEmpty()) {
      line.accept("survives", String.join(CONTINUATION, status.survives()));
    }
    return out.toString();
  }

  private static String override(String name, String value) {
    String origin =
        name.equals(SettingOverrides.PASSWORD)
            ? "the files' value is ignored: " + SettingOverrides.PASSWORD_ADVICE
            : "from CONFIG SET, in place of the files' value";
    return name + " " + ConfigTokenizer.quoteIfNeeded(value) + "  (" + origin + ")";
  }

  private static String expiry(String process, long days) {
    return days < 0
        ? "the certificate or CA of " + process + " has expired"
        : days + " days until the first certificate or CA expires";
  }

  private static String failure(String error) {
    return error.isEmpty() ? "" : CONTINUATION + "failing: " + error;
  }

  /** Lists the warnings that do not affect readiness above the verdict, and its reasons below. */
  static String verdict(List<Problem> problems, List<Problem> obstacles) {
    if (obstacles.isEmpty()) {
      boolean isCritical = problems.stream().anyMatch(it -> it.severity() == Severity.CRITICAL);
      return list(problems, "")
          + (isCritical ? "\nready, but with critical problems (see above)\n" : "\nready\n");
    }
    Set<Problem> urgent =
        problems.stream()
            .filter(it ->
                it.severity() == Severity.CRITICAL
                    || it.code() == ProblemCode.PROCESS_REFUSED
                    || obstacles.stream().anyMatch(it::isSameAs))
            .map(it -> it.rootCause(problems))
            .collect(Collectors.toSet());
    Map<Boolean, List<Problem>> byUrgency =
        problems.stream()
            .collect(Collectors.partitioningBy(it -> urgent.contains(it.rootCause(problems))));
    return list(byUrgency.get(false), "") + "\nnot ready:" + list(byUrgency.get(true), "  ");
  }

  /**
   * Prints effects below their cause, and a remedy once, after the last of the problems that share
   * it.
   */
  private static String list(List<Problem> all, String indent) {
    List<Problem> problems =
        all.stream().sorted(Comparator.comparing(it -> all.indexOf(it.rootCause(all)))).toList();
    StringBuilder out = new StringBuilder(problems.isEmpty() ? "" : "\n");
    for (int i = 0; i < problems.size(); i++) {
      Problem problem = problems.get(i);
      String margin = problem.causedBy().isEmpty() ? indent : indent + "    ";
      out.append(margin + problem.severity().text() + ": " + problem.cause());
      out.append(" [" + problem.code().text() + "]\n");
      if (i + 1 == problems.size() || !problems.get(i + 1).remedy().equals(problem.remedy())) {
        out.append(margin + "  -> " + problem.remedy() + "\n");
      }
    }
    return out.toString();
  }

  private static String shards(ClusterView view) {
    Map<Address, String> nodes = view.nodes();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "SHARD", "SLOTS", "EPOCH", "COPY", "NODE", "ROLE", "OFFSET", "LAG", "DATA", "LOAD"));
    for (ShardView shard : view.shards()) {
      rows.add(row(shard, shard.master(), nodes));
      shard.replicas().forEach(replica -> rows.add(row(shard, replica, nodes)));
    }
    return TextTable.draw(rows);
  }

  private static List<String> row(ShardView shard, CopyInfo copy, Map<Address, String> nodes) {
    String at = copy.address().toString();
    String node = nodes.getOrDefault(copy.address(), "?");
    String offset = copy.reachable() ? Long.toString(copy.offsetBytes()) : "-";
    if (copy != shard.master()) {
      String lag = copy.reachable() ? Long.toString(shard.lagBytes(copy)) : "-";
      return List.of("", "", "", at, node, replicaRole(copy), offset, lag, "", "");
    }
    String epoch = Long.toString(shard.epoch());
    String data = megabytes(shard.dataBytes());
    String load = shard.commandsPerSecond() < 0 ? "?" : shard.commandsPerSecond() + "/s";
    return List.of(
        shard.name(), shard.slots(), epoch, at, node, copy.role(), offset, "-", data, load);
  }

  private static String megabytes(long bytes) {
    return bytes < 0 ? "?" : String.format(Locale.ROOT, "%.1f MB", bytes / (double) (1 << 20));
  }

  private static String processes(ClusterView view) {
    int shards = Math.max(view.shards().size(), 1);
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("PROCESS", "PID", "ADDRESS", "HTTP", "RELEASE", "STATE"));
    for (Entry process : view.inventory().processes()) {
      rows.add(
          List.of(
              process.name(),
              Long.toString(process.pid()),
              addresses(process, shards),
              process.http().map(Address::toString).orElse("-"),
              view.member(process).release().isEmpty() ? "-" : view.member(process).release(),
              state(process, view.member(process))));
    }
    return TextTable.draw(rows);
  }

  private static String zones(ClusterView view) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ZONE", "LOSS", "PROCESSES"));
    for (ZoneView zone : view.document().zones()) {
      String loss = zone.isLossTolerated() ? "tolerated" : "not tolerated";
      rows.add(List.of(zone.name(), loss, String.join(" ", zone.processes())));
    }
    return TextTable.draw(rows);
  }

  private static String state(Entry process, MemberView member) {
    if (process.condition() == ClusterInventory.Condition.SILENT && !member.hasLeft()) {
      // The sentinels cannot tell a dead process from one on a partitioned host.
      return "exited or unreachable";
    }
    if (!process.isAlive()) {
      return member.hasLeft() ? "exited cleanly" : "exited";
    }
    return member.state().equals("unreachable")
        ? "running, unreachable for " + member.forMs() / 1000 + " s"
        : "running";
  }

  private static String replicaRole(CopyInfo replica) {
    if (!replica.role().equals("slave")) {
      return replica.role();
    }
    return replica.linkUp() ? "replica" : "replica, link down";
  }

  private static String addresses(Entry process, int shards) {
    Address first = process.address();
    return process.role() == ProcessRole.NODE && shards > 1
        ? first + "-" + (first.port() + shards - 1)
        : first.toString();
  }
}
