package io.vedette.node.copy;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.subsystem.acl.AccessSubsystem;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.client.ClientSubsystem;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.debug.DebugSubsystem;
import io.vedette.node.subsystem.diagnostics.DiagnosticsSubsystem;
import io.vedette.node.subsystem.keyspace.KeyspaceSubsystem;
import io.vedette.node.subsystem.lostwrites.LostWritesSubsystem;
import io.vedette.node.subsystem.lostwrites.PreservationQueue;
import io.vedette.node.subsystem.lostwrites.ReplacedFilesSubsystem;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.pubsub.PubSubSubsystem;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.recovery.RecoverySubsystem;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.node.subsystem.shutdown.ShutdownSubsystem;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.node.subsystem.snapshot.SnapshotSubsystem;
import io.vedette.node.subsystem.tracking.TrackingSubsystem;
import java.util.function.Supplier;

/** The subsystems that keep a copy's keys, clients, replication stream, files and memory. */
final class DataSubsystems {
  final ShardCopyContext copy;
  final CopyEnvironment environment;
  final CopyAdapters adapters;
  final KeyspaceSubsystem keyspace;
  final AccessSubsystem access;
  final ClientSubsystem clients;
  final DiagnosticsSubsystem diagnostics;
  final ConfirmSubsystem confirm;
  final ReplicationSubsystem replication;
  final Replication stream;
  final SnapshotSubsystem snapshot;
  final AofSubsystem aof;
  final PreservationQueue preservation;
  final LostWritesSubsystem lostWrites;
  final ReplacedFilesSubsystem replacedFiles;
  final RecoverySubsystem recovery;
  final MemorySubsystem memory;
  final DebugSubsystem debug;
  final PubSubSubsystem pubSub;
  final TrackingSubsystem tracking;
  final ShutdownSubsystem shutdown;

  DataSubsystems(
      ShardCopyContext copy,
      CopyEnvironment environment,
      CopyAdapters adapters,
      Supplier<CommandSubsystems> path) {
    this.copy = copy;
    this.environment = environment;
    this.adapters = adapters;
    CopyDescriptor descriptor = environment.descriptor();

    keyspace = new KeyspaceSubsystem(copy);
    access =
        new AccessSubsystem(
            copy, environment.port(), environment.userReplication(), () -> path.get().slotGuard);
    clients =
        new ClientSubsystem(
            copy, environment.port(), () -> path.get().pipeline.blocking().clients());
    diagnostics =
        new DiagnosticsSubsystem(
            copy,
            environment.membership().map(CopyMembership::shard).orElse(""),
            environment.host()::onIncident);
    confirm = new ConfirmSubsystem(copy);

    replication =
        new ReplicationSubsystem(
            copy, descriptor, diagnostics.recorder(), environment.dialer(), adapters.replication());
    stream = replication.replication();
    snapshot =
        new SnapshotSubsystem(
            copy, descriptor, stream, replication.snapshots(), adapters.snapshotFiles());
    FileSnapshots snapshots = snapshot.snapshots();
    RdbSaver saves = snapshot.saver();
    aof =
        new AofSubsystem(
            copy, descriptor, stream, snapshots, adapters.aofFiles(), adapters.guardsFiles());
    AppendOnlyFile appendOnly = aof.appendOnly();
    preservation = new PreservationQueue(copy, snapshots, adapters.preservation());
    lostWrites = new LostWritesSubsystem(copy, descriptor, stream, aof, preservation);
    replacedFiles = new ReplacedFilesSubsystem(copy, descriptor, stream, saves, aof, preservation);
    recovery = new RecoverySubsystem(copy, descriptor, environment.host(), adapters.loader());
    recovery.setFileLock(aof::lockFiles);
    LoadingState loading = recovery.loading();

    memory =
        new MemorySubsystem(
            copy,
            environment.memory(),
            environment.process(),
            stream,
            appendOnly,
            () -> path.get().scheduler.isPaused());
    debug =
        new DebugSubsystem(copy, descriptor, stream, loading, saves, appendOnly, memory.limit());
    pubSub = new PubSubSubsystem(copy);
    tracking = new TrackingSubsystem(copy, descriptor);
    shutdown =
        new ShutdownSubsystem(
            copy, stream, appendOnly, snapshots, saves, loading, environment.shutdowns());
  }

  /** Gives the subsystems their dependencies on those that were created after them. */
  void connect(ScriptScheduler scheduler) {
    MaxMemoryEnforcer limit = memory.limit();
    FileSnapshots snapshots = snapshot.snapshots();
    confirm.connect(stream, aof.appendOnly(), aof::confirms);
    replication.connect(scheduler, snapshot.saver(), aof);
    stream.replicaRole().limitFullResyncs(limit, recovery);
    stream.replicas().freeMemory(limit::freeBytes);
    snapshots.setMemoryShortage(limit::checkShortage);
    limit.connectSnapshots(
        () -> snapshots.memoryBytes() + stream.replicas().unsentSnapshotBytes(),
        stream.replicas()::abortTransferForMemory);
  }
}
