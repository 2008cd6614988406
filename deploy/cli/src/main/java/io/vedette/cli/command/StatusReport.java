package io.vedette.cli.command;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ClusterView.ProxyView;
import io.vedette.cluster.view.ClusterView.SentinelView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.MemberView;
import io.vedette.cluster.view.ProblemClient;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.ShardView;
import io.vedette.cluster.view.SiteClient;
import io.vedette.cluster.view.UpgradeView;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.Severity;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a cluster's status as a text table or as JSON. */
final class StatusReport {
  private static final int TIMEOUT_MS = 2_000;

  private StatusReport() {}

  /** Returns the reasons why the cluster is not ready. */
  static List<String> missing(ClusterView view, SiteStatus site) {
    return Problem.sentences(ProblemClient.obstacles(view, site));
  }

  private static List<String> warnings(ClusterView view, SiteStatus site) {
    return Stream.concat(
            view.warnings().stream(), site.health().warnings().stream().map(Problem::sentence))
        .toList();
  }

  static String json(ClusterView view, SiteStatus site) {
    Map<String, Object> root = new LinkedHashMap<>();
    root.put("proxy", view.proxy().orElse(null));
    root.put("sentinels", view.inventory().sentinels());
    root.put("shards", view.shards().stream().map(StatusReport::shardJson).toList());
    root.put("placementRules", view.placement().rules());
    root.put("moves", view.moves().stream().map(StatusReport::moveJson).toList());
    root.put(
        "processes",
        view.inventory().processes().stream().map(one -> processJson(one, view)).toList());
    root.put("zones", view.zones().stream().map(StatusReport::zoneJson).toList());
    root.put("zoneWarnings", view.zoneWarnings());
    root.put("warnings", warnings(view, site));
    root.put(
        "votingSentinels",
        view.group().voters().stream().map(it -> it.control().toString()).toList());
    root.put("dataLosses", view.recovery().dataLosses());
    root.put("featureLevel", view.upgrade().map(it -> it.level().number()).orElse(null));
    root.put("upgradeHeld", view.upgrade().map(UpgradeView::isHeld).orElse(false));
    root.put("rollbackPossible", view.upgrade().map(UpgradeView::isRollbackPossible).orElse(null));
    root.put("upgradeWaitingFor", view.upgrade().map(UpgradeView::waitingFor).orElse(List.of()));
    root.put("backups", backups(view).json());
    root.put("site", site.json());
    root.put("overrides", overrides(view));
    root.put("survives", faultTolerance(view));
    root.put("ready", missing(view, site).isEmpty());
    root.put("missing", missing(view, site));
    root.put("problems", ProblemClient.problems(view, site).stream().map(Problem::fields).toList());
    return Json.write(root);
  }

  private static Map<String, Object> shardJson(ShardView shard) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", shard.name());
    json.put("slots", shard.slots());
    json.put("epoch", shard.epoch());
    json.put("master", shard.master().address());
    json.put("replicas", shard.replicas().stream().map(CopyInfo::address).toList());
    json.put("offset", shard.master().offsetBytes());
    json.put("lag", shard.replicas().stream().map(shard::lagBytes).toList());
    json.put("bytes", shard.dataBytes());
    json.put("commandsPerSecond", shard.commandsPerSecond());
    return json;
  }

  /** Prefers a sentinel that knows the job, because one that is cut off does not. */
  private static BackupStatus backups(ClusterView view) {
    BackupStatus found = BackupStatus.OFF;
    for (SentinelView sentinel : view.sentinels()) {
      if (sentinel.reachable() && found.sentinel().isEmpty()) {
        try (RespClient client =
            RespClient.connect(sentinel.address(), TIMEOUT_MS, view.inventory().access())) {
          BackupStatus status = BackupStatus.parse(client.call("INFO", "sentinel").text());
          found = status.isEnabled() ? status : found;
        } catch (IOException _) {
          // Another sentinel may answer.
        }
      }
    }
    return found;
  }

  /** Returns the stored values of CONFIG SET; none if the user may not list them. */
  private static Map<String, String> overrides(ClusterView view) {
    Map<String, String> overrides = new TreeMap<>();
    askSentinels(view, 0, "CONFIG", "OVERRIDES")
        .ifPresent(
            pairs -> pairs.fields().forEach((name, value) -> overrides.put(name, value.text())));
    // A URL can contain credentials.
    overrides.replace("backup-destination", "(not shown)");
    return overrides;
  }

  private static List<String> faultTolerance(ClusterView view) {
    return askSentinels(view, 1, "SENTINEL", "SURVIVES").stream()
        .flatMap(lines -> lines.items().stream())
        .map(Reply::text)
        .toList();
  }

  /** Returns the first reply that is an array with at least that many elements. */
  private static Optional<Reply> askSentinels(ClusterView view, int minItems, String... command) {
    for (SentinelView sentinel : view.sentinels()) {
      if (sentinel.reachable()) {
        try (RespClient client =
            RespClient.connect(sentinel.address(), TIMEOUT_MS, view.inventory().access())) {
          if (client.call(command) instanceof Reply.Many reply
              && reply.items().size() >= minItems) {
            return Optional.of(reply);
          }
        } catch (IOException _) {
          // Another sentinel may answer.
        }
      }
    }
    return Optional.empty();
  }

  static SiteStatus site(ClusterView view) {
    List<Address> reachable =
        view.sentinels().stream()
            .filter(SentinelView::reachable)
            .map(SentinelView::address)
            .toList();
    try {
      return new SiteClient(reachable, view.inventory().access()).status();
    } catch (ClusterException _) {
      // The report lists the sentinels that do not respond.
      return SiteStatus.NONE;
    }
  }

  private static Map<String, Object> moveJson(ReshardClient.Move move) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("slots", move.slots());
    json.put("from", move.from());
    json.put("to", move.to());
    json.put("phase", move.phase());
    json.put("keys", move.keys());
    json.put("expectedKeys", move.expectedKeys());
    json.put("trouble", move.problemReason());
    return json;
  }

  private static Map<String, Object> processJson(Entry process, ClusterView view) {
    MemberView member = view.member(process);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("role", process.role().command());
    json.put("name", process.name());
    json.put("pid", process.pid());
    json.put("alive", process.isAlive());
    json.put("address", process.address());
    process.http().ifPresent(http -> json.put("http", http));
    json.put("release", member.release());
    json.put("membership", member.state());
    json.put("membershipMs", member.forMs());
    json.put("zone", view.zoneOf(process.name()).map(ZoneView::name).orElse(member.zone()));
    json.put("certificateDaysLeft", view.notices().certificateDays().get(process.name()));
    return json;
  }

  private static Map<String, Object> zoneJson(ZoneView zone) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", zone.name());
    json.put("processes", zone.processes());
    json.put("shardsAtRisk", zone.shardsAtRisk());
    json.put("quorumAtRisk", zone.isQuorumAtRisk());
    return json;
  }

  static String text(ClusterView view, SiteStatus site) {
    StringBuilder out = new StringBuilder();
    for (ProxyView proxy : view.proxies()) {
      out.append("proxy      ").append(proxy.address()).append("  ").append(proxy.answer());
      out.append('\n');
    }
    for (SentinelView sentinel : view.sentinels()) {
      out.append("sentinel   ")
          .append(sentinel.address())
          .append(sentinel.reachable() ? "  epoch " + sentinel.epoch() : "  not responding")
          .append('\n');
    }
    view.upgrade()
        .ifPresent(upgrade -> {
          out.append("upgrade    ").append(upgrade.summary()).append('\n');
          upgrade
              .waitingFor()
              .forEach(line -> out.append("           waiting: ").append(line).append('\n'));
        });
    if (view.placement().hasRules()) {
      out.append("together   ").append(String.join(" ", view.placement().rules())).append('\n');
    }
    overrides(view)
        .forEach((name, value) ->
            out.append("override   " + name + " " + ConfigTokenizer.quoteIfNeeded(value))
                .append(
                    name.equals(SettingOverrides.PASSWORD)
                        ? "  (the files' value is ignored: "
                            + SettingOverrides.PASSWORD_ADVICE
                            + ")\n"
                        : "  (from CONFIG SET, in place of the files' value)\n"));
    view.notices()
        .firstExpiry()
        .ifPresent(text -> out.append("tls        ").append(text).append('\n'));
    BackupStatus backups = backups(view);
    if (backups.isEnabled()) {
      out.append("backups    ").append(backups.summary()).append('\n');
      out.append(backups.error().isEmpty() ? "" : "           failing: " + backups.error() + "\n");
    }
    if (site.isInUse()) {
      out.append("site       ").append(site.summary()).append('\n');
      out.append(site.error().isEmpty() ? "" : "           failing: " + site.error() + "\n");
    }
    site.health()
        .standbys()
        .forEach(it -> out.append("standby    ").append(it.summary()).append('\n'));
    List<String> tolerance = faultTolerance(view);
    out.append(
        tolerance.isEmpty() ? "" : "survives   " + String.join("\n           ", tolerance) + "\n");
    out.append('\n').append(shards(view)).append('\n');
    List<ReshardClient.Move> moves = view.moves();
    moves.forEach(move -> out.append(move.text()).append('\n'));
    out.append(moves.isEmpty() ? "" : "\n").append(processes(view));
    if (!view.zones().isEmpty()) {
      out.append('\n').append(zones(view));
    }
    return out.append(verdict(ProblemClient.problems(view, site), missing(view, site))).toString();
  }

  /** Lists the warnings that do not affect readiness above the verdict, and its reasons below. */
  static String verdict(List<Problem> problems, List<String> missing) {
    if (missing.isEmpty()) {
      boolean isCritical = problems.stream().anyMatch(it -> it.severity() == Severity.CRITICAL);
      return list(problems, "")
          + (isCritical ? "\nready, but with critical problems (see above)\n" : "\nready\n");
    }
    Set<ProblemCode> urgent =
        problems.stream()
            .filter(it ->
                it.severity() == Severity.CRITICAL
                    || it.code() == ProblemCode.PROCESS_REFUSED
                    || missing.contains(it.sentence()))
            .map(it -> it.rootCause(problems))
            .collect(Collectors.toSet());
    Map<Boolean, List<Problem>> byUrgency =
        problems.stream()
            .collect(Collectors.partitioningBy(it -> urgent.contains(it.rootCause(problems))));
    return list(byUrgency.get(false), "") + "\nnot ready:" + list(byUrgency.get(true), "  ");
  }

  /**
   * Prints consequences below their cause, and a remedy once, after the last of the problems that
   * share it.
   */
  private static String list(List<Problem> unsorted, String indent) {
    List<Problem> problems =
        unsorted.stream().sorted(Comparator.comparing(it -> it.rootCause(unsorted))).toList();
    StringBuilder out = new StringBuilder(problems.isEmpty() ? "" : "\n");
    for (int i = 0; i < problems.size(); i++) {
      Problem problem = problems.get(i);
      String margin = problem.rootCause(unsorted) == problem.code() ? indent : indent + "    ";
      out.append(margin + problem.severity().text() + ": " + problem.cause());
      out.append(" [" + problem.code().text() + "]\n");
      if (i + 1 == problems.size() || !problems.get(i + 1).remedy().equals(problem.remedy())) {
        out.append(margin + "  -> " + problem.remedy() + "\n");
      }
    }
    return out.toString();
  }

  private static String shards(ClusterView view) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "SHARD", "SLOTS", "EPOCH", "COPY", "NODE", "ROLE", "OFFSET", "LAG", "DATA", "LOAD"));
    for (ShardView shard : view.shards()) {
      rows.add(
          row(
              view,
              shard.master(),
              shard.name(),
              shard.slots(),
              Long.toString(shard.epoch()),
              shard.master().role(),
              "-",
              megabytes(shard.dataBytes()),
              shard.commandsPerSecond() < 0 ? "?" : shard.commandsPerSecond() + "/s"));
      for (CopyInfo replica : shard.replicas()) {
        String role = replica.reachable() ? replicaRole(replica) : replica.role();
        rows.add(
            row(view, replica, "", "", "", role, Long.toString(shard.lagBytes(replica)), "", ""));
      }
    }
    return TextTable.draw(rows);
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
    for (ZoneView zone : view.zones()) {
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

  private static List<String> row(
      ClusterView view,
      CopyInfo copy,
      String shard,
      String slots,
      String epoch,
      String role,
      String lag,
      String data,
      String load) {
    Address at = copy.address();
    String node = view.nodes().getOrDefault(at, "?");
    return List.of(
        shard,
        slots,
        epoch,
        at.toString(),
        node,
        role,
        copy.reachable() ? Long.toString(copy.offsetBytes()) : "-",
        copy.reachable() ? lag : "-",
        data,
        load);
  }

  private static String addresses(Entry process, int shards) {
    Address first = process.address();
    return process.role() == ProcessRole.NODE && shards > 1
        ? first + "-" + (first.port() + shards - 1)
        : first.toString();
  }
}
