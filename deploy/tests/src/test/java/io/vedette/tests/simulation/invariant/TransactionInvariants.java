package io.vedette.tests.simulation.invariant;
import java.util.function.Predicate;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.tests.simulation.world.ProtocolEvent;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

/** Checks that each message of two-phase commit would still be true after its sender's failover. */
final class TransactionInvariants {
  private TransactionInvariants() {}

  static void onSent(ProtocolEvent event, PeerMessage message, ShardCopies copies) {
    String id = message.id();
    Predicate<CopyInspector> claim = switch (message) {
      case PeerMessage.Voted _ -> copy -> copy.hasLock(id);
      case PeerMessage.Commit _ -> copy -> copy.hasCommitRecord(id);
      case PeerMessage.Acknowledged _ -> copy -> !copy.hasLock(id);
      case PeerMessage.Abort _ -> copy -> !copy.hasCommitRecord(id);
      default -> null;
    };
    // The sender may have finished the transaction since it queued the message.
    if (claim != null && copies.of(event.shard()).filter(copy -> copy.node() == event.sender()).anyMatch(claim)) {
      for (CopyInspector copy : copies.electable(event.shard())) {
        require(claim.test(copy), "%s for %s is not true on %s, which could be elected", event, id, copy);
      }
    }
  }
}
