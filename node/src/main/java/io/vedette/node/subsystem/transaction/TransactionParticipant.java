package io.vedette.node.subsystem.transaction;

import io.vedette.node.subsystem.transaction.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.PeerMessage.Acknowledged;
import io.vedette.node.subsystem.transaction.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.PeerMessage.Committed;
import io.vedette.node.subsystem.transaction.PeerMessage.Inquire;
import io.vedette.node.subsystem.transaction.PeerMessage.Locking;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepare;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepared;
import io.vedette.node.subsystem.transaction.PeerMessage.Refused;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.command.CommandError;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.TransactionRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The participant in two-phase commit: locks this shard's keys and applies the writes of
 * transactions that other shards coordinate.
 *
 * <pre>
 * UNKNOWN --Prepare--> QUEUED --its turn--> LOCKED --Commit, Abort--> DECIDED --applied--> UNKNOWN
 * QUEUED --Abort, coordinator unreachable, admission check fails--> UNKNOWN
 * LOCKED --no decision for a while: Inquire--> LOCKED
 * </pre>
 *
 * <p>A writing transaction's lock is recorded in the replication stream, so the next master also
 * finds it LOCKED. Only the coordinator can release it. A read lock exists only in memory; if it is
 * lost, the transaction retries. Confined to the shard's thread.
 */
final class TransactionParticipant {
  /** A lock of this age is in doubt, and the coordinator is asked at this interval. */
  private static final int INQUIRE_TICKS = 3;

  private static final int MAX_READ_LOCK_TICKS = 100;

  private enum State {
    UNKNOWN,
    QUEUED,
    LOCKED,
    DECIDED
  }

  private record Queued(String coordinator, LockQueue.Request request) {}

  /** A {@link Commit} or {@link Abort} that waits until the stream is writable. */
  private record Decision(String coordinator, PeerMessage message) {}

  private final TransactionContext context;
  private final OperationRunner runner;
  private final Map<String, Queued> queued = new LinkedHashMap<>();
  private final SequencedMap<String, Decision> decisions = new LinkedHashMap<>();

  /** When the watched keys of each locked transaction were found unchanged, in Unix time. */
  private final Map<String, Long> watchCheckedAtMs = new HashMap<>();

  private long inquiries;

  TransactionParticipant(TransactionContext context, OperationRunner runner) {
    this.context = context;
    this.runner = runner;
  }

  private State stateOf(String id) {
    if (decisions.containsKey(id)) {
      return State.DECIDED;
    }
    if (context.locks.get(id) != null) {
      return State.LOCKED;
    }
    return queued.containsKey(id) ? State.QUEUED : State.UNKNOWN;
  }

  /** Handles a coordinator's message. */
  void on(String coordinator, PeerMessage message) {
    String id = message.id();
    State state = stateOf(id);
    switch (message) {
      case Prepare prepare
          when state != (prepare.locking() == Locking.EXTEND ? State.LOCKED : State.UNKNOWN) ->
          refuse(coordinator, id, lostLock());
      case Prepare prepare when prepare.locking() == Locking.WAIT -> enqueue(coordinator, prepare);
      case Prepare prepare -> {
        if (context.locks.conflicts(prepare.scope(), lock -> !lock.id().equals(id))) {
          refuse(coordinator, id, TransactionErrors.CONFLICT);
        } else {
          prepare(coordinator, prepare);
        }
      }
      case Commit commit when !commit.isWrite() -> finishRead(coordinator, commit, state);
      // If there is no lock, the commit was already applied, and it is only acknowledged again.
      case Commit commit -> decisions.put(id, new Decision(coordinator, commit));
      case Abort _ when state == State.QUEUED -> context.queue.remove(queued.remove(id).request);
      case Abort abort when state == State.LOCKED -> {
        if (context.locks.get(id).isPrepared()) {
          decisions.put(id, new Decision(coordinator, abort));
        } else {
          release(id);
        }
      }
      default -> {
        // A repeated Abort.
      }
    }
  }

  // ---- prepare

  private void enqueue(String coordinator, Prepare prepare) {
    Runnable granted =
        () -> {
          queued.remove(prepare.id());
          prepare(coordinator, prepare);
        };
    queued.put(
        prepare.id(), new Queued(coordinator, context.queue.addLock(prepare.scope(), granted)));
  }

  private void prepare(String coordinator, Prepare prepare) {
    String id = prepare.id();
    boolean isWrite = prepare.scope().isExclusive();
    List<KeyValue> values;
    KeyListing listing;
    // Remove this transaction's lock temporarily. It would prevent the deletion of an expired key,
    // which must happen before the key is reported as absent.
    Lock held = context.locks.remove(id);
    try {
      context.copy.keyspace().advanceTo(context.copy.clock().wallMs());
      check(prepare);
      context.reserveMemory(id, prepare.commitBytes());
      values = ValueShipping.read(context, prepare);
      listing =
          prepare.queries().isEmpty()
              ? null
              : KeyListing.read(context.copy.keyspace(), prepare.queries());
    } catch (CommandError e) {
      if (held != null) {
        context.locks.put(held);
      } else {
        context.releaseMemory(id);
      }
      refuse(coordinator, id, e.getMessage());
      return;
    }
    if (!prepare.watchToken().isEmpty()) {
      watchCheckedAtMs.put(id, context.copy.keyspace().nowMs());
    }
    Lock lock = new Lock(id, coordinator, 0, prepare.scope(), isWrite);
    context.locks.put(lock);
    Prepared vote = new Prepared(id, isWrite && runner.evictAndCheckFull(0), values, listing);
    if (isWrite) {
      context.log(TransactionRecords.prepare(lock));
      context.durability.awaitMajority(() -> context.peers.send(coordinator, vote));
    } else {
      context.peers.send(coordinator, vote);
    }
  }

  private void check(Prepare prepare) {
    LockScope scope = prepare.scope();
    String refusal = context.refusal(scope.isExclusive(), true, prepare.policy());
    if (refusal != null) {
      throw new CommandError(refusal);
    }
    boolean hasSlots =
        scope.isWholeShard()
            ? prepare.handovers() == context.topology().handovers()
            : context.ownsAll(scope.keys());
    if (!hasSlots) {
      throw new CommandError(TransactionErrors.retry("slots are moving"));
    }
    if (!prepare.watchToken().isEmpty() && !context.watches.isIntact(prepare.watchToken())) {
      throw new CommandError(TransactionErrors.WATCH_BROKEN);
    }
  }

  private void refuse(String coordinator, String id, String error) {
    context.peers.send(coordinator, new Refused(id, error));
  }

  private String lostLock() {
    return TransactionErrors.retry(context.shard() + " has lost a lock");
  }

  // ---- commit and abort

  private void finishRead(String coordinator, Commit commit, State state) {
    Lock lock = context.locks.get(commit.id());
    if (state != State.LOCKED || lock.isPrepared()) {
      refuse(coordinator, commit.id(), lostLock());
    } else if (!context.commands.mayRead() || !context.ownsAll(lock.scope().keys())) {
      release(commit.id());
      refuse(coordinator, commit.id(), lostLock());
    } else {
      Committed result = new Committed(commit.id(), perform(lock, commit));
      Runnable reply = () -> context.peers.send(coordinator, result);
      context.durability.afterPolicy(commit.policy(), false, context.stepDeadlineMs(), reply).run();
    }
  }

  boolean hasDecisions() {
    return !decisions.isEmpty();
  }

  /** Applies the oldest decision. The stream must be writable. */
  void applyDecision() {
    Decision decision = decisions.pollFirstEntry().getValue();
    if (decision.message instanceof Commit commit) {
      commit(decision.coordinator, commit);
    } else {
      release(decision.message.id());
    }
  }

  private void commit(String coordinator, Commit commit) {
    PeerLinks peers = context.peers;
    Acknowledged acknowledged = new Acknowledged(commit.id());
    Lock lock = context.locks.get(commit.id());
    if (lock == null) {
      context.logBarrier();
      Optional<Committed> repeated =
          runner.recorded.find(commit).map(replies -> new Committed(commit.id(), replies));
      context.durability.awaitMajority(
          () -> {
            repeated.ifPresent(result -> peers.send(coordinator, result));
            peers.send(coordinator, acknowledged);
          });
      return;
    }
    Committed result = new Committed(commit.id(), perform(lock, commit));
    if (commit.policy() == ConfirmPolicy.NO && !context.copy.state().holdsReplies()) {
      peers.send(coordinator, result);
      context.durability.awaitMajorityLazily(() -> peers.sendLazily(coordinator, acknowledged));
    } else {
      // Reply only when the commit is durable. Otherwise, a new master could run the commands
      // again, and SPOP or XADD would give other results.
      Runnable reply =
          () -> {
            peers.send(coordinator, result);
            peers.send(coordinator, acknowledged);
          };
      context.durability.awaitMajority(
          context.durability.afterPolicy(commit.policy(), true, context.stepDeadlineMs(), reply));
    }
  }

  /**
   * Performs a commit. Expiry uses the time at which its watched keys were checked, so that a key
   * that was live then does not expire before the commands run.
   */
  private List<byte[]> perform(Lock lock, Commit commit) {
    Long checkedAtMs = watchCheckedAtMs.remove(lock.id());
    return runner.commit(lock, commit, checkedAtMs == null ? Long.MAX_VALUE : checkedAtMs);
  }

  private void release(String id) {
    watchCheckedAtMs.remove(id);
    context.unlock(id);
    context.commands.serveBlocked();
  }

  // ---- recovery

  /** Asks about in-doubt transactions. */
  void tick() {
    for (Lock lock : locksOfOthers()) {
      if (context.topology().shard(lock.coordinator()).isEmpty()) {
        // The coordinator's shard was removed, which requires that it has no commit record left.
        // The transaction therefore did not commit.
        if (context.commands.mayWrite()) {
          on(lock.coordinator(), new Abort(lock.id()));
        }
      } else if (!lock.isPrepared() && lock.ageTicks() >= MAX_READ_LOCK_TICKS) {
        release(lock.id());
      } else if (lock.ageTicks() % INQUIRE_TICKS == 0 && stateOf(lock.id()) == State.LOCKED) {
        inquiries++;
        context.peers.send(lock.coordinator(), new Inquire(lock.id()));
      }
    }
  }

  private List<Lock> locksOfOthers() {
    return context.locks.all().stream()
        .filter(lock -> !lock.coordinator().equals(context.shard()))
        .toList();
  }

  /** Drops a coordinator's transactions, except those that are prepared. */
  void onUnreachable(String coordinator) {
    refuseQueued(
        coordinator::equals, TransactionErrors.retry(context.shard() + " lost its connection"));
    locksOfOthers().stream()
        .filter(lock -> !lock.isPrepared() && lock.coordinator().equals(coordinator))
        .forEach(lock -> release(lock.id()));
  }

  /** Refuses the waiting transactions of the selected coordinators. */
  void refuseQueued(Predicate<String> coordinators, String error) {
    for (String id : new ArrayList<>(queued.keySet())) {
      if (coordinators.test(queued.get(id).coordinator)) {
        Queued waiting = queued.remove(id);
        context.queue.remove(waiting.request);
        refuse(waiting.coordinator, id, error);
      }
    }
  }

  /** Forgets everything that is not in the replication stream: this copy is no longer master. */
  void reset() {
    queued.values().forEach(waiting -> context.queue.remove(waiting.request));
    queued.clear();
    decisions.clear();
    watchCheckedAtMs.clear();
    context.releaseAllMemory();
    List.copyOf(context.locks.all()).stream()
        .filter(lock -> !lock.isPrepared())
        .forEach(lock -> context.unlock(lock.id()));
  }

  /** Returns how often a coordinator had to be asked for its decision. */
  long inquiries() {
    return inquiries;
  }
}
