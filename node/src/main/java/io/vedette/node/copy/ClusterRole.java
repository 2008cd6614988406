package io.vedette.node.copy;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.control.ConditionReporter;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.role.CrashRecord;
import io.vedette.node.subsystem.control.role.CrashRecordFile;
import io.vedette.node.subsystem.control.role.RestartRecords;
import io.vedette.node.subsystem.drill.DrillSubsystem;
import io.vedette.node.subsystem.lostwrites.DamagedFilesSubsystem;
import io.vedette.node.subsystem.recovery.DataFileGuard;
import io.vedette.node.subsystem.replication.SharedBacklog;
import io.vedette.node.subsystem.slots.CommandPath;
import io.vedette.node.subsystem.slots.SlotsSubsystem;
import io.vedette.protocol.topology.SlotSet;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The subsystems through which the sentinels assign a copy its role and its slots. */
final class ClusterRole implements RoleSubsystems {
  final CopyMembership membership;
  final SharedBacklog backlog;
  final ConditionReporter conditions;
  final ControlSubsystem control;
  final SlotsSubsystem slots;
  final DamagedFilesSubsystem damagedFiles;
  final DrillSubsystem drill;
  final DatabaseConfigCommand databaseConfig;

  ClusterRole(DataSubsystems data, CopyMembership membership, Supplier<CommandSubsystems> path) {
    this.membership = membership;
    ShardCopyContext copy = data.copy;
    CopyEnvironment environment = data.environment;
    Path directory = environment.descriptor().directory();
    NodeIdentity node = membership.node();
    AppendOnlyFile appendOnly = data.aof.appendOnly();
    CommandPath commandPath = new SlotsCommandPath(path);

    backlog =
        new SharedBacklog(copy, data.stream, environment.memory().backlogs(), this::replicaCount);
    conditions =
        new ConditionReporter(
            copy,
            data.stream,
            data.confirm,
            appendOnly,
            data.snapshot.saver(),
            data.shutdown::savesOnSignal,
            () -> path.get().scheduler.overdueScript());
    CrashRecord crashRecord =
        data.adapters.crashRecord().orElseGet(() -> CrashRecordFile.open(node.name(), directory));
    control =
        new ControlSubsystem(
            copy,
            membership,
            data.replication,
            data.confirm,
            conditions,
            new RestartRecords(directory, crashRecord, data.aof, data.stream),
            data.pubSub.proxies(),
            data.access,
            environment.userReplication(),
            commandPath::isScriptPaused,
            this::slotGuard);
    slots =
        new SlotsSubsystem(
            copy,
            membership,
            data.stream,
            control,
            data.pubSub.pubSub(),
            data.diagnostics.recorder(),
            data.memory.limit(),
            environment.dialer(),
            data.adapters.imports(),
            commandPath);
    damagedFiles =
        new DamagedFilesSubsystem(
            copy,
            directory,
            environment.host(),
            data.stream.replicaRole(),
            appendOnly,
            data.preservation,
            control::followsCurrentMaster);
    guardDataFiles(data);
    drill = new DrillSubsystem(copy, appendOnly);
    databaseConfig = DatabaseConfigCommand.of(copy.commands(), copy.settings().config());
  }

  /** Keeps the copy from serving files that are damaged or belong to other slots. */
  private void guardDataFiles(DataSubsystems data) {
    NodeIdentity node = membership.node();
    DataFileGuard guard =
        new DataFileGuard(
            node.database(),
            membership.shard(),
            data.copy.keyspace(),
            data.environment.host()::fail);
    data.recovery.setGuard(guard);
    data.recovery.setDamageHandler(damagedFiles::onDamage);
    data.replication.snapshots().setShardOrigin(guard::origin);
    control.setTopologyGuard(topology ->
        guard.admit(topology)
            && topology
                .shard(membership.shard())
                .map(shard -> damagedFiles.admit(shard, node.name(), node.incarnation()))
                .orElse(true));
  }

  private int replicaCount() {
    return control.control().replicaCount();
  }

  SlotGuard slotGuard() {
    return slots.guard();
  }

  private record SlotsCommandPath(Supplier<CommandSubsystems> path) implements CommandPath {
    @Override
    public boolean isScriptPaused() {
      return path.get().scheduler.isPaused();
    }

    @Override
    public void setLeaving(SlotSet leaving) {
      path.get().pipeline.invoker().leaving(leaving);
    }

    @Override
    public void onSlotsLeft(SlotGuard guard) {
      path.get().pipeline.blocking().onSlotsLeft(guard);
    }

    @Override
    public boolean drainTransactions(SlotSet leaving) {
      return path.get().cluster.orElseThrow().transactions.drain(leaving);
    }
  }
}
