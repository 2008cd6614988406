package io.vedette.node.copy;

import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.subsystem.acl.AccessSubsystem;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.client.ClientSubsystem;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.control.ConditionReporter;
import io.vedette.node.subsystem.diagnostics.DiagnosticsSubsystem;
import io.vedette.node.subsystem.keyspace.KeyspaceSubsystem;
import io.vedette.node.subsystem.lostwrites.DamagedFilesSubsystem;
import io.vedette.node.subsystem.lostwrites.LostWritesSubsystem;
import io.vedette.node.subsystem.lostwrites.ReplacedFilesSubsystem;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.once.ExactlyOnceSubsystem;
import io.vedette.node.subsystem.pubsub.PubSubSubsystem;
import io.vedette.node.subsystem.reads.ReplicaReadCommands;
import io.vedette.node.subsystem.recovery.RecoverySubsystem;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.node.subsystem.script.ScriptSubsystem;
import io.vedette.node.subsystem.server.ServerSubsystem;
import io.vedette.node.subsystem.shutdown.ShutdownSubsystem;
import io.vedette.node.subsystem.slots.SlotsSubsystem;
import io.vedette.node.subsystem.snapshot.SnapshotSubsystem;
import io.vedette.node.subsystem.tracking.TrackingSubsystem;
import io.vedette.node.subsystem.transaction.TransactionSubsystem;
import io.vedette.node.subsystem.verify.VerifySubsystem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the descriptors of the subsystems that have directives or metrics, which are needed before
 * a shard copy exists. {@link CopyAssembly} creates the subsystems themselves.
 */
public final class CopySubsystems {
  private static final List<SubsystemDescriptor> DATA =
      List.of(
          KeyspaceSubsystem.DESCRIPTOR,
          AccessSubsystem.DESCRIPTOR,
          ClientSubsystem.DESCRIPTOR,
          DiagnosticsSubsystem.DESCRIPTOR,
          ConfirmSubsystem.DESCRIPTOR,
          ReplicaReadCommands.DESCRIPTOR,
          ReplicationSubsystem.DESCRIPTOR,
          SnapshotSubsystem.DESCRIPTOR,
          AofSubsystem.DESCRIPTOR,
          LostWritesSubsystem.DESCRIPTOR,
          ReplacedFilesSubsystem.DESCRIPTOR,
          DamagedFilesSubsystem.DESCRIPTOR,
          RecoverySubsystem.DESCRIPTOR,
          MemorySubsystem.DESCRIPTOR,
          PubSubSubsystem.DESCRIPTOR,
          TrackingSubsystem.DESCRIPTOR,
          ShutdownSubsystem.DESCRIPTOR);

  private static final List<SubsystemDescriptor> COMMANDS =
      List.of(CommandPipeline.DESCRIPTOR, ScriptSubsystem.DESCRIPTOR, ServerSubsystem.DESCRIPTOR);

  private static final List<SubsystemDescriptor> CLUSTER =
      List.of(
          ConditionReporter.DESCRIPTOR,
          SlotsSubsystem.DESCRIPTOR,
          TransactionSubsystem.DESCRIPTOR,
          ExactlyOnceSubsystem.DESCRIPTOR,
          VerifySubsystem.DESCRIPTOR);

  private CopySubsystems() {}

  /** Returns the descriptors that every shard copy has. */
  static List<SubsystemDescriptor> all() {
    return Stream.of(DATA, COMMANDS).flatMap(List::stream).toList();
  }

  /** Returns the Prometheus metric definitions of all subsystems. */
  public static String metrics() {
    return Stream.of(DATA, CLUSTER, COMMANDS)
        .flatMap(List::stream)
        .map(SubsystemDescriptor::metrics)
        .collect(Collectors.joining());
  }
}
