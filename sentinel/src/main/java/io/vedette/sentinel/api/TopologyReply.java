package io.vedette.sentinel.api;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.Notices;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.monitor.KnownMember;
import io.vedette.sentinel.view.MoveView;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.sentinel.view.ZoneReport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the reply to SENTINEL TOPOLOGY, a Vedette extension that returns the committed topology
 * and the known processes.
 *
 * <p>The reply is a map of {@code epoch}, {@code revision}, {@code shards}, {@code processes},
 * {@code moves}, {@code disk}, {@code members}, {@code zones}, {@code zone-warnings}, {@code
 * recovery}, {@code sentinels}, {@code upgrade}, {@code placement-rules} and {@code
 * misplaced-keys}. {@code disk} is {@code ok} or the reason why this sentinel cannot vote. Maps are
 * flat arrays in RESP2.
 *
 * <ul>
 *   <li>A shard has {@code name slots epoch master replicas bytes commands-per-second}. The last
 *       two are -1 until the master reports them. Each copy is a map of {@code node ip port control
 *       voter}.
 *   <li>A process has {@code role name pid ip port control alive silent-ms release feature-level
 *       membership membership-ms zone warnings certificate-days}. {@code alive} means that this
 *       sentinel receives its messages, and {@code silent-ms} is how long it has not answered this
 *       sentinel. {@code membership} is its {@linkplain io.vedette.control.MemberState membership
 *       state}, and {@code membership-ms} tells how long it has had that state.
 *   <li>A current or former member has {@code roles name control release membership membership-ms
 *       zone}.
 *   <li>A slot migration has {@code slots from to phase keys expected-keys trouble}.
 *   <li>A zone has {@code name processes shards-at-risk quorum-at-risk shards-without-majority
 *       serves-without-sentinels}; see {@link ZoneReport}.
 *   <li>{@code recovery} has {@code findings data-losses blocked offered-topology silent-nodes};
 *       see {@link RecoveryView}. A blocked shard has {@code name has-master cut-off-master
 *       copies}, and each of its copies {@code node state voter data-epoch offset lost-bytes}. The
 *       epoch and offset are -1 if unknown.
 *   <li>{@code sentinels} has {@code voters has-majority findings warnings}; see {@link GroupView}.
 *       A voter has {@code name control}.
 *   <li>{@code upgrade} has {@code feature-level supported-level held holds waiting-for
 *       missing-defaults}.
 *   <li>Each list {@code findings} is a {@link ProblemsReply}.
 * </ul>
 */
final class TopologyReply {
  private final Map<Endpoint, Long> silentPeers;
  private final Endpoint self;
  private final List<String> ownWarnings;
  private final long nowMs;
  private final ReplyBuffer out;

  /**
   * @param silentPeers control addresses that do not answer, and for how long
   * @param nowMs the sentinel's monotonic clock
   */
  TopologyReply(
      Map<Endpoint, Long> silentPeers,
      Endpoint self,
      List<String> ownWarnings,
      long nowMs,
      ReplyBuffer out) {
    this.ownWarnings = ownWarnings;
    this.self = self;
    this.silentPeers = silentPeers;
    this.nowMs = nowMs;
    this.out = out;
  }

  void write(SentinelViews views) {
    Topology topology = views.topology();
    out.map(15);
    field("epoch", topology.version().epoch());
    field("revision", topology.version().revision());
    out.bulk("shards");
    out.array(topology.shards().size());
    topology.shards().forEach(shard -> shard(shard, views.weight(shard.name())));
    out.bulk("processes");
    out.array(views.processes().size());
    views.processes().forEach(process -> process(process));
    out.bulk("moves");
    out.array(views.moves().size());
    views.moves().forEach(move -> move(move));
    field("disk", views.diskStall().isEmpty() ? "ok" : "stalled, " + views.diskStall());
    out.bulk("members");
    out.array(views.members().size());
    views.members().forEach(member -> member(member));
    ZoneReport zones = views.zones();
    out.bulk("zones");
    out.array(zones.zones().size());
    zones.zones().forEach(zone -> zone(zone));
    list("zone-warnings", zones.warnings());
    out.bulk("recovery");
    recovery(views.recovery());
    out.bulk("sentinels");
    group(views.group());
    out.bulk("upgrade");
    upgrade(topology, views.group());
    list("placement-rules", topology.placement().rules());
    field("misplaced-keys", views.keyCheck().misplacedKeys());
    field("checked-database-id", DatabaseCheck.of(topology).databaseId());
  }

  private void upgrade(Topology topology, GroupView report) {
    SentinelGroup group = topology.sentinels();
    out.map(7);
    field("feature-level", group.featureLevel().number());
    field("supported-level", FeatureLevel.SUPPORTED.number());
    field("held", group.isUpgradeHeld() ? 1 : 0);
    field("holds", group.upgradeHolds());
    list("waiting-for", report.upgradeObstacles());
    Map<String, Integer> defaults = AgreedSetting.missingDefaults(group);
    out.bulk("missing-defaults");
    out.map(defaults.size());
    defaults.forEach((directive, value) -> field(directive, value));
    field("accepts-foreign-keys", topology.acceptsForeignKeys() ? 1 : 0);
  }

  private void group(GroupView report) {
    out.map(4);
    out.bulk("voters");
    out.array(report.voters().size());
    for (SentinelGroup.Member voter : report.voters()) {
      out.map(2);
      field("name", voter.name());
      field("control", voter.control().toString());
    }
    field("has-majority", report.hasMajority() ? 1 : 0);
    problems(report.findings());
    list("warnings", report.warnings());
  }

  private void recovery(RecoveryView report) {
    out.map(5);
    problems(report.findings());
    list("data-losses", report.dataLosses());
    out.bulk("blocked");
    out.array(report.blocked().size());
    for (RecoveryView.BlockedShard shard : report.blocked()) {
      out.map(4);
      field("name", shard.name());
      field("has-master", shard.hasMaster() ? 1 : 0);
      field("cut-off-master", shard.cutOffMaster());
      out.bulk("copies");
      out.array(shard.copies().size());
      shard.copies().forEach(this::holding);
    }
    field("offered-topology", report.offeredTopology());
    list("silent-nodes", report.silentNodes());
  }

  private void problems(List<Problem> findings) {
    out.bulk("findings");
    ProblemsReply.write(findings, out);
  }

  private void holding(RecoveryView.Holding copy) {
    out.map(6);
    field("node", copy.node());
    field("state", copy.state());
    field("voter", copy.isVoter() ? 1 : 0);
    field("data-epoch", copy.dataEpoch());
    field("offset", copy.offsetBytes());
    field("lost-bytes", copy.lostBytes());
  }

  private void zone(ZoneView zone) {
    out.map(6);
    field("name", zone.name());
    list("processes", zone.processes());
    list("shards-at-risk", zone.shardsAtRisk());
    field("quorum-at-risk", zone.isQuorumAtRisk() ? 1 : 0);
    list("shards-without-majority", zone.shardsWithoutMajority());
    field("serves-without-sentinels", zone.servesWithoutSentinels() ? 1 : 0);
  }

  private void shard(Shard shard, Optional<CopyWeight> weight) {
    out.map(7);
    field("name", shard.name());
    field("slots", shard.slots().toString());
    field("epoch", shard.epoch());
    out.bulk("master");
    copy(shard, shard.masterCopy());
    out.bulk("replicas");
    out.array(shard.replicas().size());
    shard.replicas().forEach(replica -> copy(shard, replica));
    field("bytes", weight.map(CopyWeight::dataBytes).orElse(-1L));
    field("commands-per-second", weight.map(CopyWeight::commandsPerSecond).orElse(-1L));
  }

  private void move(MoveView view) {
    out.map(7);
    field("slots", view.move().slots().toString());
    field("from", view.move().from());
    field("to", view.move().to());
    field("phase", view.move().phase().name().toLowerCase(Locale.ROOT));
    field("keys", view.keys());
    field("expected-keys", view.expectedKeys());
    field("trouble", view.problemReason());
  }

  private void copy(Shard shard, CopyLocation copy) {
    out.map(5);
    field("node", copy.node());
    field("ip", copy.endpoint().host());
    field("port", copy.endpoint().port());
    field("control", copy.control().toString());
    field("voter", shard.voters().contains(copy.node()) ? 1 : 0);
  }

  private void process(ProcessView process) {
    Notices notices =
        process.control().equals(self) ? Notices.ofProcess(ownWarnings) : process.notices();
    out.map(15);
    field("role", process.role().name().toLowerCase(Locale.ROOT));
    field("name", process.name());
    field("pid", process.pid());
    field("ip", process.endpoint().host());
    field("port", process.endpoint().port());
    field("control", process.control().toString());
    field("alive", process.alive() ? 1 : 0);
    field("silent-ms", silentPeers.getOrDefault(process.control(), 0L));
    field("release", process.release());
    field("feature-level", notices.release().featureLevel().number());
    membership(process.member());
    field("zone", process.zone());
    list("warnings", notices.warnings());
    out.bulk("certificate-days");
    notices.certificateDays().ifPresentOrElse(out::integer, out::nullBulk);
  }

  private void member(KnownMember member) {
    out.map(7);
    out.bulk("roles");
    out.array(member.attributes().roles().size());
    member.attributes().roles().forEach(role -> out.bulk(role.actorName()));
    field("name", member.attributes().name());
    field("control", member.control().toString());
    field("release", member.release());
    membership(Optional.of(member));
    field("zone", member.attributes().zone());
  }

  private void membership(Optional<KnownMember> member) {
    field("membership", member.map(known -> known.state().text()).orElse("none"));
    field("membership-ms", member.map(known -> Math.max(0, nowMs - known.sinceMs())).orElse(0L));
  }

  private void list(String name, List<String> values) {
    out.bulk(name);
    out.array(values.size());
    values.forEach(value -> out.bulk(value));
  }

  private void field(String name, String value) {
    out.bulk(name);
    out.bulk(value);
  }

  private void field(String name, long value) {
    out.bulk(name);
    out.integer(value);
  }
}
