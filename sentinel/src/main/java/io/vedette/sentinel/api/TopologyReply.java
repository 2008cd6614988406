package io.vedette.sentinel.api;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.ClusterDocument.CopyEntry;
import io.vedette.protocol.status.ClusterDocument.MemberEntry;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import io.vedette.protocol.status.UpgradeView;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.monitor.KnownMember;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.sentinel.view.ZoneReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the reply to SENTINEL TOPOLOGY, a Vedette extension.
 *
 * @param silentPeers control addresses that do not answer, and for how long
 * @param nowMs the sentinel's monotonic clock
 */
record TopologyReply(
    Map<Endpoint, Long> silentPeers, Endpoint self, List<String> ownWarnings, long nowMs) {
  ClusterDocument describe(SentinelViews views) {
    Topology topology = views.topology();
    SentinelGroup group = topology.sentinels();
    ZoneReport zones = views.zones();
    return new ClusterDocument(
        topology.version().epoch(),
        topology.version().revision(),
        topology.shards().stream().map(it -> shard(it, views.weight(it.name()))).toList(),
        views.processes().stream().map(this::process).toList(),
        views.moves(),
        views.diskStall().isEmpty() ? "ok" : "stalled, " + views.diskStall(),
        views.members().stream().map(this::member).toList(),
        zones.zones(),
        zones.warnings(),
        views.recovery(),
        views.group(),
        new UpgradeView(
            group.featureLevel(),
            FeatureLevel.SUPPORTED,
            group.isUpgradeHeld(),
            group.upgradeHolds(),
            views.upgradeObstacles(),
            AgreedSetting.missingDefaults(group),
            topology.acceptsForeignKeys()),
        topology.placement().rules(),
        Optional.of(views.keyCheck().misplacedKeys()),
        topology.databaseId());
  }

  private static ShardEntry shard(Shard shard, Optional<CopyWeight> weight) {
    return new ShardEntry(
        shard.name(),
        shard.slots().toString(),
        shard.epoch(),
        copy(shard, shard.masterCopy()),
        shard.replicas().stream().map(it -> copy(shard, it)).toList(),
        weight.map(CopyWeight::dataBytes).orElse(-1L),
        weight.map(CopyWeight::commandsPerSecond).orElse(-1L));
  }

  private static CopyEntry copy(Shard shard, CopyLocation copy) {
    Endpoint at = copy.endpoint();
    boolean isVoter = shard.voters().contains(copy.node());
    return new CopyEntry(copy.node(), at.host(), at.port(), copy.control().toString(), isVoter);
  }

  private ProcessEntry process(ProcessView process) {
    Notices notices =
        process.control().equals(self) ? Notices.ofProcess(ownWarnings) : process.notices();
    return new ProcessEntry(
        process.role().actorName(),
        process.name(),
        process.pid(),
        process.endpoint().host(),
        process.endpoint().port(),
        process.control().toString(),
        process.alive(),
        silentPeers.getOrDefault(process.control(), 0L),
        process.release(),
        notices.release().featureLevel(),
        process.membership(),
        process.member().map(this::membershipMs).orElse(0L),
        process.zone(),
        notices.warnings(),
        notices.certificateDays().stream().boxed().findAny());
  }

  private MemberEntry member(KnownMember member) {
    return new MemberEntry(
        member.attributes().roles().stream().map(Role::actorName).toList(),
        member.attributes().name(),
        member.control().toString(),
        member.release(),
        member.state().text(),
        membershipMs(member),
        member.attributes().zone());
  }

  private long membershipMs(KnownMember member) {
    return Math.max(0, nowMs - member.sinceMs());
  }
}
