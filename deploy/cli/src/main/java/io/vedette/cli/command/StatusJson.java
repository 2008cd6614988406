package io.vedette.cli.command;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.client.Address;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.MemberView;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.MoveView;
import io.vedette.protocol.status.UpgradeView;
import io.vedette.protocol.topology.SiteHealth.Standby;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.json.Document;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The output of {@code status --json}. {@code docs/reference/STATUS.md} explains the fields. */
public record StatusJson(
    Optional<Address> proxy,
    List<Address> sentinels,
    List<ShardJson> shards,
    List<String> placementRules,
    List<MoveView> moves,
    List<ProcessJson> processes,
    List<ZoneView> zones,
    List<String> zoneWarnings,
    List<String> warnings,
    List<String> votingSentinels,
    List<String> dataLosses,
    Optional<Integer> featureLevel,
    boolean isUpgradeHeld,
    Optional<Boolean> rollbackPossible,
    List<String> upgradeWaitingFor,
    BackupStatus backups,
    SiteJson site,
    Map<String, String> overrides,
    List<String> survives,
    List<StatusSnapshot.LastCheck> verifications,
    boolean isReady,
    List<String> missing,
    List<Problem> problems)
    implements Document {
  private static final Set<ProblemCode> WARNINGS =
      Set.of(
          ProblemCode.CONFIGURATION,
          ProblemCode.CERTIFICATE_EXPIRING,
          ProblemCode.CERTIFICATE_EXPIRED);

  record ShardJson(
      String name,
      String slots,
      long epoch,
      Address master,
      List<Address> replicas,
      long offset,
      List<Long> lag,
      long bytes,
      long commandsPerSecond)
      implements Document {}

  record ProcessJson(
      ProcessRole role,
      String name,
      long pid,
      boolean isAlive,
      Address address,
      Optional<Address> http,
      String release,
      String membership,
      long membershipMs,
      String zone,
      Optional<Long> certificateDaysLeft)
      implements Document {}

  record SiteJson(
      SiteRole role,
      long term,
      long cutMs,
      long lagMs,
      long delaySeconds,
      String error,
      List<Standby> standbys)
      implements Document {}

  static StatusJson of(StatusSnapshot status) {
    ClusterView view = status.view();
    ClusterDocument document = view.document();
    SiteStatus site = status.site();
    return new StatusJson(
        view.proxy(),
        view.inventory().sentinels(),
        view.shards().stream().map(StatusJson::shard).toList(),
        document.placementRules(),
        document.moves(),
        view.inventory().processes().stream().map(it -> process(it, view)).toList(),
        document.zones(),
        document.zoneWarnings(),
        status.problems().stream()
            .filter(it -> WARNINGS.contains(it.code()) && !status.obstacles().contains(it))
            .map(Problem::sentence)
            .toList(),
        view.group().voters().stream().map(it -> it.control().toString()).toList(),
        document.recovery().dataLosses(),
        view.upgrade().map(it -> it.featureLevel().number()),
        document.upgrade().isHeld(),
        view.upgrade().map(UpgradeView::isRollbackPossible),
        view.upgrade().map(UpgradeView::waitingFor).orElse(List.of()),
        status.backups(),
        new SiteJson(
            site.role(),
            site.term(),
            site.cutMs(),
            site.lagMs(),
            site.delaySeconds(),
            site.error(),
            site.health().standbys()),
        status.overrides(),
        status.survives(),
        status.verifications(),
        status.obstacles().isEmpty(),
        Problem.sentences(status.obstacles()),
        status.problems());
  }

  private static ShardJson shard(ShardView shard) {
    return new ShardJson(
        shard.name(),
        shard.slots(),
        shard.epoch(),
        shard.master().address(),
        shard.replicas().stream().map(CopyInfo::address).toList(),
        shard.master().offsetBytes(),
        shard.replicas().stream().map(shard::lagBytes).toList(),
        shard.dataBytes(),
        shard.commandsPerSecond());
  }

  private static ProcessJson process(Entry process, ClusterView view) {
    MemberView member = view.member(process);
    return new ProcessJson(
        process.role(),
        process.name(),
        process.pid(),
        process.isAlive(),
        process.address(),
        process.http(),
        member.release(),
        member.state(),
        member.forMs(),
        view.zoneOf(process.name()).map(ZoneView::name).orElse(member.zone()),
        Optional.ofNullable(view.certificateDays().get(process.name())));
  }
}
