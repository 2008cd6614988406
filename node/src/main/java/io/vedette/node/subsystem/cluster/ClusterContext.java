package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.DownReports;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.transport.tls.TlsDirectives;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Provides what a shard copy knows about the other copies beyond the topology: failure reports,
 * replication offsets and links. Confined to the shard's thread.
 */
final class ClusterContext implements ClusterReplies.Knowledge {
  private final ShardCopyContext copy;
  private final CopyMembership membership;
  private final Replication replication;
  private final CopyRoleController control;
  private final DownReports reports;

  ClusterContext(
      ShardCopyContext copy,
      CopyMembership membership,
      Replication replication,
      CopyRoleController control,
      DownReports reports) {
    this.copy = copy;
    this.membership = membership;
    this.replication = replication;
    this.control = control;
    this.reports = reports;
  }

  @Override
  public boolean isSelf(ClusterNode node) {
    return node.shard().name().equals(membership.shard())
        && node.name().equals(membership.node().name());
  }

  /** Returns how many sentinels report the copy as down. */
  int failureReports(ClusterNode node) {
    return reports.count(node.shard().name(), node.name(), copy.clock().monotonicMs());
  }

  @Override
  public boolean isDown(ClusterNode node) {
    return failureReports(node) >= control.sentinelMajority();
  }

  @Override
  public boolean hasSynced(ClusterNode node) {
    return isSelf(node)
        ? control.hasSynced()
        : membership.directory().hasSynced(node.shard().name(), node.name());
  }

  /** Prefers a replica's direct acknowledgement to the value relayed by the sentinels. */
  @Override
  public long offset(ClusterNode node) {
    if (isSelf(node)) {
      return replication.offset();
    }
    return replication.replicas().attached().stream()
        .filter(replica -> is(replica, node))
        .mapToLong(ReplicaProgress::appliedOffset)
        .filter(offset -> offset > 0)
        .findAny()
        .orElseGet(() -> membership.directory().offsetBytes(node.shard().name(), node.name()));
  }

  /** Returns this copy's replication connections to its master or replicas. */
  Map<ClusterNode, Session> links(ClusterMap map) {
    Map<ClusterNode, Session> links = new LinkedHashMap<>();
    for (ClusterNode node : map.nodes()) {
      if (node.isMaster() && node.shard().name().equals(membership.shard()) && !isSelf(node)) {
        copy.server().sessions().stream()
            .filter(session -> session.kind() == ClientKind.MASTER)
            .forEach(session -> links.put(node, session));
      }
      for (ReplicaProgress replica : replication.replicas().attached()) {
        Session session = is(replica, node) ? copy.server().session(replica.sessionId()) : null;
        if (session != null) {
          links.put(node, session);
        }
      }
    }
    return links;
  }

  private static boolean is(ReplicaProgress replica, ClusterNode node) {
    return replica.listeningPort() == node.location().endpoint().port()
        && replica.host().equals(node.location().endpoint().host());
  }

  @Override
  public boolean isPlain() {
    return config().get(ServerDirectives.PORT) != 0;
  }

  @Override
  public boolean isEncrypted() {
    return config().get(TlsDirectives.PORT) != 0;
  }

  private ConfigSet config() {
    return copy.settings().config();
  }
}
