package io.vedette.cli.command;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ProblemClient;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.json.Document;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Everything that {@code status} shows, as text or as JSON.
 *
 * @param overrides the stored values of CONFIG SET; none if the user may not list them
 * @param obstacles the reasons why the cluster is not ready
 */
record StatusSnapshot(
    ClusterView view,
    SiteStatus site,
    BackupStatus backups,
    Map<String, String> overrides,
    List<String> survives,
    List<LastCheck> verifications,
    List<Problem> obstacles,
    List<Problem> problems) {

  /** A shard's last verification, as its master reports it. */
  record LastCheck(String shard, long atMs, String summary) implements Document {
    static Optional<LastCheck> ask(ShardView shard, ClientAccess access) {
      try {
        Map<String, String> info =
            RespClient.callOnce(shard.master().address(), TIMEOUT_MS, access, "INFO", "replication")
                .infoFields();
        return Optional.ofNullable(info.get("verify_last_summary"))
            .map(it ->
                new LastCheck(
                    shard.name(), 1000 * Long.parseLong(info.get("verify_last_time")), it));
      } catch (IOException _) {
        return Optional.empty();
      }
    }
  }

  private static final int TIMEOUT_MS = 2_000;

  /** Completes a view with further queries to its sentinels. Blocking. */
  static StatusSnapshot of(ClusterView view) {
    List<String> infos =
        view.askSentinels("INFO", "sentinel").stream()
            .filter(it -> !it.isError())
            .map(Reply::text)
            .toList();
    // A sentinel that is cut off reports an error for the site, and does not know the backup job.
    SiteStatus site =
        infos.stream()
            .map(SiteStatus::parse)
            .min(Comparator.comparing(it -> !it.error().isEmpty()))
            .orElse(SiteStatus.NONE);
    BackupStatus backups =
        infos.stream()
            .map(BackupStatus::parse)
            .filter(BackupStatus::isEnabled)
            .min(Comparator.comparing(it -> it.sentinel().isEmpty()))
            .orElse(BackupStatus.OFF);
    Map<String, String> overrides = new TreeMap<>();
    firstList(view, "CONFIG", "OVERRIDES")
        .fields()
        .forEach((name, it) -> overrides.put(name, it.text()));
    // A URL can contain credentials.
    overrides.replace("backup-destination", "(not shown)");
    return new StatusSnapshot(
        view,
        site,
        backups,
        overrides,
        firstList(view, "SENTINEL", "SURVIVES").items().stream().map(Reply::text).toList(),
        view.shards().stream()
            .filter(it -> it.master().isMaster())
            .flatMap(it -> LastCheck.ask(it, view.inventory().access()).stream())
            .toList(),
        ProblemClient.obstacles(view, site),
        ProblemClient.problems(view, site));
  }

  private static Reply firstList(ClusterView view, String... command) {
    return view.askSentinels(command).stream()
        .filter(it -> !it.items().isEmpty())
        .findFirst()
        .orElse(new Reply.Nil());
  }
}
