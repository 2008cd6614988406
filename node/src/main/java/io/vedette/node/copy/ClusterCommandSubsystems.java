package io.vedette.node.copy;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.subsystem.cluster.ClusterSubsystem;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.ScriptFailover;
import io.vedette.node.subsystem.cut.CutSubsystem;
import io.vedette.node.subsystem.once.ExactlyOnceSubsystem;
import io.vedette.node.subsystem.reads.ChangeAges;
import io.vedette.node.subsystem.reads.ReplicaReadCommands;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.site.SiteSubsystem;
import io.vedette.node.subsystem.transaction.TransactionSubsystem;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import io.vedette.node.subsystem.verify.VerifySubsystem;

/** The subsystems of a cluster member that need the command path, such as two-phase commit. */
final class ClusterCommandSubsystems {
  final ClusterSubsystem redisCluster;
  final TransactionSubsystem transactions;
  final ExactlyOnceSubsystem exactlyOnce;
  final ScriptFailover scriptFailover;
  final SiteSubsystem site;
  final CutSubsystem cuts;
  final VerifySubsystem verify;

  ClusterCommandSubsystems(DataSubsystems data, ClusterRole role, CommandSubsystems path) {
    ShardCopyContext copy = data.copy;
    Replication stream = data.stream;
    ControlSubsystem control = role.control;
    control.connect(path.pipeline.blocking().proxied());
    role.slots.connect();
    ReplicaReadCommands.register(copy, control.control(), stream);
    ChangeAges.register(copy);

    redisCluster =
        new ClusterSubsystem(
            copy,
            role.membership,
            stream,
            control,
            role.slots.migrationState(),
            data.pubSub.pubSub());
    InternalCommands internal =
        new InternalCommands(
            copy, path.core, path.pipeline, stream, data.clients.pause(), path.scheduler);
    PeerConnector peers =
        data.adapters
            .peers()
            .orElseGet(() -> TransactionSubsystem.connector(copy, data.environment.dialer()));
    transactions =
        new TransactionSubsystem(
            copy,
            role.membership.shard(),
            stream,
            data.confirm,
            data.memory.limit(),
            path.isolation,
            internal,
            path.cutHolds,
            peers,
            peer ->
                !control.control().hasOnlyReplicaLease(copy.clock().leaseMs())
                    && control
                            .downReports()
                            .count(peer.name(), peer.master(), copy.clock().monotonicMs())
                        == 0,
            () -> control.control().role() == CopyRole.MASTER);
    control.setExpectsMessages(transactions::expectsMessages);
    exactlyOnce = new ExactlyOnceSubsystem(copy, internal);
    scriptFailover = new ScriptFailover(copy, role.membership, path.scheduler, control, stream);
    site = new SiteSubsystem(copy, control.control(), stream, data.memory.limit()::dataPercent);
    cuts =
        new CutSubsystem(
            copy,
            path.cutHolds,
            stream,
            data.confirm,
            role.slots.migrationState(),
            internal,
            data.replication.snapshots()::isTaken);
    verify =
        new VerifySubsystem(
            copy,
            role.membership,
            data.environment.host(),
            data.environment.descriptor().directory(),
            data.replication,
            data.aof,
            data.memory.limit()::checkShortage,
            data.preservation.disk());
    control.onVerifyReport(verify::onReport);
    control.onTopology(topology -> {
      verify.onTopology(topology);
      path.script.onTopology(topology);
      cuts.onTopology(topology);
      transactions.onTopology(topology);
    });
  }
}
