package io.vedette.tests.simulation.invariant;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.SentPeerMessage;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks that each message of two-phase commit would still be true after its sender's failover. */
final class TransactionInvariants {
  /** Loading the files is slow. */
  private static final int CLAIMS_PER_DISK_CHECK = 50;

  private record Inquiry(String id, long receiverIncarnation) {}

  private final Set<String> decided = new HashSet<>();

  /** For each transaction, the incarnation of the process that has run it. */
  private final Map<String, Long> coordinators = new HashMap<>();

  /** The progress of a process that has not run a transaction, before it was asked about it. */
  private final Map<Inquiry, ReplicationProgress> inquiries = new HashMap<>();

  private int claims;

  /** A process can be paused between a decision and its message. */
  private static boolean hasJustResumed(SimProcess process) {
    return process.network().lastImpairedMs(process, process) >= process.scheduler().nowMs() - 1;
  }

  void onSent(ProtocolEvent event, SentPeerMessage sent, Supplier<ShardCopies> inspection) {
    switch (sent.message()) {
      case PeerMessage.Request request ->
          coordinators.put(request.id(), event.sender().incarnation());
      case PeerMessage.Inquire inquire ->
          onInquiry(event.receiver(), sent.to(), inquire.id(), inspection.get());
      case PeerMessage.Abort abort -> checkAbort(event, sent.to(), abort.id(), inspection.get());
      default -> checkClaim(event, sent, inspection);
    }
  }

  private void onInquiry(SimProcess receiver, Endpoint to, String id, ShardCopies copies) {
    if (coordinators.getOrDefault(id, 0L) != receiver.incarnation()) {
      copies
          .at(to)
          .ifPresent(copy ->
              inquiries.putIfAbsent(new Inquiry(id, receiver.incarnation()), copy.progress()));
    }
  }

  private void checkAbort(ProtocolEvent event, Endpoint to, String id, ShardCopies copies) {
    decided.add(id);
    Optional<String> receiver = copies.at(to).map(CopyInspector::shard);
    ReplicationProgress asked = inquiries.get(new Inquiry(id, event.sender().incarnation()));
    for (CopyInspector copy : copies.electable(event.shard())) {
      // A participant that has only read is not in the commit record, and may get an abort.
      require(
          receiver.filter(shard -> copy.isCommitting(id, shard)).isEmpty(),
          "%s for %s contradicts the commit record of %s, which could be elected",
          event,
          id,
          copy);
      // The absence of a record proves nothing until a majority follows the new master.
      require(
          asked == null || copy.progress().isAheadOf(asked),
          "%s for %s is sent although %s, which could be elected, has nothing that was logged after the inquiry",
          event,
          id,
          copy);
    }
  }

  private void checkClaim(
      ProtocolEvent event, SentPeerMessage sent, Supplier<ShardCopies> inspection) {
    PeerMessage message = sent.message();
    String id = message.id();
    Predicate<CopyInspector> claim =
        switch (message) {
          // A successor drops the lock and the commit record once the decision is delivered.
          case PeerMessage.Voted _ when !decided.contains(id) -> copy -> copy.hasLock(id);
          case PeerMessage.Commit _ when !decided.contains(id) -> copy -> copy.hasCommitRecord(id);
          case PeerMessage.Acknowledged _ -> copy -> !copy.hasLock(id);
          default -> null;
        };
    if (claim == null && !(message instanceof PeerMessage.Voted)) {
      return;
    }
    if (message instanceof PeerMessage.Commit) {
      decided.add(id);
    }
    ShardCopies copies = inspection.get();
    Optional<CopyInspector> sender =
        copies.of(event.shard()).filter(copy -> copy.node() == event.sender()).findAny();
    boolean isFirstVote = message instanceof PeerMessage.Voted && sent.isFirst();
    // A vote leaves as soon as its lock is confirmed. Other messages may be queued or repeated.
    // A vote that has waited for the handshake may have outlived the lease that it needed.
    if (message instanceof PeerMessage.Voted && !isFirstVote) {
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
      // Each sample draws random numbers, so another choice would change what the regression seeds
      // do.
      if (!isFirstVote && ++claims % CLAIMS_PER_DISK_CHECK == 0) {
        require(
            !copies.isUnsynced(event.shard(), claim),
            "%s for %s would not survive a power failure",
            event,
            id);
      }
    }
  }
}
