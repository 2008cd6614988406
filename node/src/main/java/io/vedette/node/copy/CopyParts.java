package io.vedette.node.copy;

import io.vedette.node.engine.Serving;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.part.access.AccessPart;
import io.vedette.node.part.aof.AofPart;
import io.vedette.node.part.client.ClientPart;
import io.vedette.node.part.confirm.ConfirmPart;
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
import io.vedette.node.part.tracking.TrackingPart;
import io.vedette.node.part.transaction.TransactionPart;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the subsystems that have directives or metrics, which are needed before a shard copy
 * exists. {@link CopyAssembly} creates the subsystems themselves.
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
          MemoryPart.SUBSYSTEM,
          PubSubPart.SUBSYSTEM,
          TrackingPart.SUBSYSTEM,
          ShutdownPart.SUBSYSTEM);

  private static final List<Subsystem> COMMANDS =
      List.of(Serving.SUBSYSTEM, ScriptPart.SUBSYSTEM, ServerPart.SUBSYSTEM);

  private static final List<Subsystem> CLUSTER =
      List.of(SlotsPart.SUBSYSTEM, TransactionPart.SUBSYSTEM);

  private CopyParts() {}

  /** Those of every copy. */
  static List<Subsystem> all() {
    return Stream.of(DATA, COMMANDS).flatMap(List::stream).toList();
  }

  /** What Prometheus gets of every copy's numbers. */
  public static String metrics() {
    return Stream.of(DATA, CLUSTER, COMMANDS)
        .flatMap(List::stream)
        .map(Subsystem::metrics)
        .collect(Collectors.joining());
  }
}
