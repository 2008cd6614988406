package io.vedette.tests.simulation.invariant;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.Optional;
import java.util.function.Predicate;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.tests.simulation.world.ProtocolEvent;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

/** Checks that each message of two-phase commit would still be true after its sender's failover. */
final class TransactionInvariants {
private TransactionInvariants() {}

  

/** A process can be paused between a decision and its message. */
private static boolean hasJustResumed(SimProcess process) { return process.network().lastImpairedMs(process, process) >= process.scheduler().nowMs() - 1; }

  static void onSent(ProtocolEvent event, PeerMessage message, ShardCopies copies) {
    String id = message.id();
    Predicate<CopyInspector> claim = switch (message) {
      case PeerMessage.Voted _ -> copy -> copy.hasLock(id);
      case PeerMessage.Commit _ -> copy -> copy.hasCommitRecord(id);
      case PeerMessage.Acknowledged _ -> copy -> !copy.hasLock(id);
      case PeerMessage.Abort _ -> copy -> !copy.hasCommitRecord(id);
      default -> null;
    };
    Optional<CopyInspector> sender = copies.of(event.shard()).filter(copy -> copy.node() == event.sender()).findAny();
// A vote leaves as soon as its lock is confirmed. Other messages may be queued or repeated.
if (message instanceof PeerMessage.Voted ) {
 require(sender.filter(CopyInspector::mayAcknowledge).isPresent() || hasJustResumed(event.sender()), "%s for %s is sent without a lease", event, id);
}
// The sender may have finished the transaction since it queued the message.
    if (claim != null && sender.filter(claim).isPresent()) {
      for (CopyInspector copy : copies.electable(event.shard())) {
        require(claim.test(copy), "%s for %s is not true on %s, which could be elected", event, id, copy);
      }
    }
  }
}
