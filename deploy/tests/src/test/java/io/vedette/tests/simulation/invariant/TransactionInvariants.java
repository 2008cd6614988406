package io.vedette.tests.simulation.invariant;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks that each message of two-phase commit would still be true after its sender's failover. */
final class TransactionInvariants {
  /** Loading the files is slow. */
  private static final int CLAIMS_PER_DISK_CHECK = 50;

  private final Set<String> decided = new HashSet<>();
  private final Set<String> committed = new HashSet<>();
  private int claims;

  /** A process can be paused between a decision and its message. */
  private static boolean hasJustResumed(SimProcess process) {
    return process.network().lastImpairedMs(process, process) >= process.scheduler().nowMs() - 1;
  }

  void onSent(ProtocolEvent event, PeerMessage message, Supplier<ShardCopies> inspection) {
    String id = message.id();
    Predicate<CopyInspector> claim =
        switch (message) {
          // A successor drops the lock and the commit record once the decision is delivered.
          case PeerMessage.Voted _ when !decided.contains(id) -> copy -> copy.hasLock(id);
          case PeerMessage.Commit _ when !decided.contains(id) -> copy -> copy.hasCommitRecord(id);
          case PeerMessage.Acknowledged _ -> copy -> !copy.hasLock(id);
          // A participant that has only read is not in the commit record, and may get an abort.
          case PeerMessage.Abort _ when !committed.contains(id) ->
              copy -> !copy.hasCommitRecord(id);
          default -> null;
        };
    if (message instanceof PeerMessage.Commit commit && commit.isWrite()) {
      committed.add(id);
    }
    if (claim == null && !(message instanceof PeerMessage.Voted)) {
      return;
    }
    if (message instanceof PeerMessage.Commit || message instanceof PeerMessage.Abort) {
      decided.add(id);
    }
    ShardCopies copies = inspection.get();
    Optional<CopyInspector> sender =
        copies.of(event.shard()).filter(copy -> copy.node() == event.sender()).findAny();
    // A vote leaves as soon as its lock is confirmed. Other messages may be queued or repeated.
    if (message instanceof PeerMessage.Voted) {
      require(
          sender.filter(CopyInspector::mayAcknowledge).isPresent()
              || hasJustResumed(event.sender()),
          "%s for %s is sent without a lease",
          event,
          id);
    }
    // The sender may have finished the transaction since it queued the message.
    if (claim != null && sender.filter(claim).isPresent()) {
      for (CopyInspector copy : copies.electable(event.shard())) {
        require(
            claim.test(copy),
            "%s for %s is not true on %s, which could be elected",
            event,
            id,
            copy);
      }
      if (!(message instanceof PeerMessage.Abort) && ++claims % CLAIMS_PER_DISK_CHECK == 0) {
        require(
            !copies.isUnsynced(event.shard(), claim),
            "%s for %s would not survive a power failure",
            event,
            id);
      }
    }
  }
}
