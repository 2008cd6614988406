package io.vedette.node.subsystem.transaction.legacy;

import io.vedette.node.subsystem.transaction.message.Action;
import io.vedette.node.subsystem.transaction.message.Action.Fetch;
import io.vedette.node.subsystem.transaction.message.ActionResult;
import io.vedette.node.subsystem.transaction.message.ActionResult.Fetched;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Blocked;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LockRequest;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Request;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Response;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Voted;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.workspace.CommitAnnotations;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Translates between one transaction of a coordinator of release 0.5 and this shard's participant.
 */
final class LegacyCoordinator {
  private final LegacyPeers peers;
  private final String shard;
  private final String id;
  private int nextSequence;

  /** The scope of the previous prepare; null before the first. */
  private LockScope held;

  /** The prepare message that has not been answered yet; null if there is none. */
  private Prepare prepare;

  /** The answer to the prepare message, held back until the participant has voted. */
  private Prepared answer;

  /**
   * When the watched keys were checked. The commit runs its commands at this time at the latest, so
   * that a watched key cannot expire in between.
   */
  private long watchCheckedAtMs = Long.MAX_VALUE;

  LegacyCoordinator(LegacyPeers peers, String shard, String id) {
    this.peers = peers;
    this.shard = shard;
    this.id = id;
  }

  Request translate(Prepare next) {
    prepare = next;
    answer = null;
    long maxBytes = next.redirectAboveBytes() < 0 ? Long.MAX_VALUE : next.redirectAboveBytes();
    List<Action> actions = new ArrayList<>();
    next.ship().forEach((key, isType) -> actions.add(new Fetch(key, isType ? -1 : maxBytes)));
    // A lock extension must not be mistaken for a first request, because the original lock may have
    // been lost.
    int sequence = next.locking() == Prepare.Locking.EXTEND ? Math.max(1, nextSequence) : 0;
    nextSequence = sequence + 1;
    // An extension repeats the keys that are held, for which other transactions may be queued.
    Set<String> keys = new LinkedHashSet<>(next.scope().keys());
    keys.removeAll(sequence == 0 || held == null ? Set.of() : held.keys());
    boolean isHeld =
        sequence > 0
            && held != null
            && (held.isWholeShard() || keys.isEmpty() && !next.scope().isWholeShard());
    held = next.scope();
    LockRequest lock =
        isHeld
            ? null
            : new LockRequest(
                new LockScope(keys, held.isExclusive()), 0, next.watchToken(), next.handovers());
    return new Request(
        id,
        sequence,
        0,
        lock,
        next.scope().isExclusive(),
        next.policy(),
        Math.max(0, -next.redirectAboveBytes()),
        actions);
  }

  Commit translate(Commit commit) {
    List<Operation> operations = Operation.decode(commit.operations());
    if (watchCheckedAtMs == Long.MAX_VALUE || operations.isEmpty()) {
      return commit;
    }
    long timeMs = CommitAnnotations.timeMsOf(operations.getFirst());
    operations.add(
        timeMs == Long.MAX_VALUE ? 0 : 1,
        CommitAnnotations.time(Math.min(timeMs, watchCheckedAtMs)));
    return new Commit(
        id, commit.isWrite(), commit.protocol(), commit.policy(), Operation.encode(operations));
  }

  /** Handles a message of the participant that release 0.5 does not know. */
  void onReply(PeerMessage reply) {
    if (prepare == null) {
      return;
    }
    try {
      switch (reply) {
        case Response response -> onResponse(response);
        case Voted vote when answer != null && vote.sequence() == nextSequence - 1 ->
            send(answer.toMessage(id));
        case Blocked _ when prepare.locking() != Prepare.Locking.WAIT ->
            throw new TransactionAbort(new Failure.Restart());
        default -> {}
      }
    } catch (TransactionAbort e) {
      send(new Refused(id, e.failure()));
    }
  }

  private void onResponse(Response response) {
    if (response.writeRefusal().isPresent()) {
      throw new TransactionAbort(response.writeRefusal().get());
    }
    List<KeyValue> values = new ArrayList<>();
    for (ActionResult result : response.results()) {
      Fetched fetched = (Fetched) result;
      if (fetched.isStub() && !prepare.ship().get(fetched.value().key())) {
        throw new TransactionAbort(Refusal.of(ErrorCode.REDIRECT, peers.self()));
      }
      values.add(fetched.value());
    }
    Keyspace keyspace = peers.copy().keyspace();
    watchCheckedAtMs = prepare.watchToken().isEmpty() ? watchCheckedAtMs : keyspace.nowMs();
    answer = Prepared.of(response.lacksMemory(), values, keyspace, prepare.queries());
    if (!prepare.scope().isExclusive()) {
      send(answer.toMessage(id));
    }
  }

  private void send(PeerMessage message) {
    prepare = null;
    answer = null;
    peers.link().send(shard, message);
  }
}
