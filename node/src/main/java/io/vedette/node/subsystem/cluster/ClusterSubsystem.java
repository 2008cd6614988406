package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.node.subsystem.pubsub.PubSub;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.slots.SlotMigrationState;

/**
 * Enables the Redis Cluster commands and cluster-wide publishing while {@code cluster-clients} is
 * on.
 */
public final class ClusterSubsystem implements Subsystem {
  public ClusterSubsystem(
      ShardCopyContext copy,
      CopyMembership membership,
      Replication replication,
      ControlSubsystem control,
      SlotMigrationState slots,
      PubSub pubSub) {
    ClusterContext clusterContext =
        new ClusterContext(copy, membership, replication, control.control(), control.downReports());
    ClusterCommands commands =
        new ClusterCommands(
            copy, membership, slots, control.control(), clusterContext, replication);
    ClusterPubSub broadcasts = new ClusterPubSub(membership, replication, slots, pubSub, control);
    CopyMaintenanceNotifier notifier = new CopyMaintenanceNotifier(copy, membership.shard(), slots);
    HandoverReports reports = new HandoverReports(copy, replication, control.control());
    control.onFenceAck(() -> {
      notifier.onFenceAck();
      reports.onFence();
    });
    copy.settings().subscribe(ClusterDirectives.CLUSTER_CLIENTS, broadcasts::follow);
    copy.settings()
        .subscribe(
            ClusterDirectives.CLUSTER_CLIENTS,
            isOn ->
                commands
                    .handlers()
                    .forEach((name, handler) ->
                        copy.commands().overrideUnsupported(name, isOn ? handler : null)));
  }
}
