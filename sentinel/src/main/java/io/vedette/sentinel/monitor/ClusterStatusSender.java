package io.vedette.sentinel.monitor;

import io.vedette.control.message.Announce;
import io.vedette.control.message.AnnouncedAddress;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ClusterStatus.CopyStatus;
import io.vedette.control.message.ClusterStatus.NodeAddress;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends {@link ClusterStatus} to the nodes that serve Redis Cluster clients. Each heartbeat of such
 * a node is answered with the full status. A changed address or sync state is pushed at once.
 *
 * <p>Nodes and copies that this sentinel cannot reach are left out, so that its stale values do not
 * replace those of other sentinels.
 */
final class ClusterStatusSender {
  private final Endpoint control;
  private final Members members;
  private final Collection<Map<String, CopyFailureDetector>> copies;

  /**
   * @param copies a live view of the monitored copies of each shard
   */
  ClusterStatusSender(
      Endpoint control, Members members, Collection<Map<String, CopyFailureDetector>> copies) {
    this.control = control;
    this.members = members;
    this.copies = copies;
  }

  /** Handles a node's heartbeat. Must be called before {@link Members} records it. */
  void onAnnounce(Announce announce, long nowMs, Outbox out) {
    NodeAddress address = addressOf(announce);
    if (!members
        .node(announce.name())
        .map(known -> addressOf(known.announce()))
        .equals(Optional.of(address))) {
      broadcast(List.of(address), List.of(), nowMs, out);
    }
    if (announce.clientAddress().isPresent()) {
      out.toNode(announce.from(), fullStatus(nowMs));
    }
  }

  void onReport(Optional<HealthReport> before, HealthReport report, long nowMs, Outbox out) {
    if (before.isEmpty() || before.get().progress().intact() != report.progress().intact()) {
      broadcast(List.of(), List.of(statusOf(report)), nowMs, out);
    }
  }

  private ClusterStatus fullStatus(long nowMs) {
    return new ClusterStatus(
        control,
        members.nodes().stream()
            .filter(node -> node.isFresh(nowMs))
            .map(node -> addressOf(node.announce()))
            .toList(),
        copies.stream()
            .flatMap(shard -> shard.values().stream())
            .filter(copy -> !copy.isDown())
            .flatMap(copy -> copy.report().stream())
            .map(ClusterStatusSender::statusOf)
            .toList());
  }

  private void broadcast(
      List<NodeAddress> nodes, List<CopyStatus> changed, long nowMs, Outbox out) {
    ClusterStatus status = new ClusterStatus(control, nodes, changed);
    for (Member node : members.nodes()) {
      if (node.isFresh(nowMs) && node.announce().clientAddress().isPresent()) {
        out.toNode(node.announce().from(), status);
      }
    }
  }

  private static NodeAddress addressOf(Announce announce) {
    return new NodeAddress(announce.name(), announce.clientAddress().orElse(AnnouncedAddress.NONE));
  }

  private static CopyStatus statusOf(HealthReport report) {
    return new CopyStatus(
        report.shard(),
        report.node(),
        report.progress().intact(),
        report.progress().appliedOffset());
  }
}
