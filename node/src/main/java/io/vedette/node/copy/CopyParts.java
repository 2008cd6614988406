package io.vedette.node.copy;

import io.vedette.node.engine.Serving;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.part.access.AccessPart;
import io.vedette.node.part.aof.AofPart;
import io.vedette.node.part.client.ClientPart;
import io.vedette.node.part.cluster.ClusterPart;
import io.vedette.node.part.confirm.ConfirmPart;
import io.vedette.node.part.control.ControlPart;
import io.vedette.node.part.debug.DebugPart;
import io.vedette.node.part.drill.DrillPart;
import io.vedette.node.part.keyspace.KeyspacePart;
import io.vedette.node.part.loss.LossPart;
import io.vedette.node.part.memory.MemoryPart;
import io.vedette.node.part.observe.ObservePart;
import io.vedette.node.part.pubsub.PubSubPart;
import io.vedette.node.part.recovery.RecoveryPart;
import io.vedette.node.part.replication.ReplicationPart;
import io.vedette.node.part.script.ScriptPart;
import io.vedette.node.part.server.ServerPart;
import io.vedette.node.part.shutdown.ShutdownPart;
import io.vedette.node.part.slots.SlotsPart;
import io.vedette.node.part.snapshot.SnapshotPart;
import io.vedette.node.part.standalone.StandalonePart;
import io.vedette.node.part.tracking.TrackingPart;
import io.vedette.node.part.transaction.TransactionPart;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a copy consists of, in the order in which its parts join: each finds those before it. A new
 * subsystem is a folder below {@code part}, and a line here.
 */
public final class CopyParts {
  private static final List<Subsystem> DATA =
      List.of(
          KeyspacePart.SUBSYSTEM,
          AccessPart.SUBSYSTEM,
          ClientPart.SUBSYSTEM,
          ObservePart.SUBSYSTEM,
          ConfirmPart.SUBSYSTEM,
          ReplicationPart.SUBSYSTEM,
          SnapshotPart.SUBSYSTEM,
          AofPart.SUBSYSTEM,
          LossPart.SUBSYSTEM,
          RecoveryPart.SUBSYSTEM,
          DebugPart.SUBSYSTEM,
          MemoryPart.SUBSYSTEM,
          PubSubPart.SUBSYSTEM,
          TrackingPart.SUBSYSTEM,
          ShutdownPart.SUBSYSTEM);

  private static final List<Subsystem> COMMANDS =
      List.of(
          ServingState.SUBSYSTEM, Serving.SUBSYSTEM, ScriptPart.SUBSYSTEM, ServerPart.SUBSYSTEM);

  private CopyParts() {}

  /** Those of every copy. */
  static List<Subsystem> all() {
    return Stream.of(DATA, COMMANDS).flatMap(List::stream).toList();
  }

  /** What Prometheus gets of every copy's numbers. */
  public static String metrics() {
    return ofMember().stream().map(Subsystem::metrics).collect(Collectors.joining());
  }

  /** Of a server without a cluster. */
  public static List<Subsystem> ofServer() {
    return with(List.of(StandalonePart.SUBSYSTEM));
  }

  /** Of a copy whose role sentinels decide. */
  public static List<Subsystem> ofMember() {
    return with(
        List.of(
            ControlPart.SUBSYSTEM,
            SlotsPart.SUBSYSTEM,
            ClusterPart.SUBSYSTEM,
            TransactionPart.SUBSYSTEM,
            DrillPart.SUBSYSTEM,
            DatabaseConfigCommand.SUBSYSTEM));
  }

  private static List<Subsystem> with(List<Subsystem> own) {
    return Stream.of(DATA, own, COMMANDS).flatMap(List::stream).toList();
  }
}
