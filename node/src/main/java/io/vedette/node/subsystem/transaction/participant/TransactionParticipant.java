package io.vedette.node.subsystem.transaction.participant;

import io.vedette.node.subsystem.transaction.common.OperationRunner;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.Action;
import io.vedette.node.subsystem.transaction.message.Action.Execute;
import io.vedette.node.subsystem.transaction.message.ActionResult;
import io.vedette.node.subsystem.transaction.message.ActionResult.None;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Acknowledged;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Barrier;
import io.vedette.node.subsystem.transaction.message.PeerMessage.BarrierPassed;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Blocked;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Committed;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Inquire;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LockRequest;
import io.vedette.node.subsystem.transaction.message.PeerMessage.MessagesQueued;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Request;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Response;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Running;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Voted;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Wounded;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.node.subsystem.transaction.workspace.Workspace;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.Operation;
import io.vedette.store.transaction.TransactionRecords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The participant in two-phase commit: locks this shard's keys, executes commands on private
 * versions of them, and applies the effects when another shard's transaction commits.
 *
 * <pre>
 * UNKNOWN --first Request--&gt; ACTIVE &lt;--lock granted, Request for a taken lock--&gt; WAITING
 * ACTIVE, WAITING --Abort, refusal, coordinator unreachable--&gt; UNKNOWN, or IN_DOUBT if prepared
 * UNKNOWN --lock inherited from an earlier master--&gt; IN_DOUBT
 * ACTIVE, IN_DOUBT, UNKNOWN --Commit; Abort if prepared--&gt; DECIDED --applied--&gt; UNKNOWN
 * </pre>
 *
 * <p>A prepared lock is in the replication stream, so the next master inherits it, and only the
 * coordinator can release it. Private versions and other locks exist only in memory. If they are
 * lost, the next request is refused and the transaction retries. Confined to the shard's thread.
 */
public final class TransactionParticipant {

  /** A lock of this age is in doubt, and the coordinator is asked at this interval. */
  private static final int INQUIRE_TICKS = 3;

  /** A lock that is not prepared is released if its coordinator is silent for this long. */
  private static final int MAX_SILENT_TICKS = 100;

  /** The size of a response beyond which predicted commands are skipped. */
  private static final long MAX_PREDICTED_BYTES = 4L << 20;

  private enum State {
    UNKNOWN,
    WAITING,
    ACTIVE,
    IN_DOUBT,
    DECIDED
  }

  /** A transaction that this master has served since its first request. */
  private static final class Transaction {
    private final String coordinator;
    private final Workspace workspace;

    /** The requests that are not performed yet, because the first waits for a lock. */
    private final ArrayDeque<Request> requests = new ArrayDeque<>();

    private LockQueue.Request waiting;
    private int nextSequence;
    private int silentTicks;

    Transaction(String coordinator, Workspace workspace) {
      this.coordinator = coordinator;
      this.workspace = workspace;
    }
  }

  /** A {@link Commit} or {@link Abort} that waits until the stream is writable. */
  private record Decision(String coordinator, PeerMessage message) {}

  private final TransactionContext context;
  private final OperationRunner runner;
  private final Map<String, Transaction> transactions = new LinkedHashMap<>();
  private final SequencedMap<String, Decision> decisions = new LinkedHashMap<>();
  private long inquiries;

  public TransactionParticipant(TransactionContext context, OperationRunner runner) {
    this.context = context;
    this.runner = runner;
  }

  /** The state is derived, because replication adds and removes locks without this object. */
  private State stateOf(String id) {
    if (decisions.containsKey(id)) {
      return State.DECIDED;
    }
    Transaction transaction = transactions.get(id);
    if (transaction != null) {
      return transaction.waiting == null ? State.ACTIVE : State.WAITING;
    }
    return context.locks.get(id) == null ? State.UNKNOWN : State.IN_DOUBT;
  }

  /** Handles a coordinator's message. It is the one place that decides what a state accepts. */
  public void on(String coordinator, PeerMessage message) {
    String id = message.id();
    if (context.isStandbyMaster() && stateOf(id) == State.ACTIVE && context.locks.get(id) == null) {
      // A snapshot from the archive has replaced the locks.
      abandon(id);
    }
    State state = stateOf(id);
    Transaction transaction = transactions.get(id);
    if (transaction != null) {
      transaction.silentTicks = 0;
    }
    switch (message) {
      case Request request
          when state == State.UNKNOWN && request.sequence() == 0 && request.lock() != null ->
          accept(begin(coordinator, id), request);
      case Request request
          when transaction != null && request.sequence() == transaction.nextSequence ->
          accept(transaction, request);
      case Barrier barrier when state == State.ACTIVE ->
          context.passBarrier(barrier, () -> context.send(coordinator, new BarrierPassed(id)));
      case Request _, Barrier _ -> refuse(coordinator, id, lostLock());
      case Commit _, Abort _ when transaction == null && context.isStandbyMaster() ->
          refuse(coordinator, id, lostLock());
      case Commit commit when commit.isWrite() -> {
        // If there is no lock, the commit was already applied, and it is only acknowledged again.
        forget(id);
        decisions.put(id, new Decision(coordinator, commit));
      }
      case Commit commit when state == State.ACTIVE -> finishRead(coordinator, commit);
      case Commit _ -> refuse(coordinator, id, lostLock());
      case Abort _ when state != State.DECIDED -> abort(coordinator, id);
      // The refusal may have gone to the coordinator's previous master. Without it, the coordinator
      // would keep its locks until a timeout.
      case Running _ when state == State.IN_DOUBT -> refuse(coordinator, id, lostLock());
      default -> {
        // Ignore a repeated Abort message, or any other Running message.
      }
    }
  }

  // ---- requests

  private Transaction begin(String coordinator, String id) {
    Workspace workspace =
        new Workspace(key -> context.holdsLock(id, key.name()), context.memoryOf(id));
    transactions.put(id, new Transaction(coordinator, workspace));
    return transactions.get(id);
  }

  private void accept(Transaction transaction, Request request) {
    transaction.nextSequence++;
    transaction.requests.add(request);
    if (transaction.waiting == null) {
      serve(transaction, false);
    }
  }

  /**
   * Performs the queued requests until one has to wait for a lock.
   *
   * @param isGranted whether the lock queue has just granted the first one
   */
  private void serve(Transaction transaction, boolean isGranted) {
    transaction.waiting = null;
    for (boolean mayLock = isGranted; !transaction.requests.isEmpty(); mayLock = false) {
      Request request = transaction.requests.element();
      if (!mayLock && request.lock() != null && enqueueIfTaken(transaction, request)) {
        return;
      }
      transaction.requests.remove();
      try {
        perform(transaction, request);
      } catch (TransactionAbort e) {
        refuse(transaction.coordinator, request.id(), e.failure());
        return;
      }
    }
  }

  private boolean enqueueIfTaken(Transaction transaction, Request request) {
    String id = request.id();
    LockRequest lock = request.lock();
    context.queue.advanceClock(lock.timestamp());
    if (context.isFree(id, lock.timestamp(), lock.scope())) {
      return false;
    }
    transaction.waiting =
        context.queue.addLock(
            id,
            lock.timestamp(),
            lock.scope(),
            () -> serve(transaction, true),
            () -> context.send(transaction.coordinator, new Blocked(id)));
    return true;
  }

  private void perform(Transaction transaction, Request request) {
    String id = request.id();
    String coordinator = transaction.coordinator;
    context.copy.keyspace().advanceTo(context.copy.clock().wallMs());
    check(request);
    if (request.lock() != null) {
      context.lock(
          id,
          coordinator,
          request.lock().scope(),
          request.lock().timestamp(),
          () -> context.send(coordinator, new Wounded(id)));
      if (!context.outbox().isEmpty()) {
        context.send(coordinator, new MessagesQueued(id));
      }
    }
    context.memoryOf(id).cover(request.commitBytes());
    Lock lock = context.locks.get(id);
    boolean lacksMemory = lock.scope().isExclusive() && runner.evictAndCheckFull(0);
    List<ActionResult> results = performActions(transaction.workspace, request);
    Refusal writeRefusal =
        request.prepares() ? context.refusal(true, true, request.policy()) : null;
    context.send(
        coordinator,
        new Response(
            id,
            request.sequence(),
            context.queue.clock(),
            lacksMemory,
            Optional.ofNullable(writeRefusal),
            results));
    if (request.prepares() && writeRefusal == null && context.locks.get(id) != null) {
      lock.markPrepared();
      context.log(TransactionRecords.prepare(lock));
      Runnable vote = () -> context.send(coordinator, new Voted(id, request.sequence()));
      context.durability.awaitMajority(
          context.durability.afterPolicy(request.policy(), false, context.stepDeadlineMs(), vote));
    }
  }

  private void check(Request request) {
    LockRequest lock = request.lock();
    // A handover waits for the transactions that have their locks, so only new locks are refused.
    Refusal refusal =
        lock == null && context.mayRead() ? null : context.refusal(false, true, request.policy());
    if (refusal != null) {
      throw new TransactionAbort(refusal);
    }
    if (lock == null) {
      return;
    }
    boolean hasSlots =
        lock.scope().isWholeShard()
            ? lock.handovers() == context.topology().handovers()
            : context.ownsAll(lock.scope().keys());
    if (!hasSlots) {
      throw new TransactionAbort(Failure.retry("slots are moving"));
    }
    if (!lock.watchToken().isEmpty() && !context.watches.isIntact(lock.watchToken())) {
      throw new TransactionAbort(new Failure.WatchBroken());
    }
  }

  private List<ActionResult> performActions(Workspace workspace, Request request) {
    List<ActionResult> results = new ArrayList<>(request.actions().size());
    long bytes = 0;
    for (Action action : request.actions()) {
      boolean isSkipped =
          bytes > MAX_PREDICTED_BYTES && action instanceof Execute execute && execute.isPredicted();
      results.add(
          isSkipped ? new None() : context.executor().perform(workspace, action, request.timeMs()));
      bytes += results.getLast().payloadBytes();
      if (bytes > TransactionErrors.MAX_SHIPPED_BYTES) {
        throw new TransactionAbort(TransactionErrors.TOO_LARGE);
      }
    }
    return results;
  }

  private void refuse(String coordinator, String id, Failure failure) {
    abandon(id);
    context.send(coordinator, new Refused(id, failure));
  }

  private Failure lostLock() {
    return Failure.retry(context.shard() + " has lost a lock");
  }

  // ---- commit and abort

  /** Drops a transaction's private versions and queued requests. */
  private void forget(String id) {
    Transaction transaction = transactions.remove(id);
    if (transaction != null) {
      transaction.workspace.clear();
      transaction.requests.clear();
      if (transaction.waiting != null) {
        context.queue.remove(transaction.waiting);
      }
    }
  }

  /**
   * Drops a transaction's state and releases its lock. A prepared lock stays until the coordinator
   * decides.
   */
  private void abandon(String id) {
    forget(id);
    Lock lock = context.locks.get(id);
    if (lock == null || !lock.isPrepared()) {
      release(id);
    }
  }

  private void abort(String coordinator, String id) {
    abandon(id);
    if (context.locks.get(id) != null) {
      decisions.put(id, new Decision(coordinator, new Abort(id)));
    }
  }

  private void release(String id) {
    context.unlock(id);
    context.post(context.commands::serveBlocked);
  }

  private void finishRead(String coordinator, Commit commit) {
    String id = commit.id();
    if (!context.mayRead() || !context.ownsAll(context.locks.get(id).scope().keys())) {
      refuse(coordinator, id, lostLock());
      return;
    }
    Lock lock = context.locks.get(id);
    forget(id);
    if (lock.isPrepared()) {
      runner.perform(Operation.decode(commit.operations()), 0);
    } else {
      runner.commit(lock, commit);
    }
    abort(coordinator, id);
    Runnable reply = () -> context.send(coordinator, new Committed(id));
    context.durability.awaitReadable(commit.policy(), context.stepDeadlineMs(), reply);
  }

  public boolean hasDecisions() {
    return !decisions.isEmpty();
  }

  /** Applies the oldest decision. The stream must be writable. */
  public void applyDecision() {
    Decision decision = decisions.pollFirstEntry().getValue();
    if (decision.message instanceof Commit commit) {
      commit(decision.coordinator, commit);
    } else {
      release(decision.message.id());
    }
  }

  private void commit(String coordinator, Commit commit) {
    Acknowledged acknowledged = new Acknowledged(commit.id());
    Lock lock = context.locks.get(commit.id());
    if (lock == null) {
      context.logBarrier();
      context.durability.awaitMajority(() -> context.send(coordinator, acknowledged));
      return;
    }
    runner.commit(lock, commit);
    Committed result = new Committed(commit.id());
    if (commit.policy() == ConfirmPolicy.NO) {
      // The commit record is durable, so no reply depends on this shard's fsync.
      context.send(coordinator, result);
      context.durability.awaitMajorityLazily(
          () -> context.peers.sendLazily(coordinator, acknowledged));
    } else {
      Runnable reply =
          () -> {
            context.send(coordinator, result);
            context.send(coordinator, acknowledged);
          };
      context.durability.awaitMajority(
          context.durability.afterPolicy(commit.policy(), true, context.stepDeadlineMs(), reply));
    }
  }

  // ---- recovery

  /** Asks about in-doubt transactions. */
  public void tick() {
    for (Lock lock : locksOfOthers()) {

      if (context.topology().shard(lock.coordinator()).isEmpty()) {
        // The coordinator's shard was removed, which requires that it has no commit record left.
        // The transaction therefore did not commit.
        if (context.commands.mayWrite()) {
          on(lock.coordinator(), new Abort(lock.id()));
        }
      } else if (!context.peers.isBusy(lock.coordinator())) {
        inquireOrAbandon(lock);
      }
    }
  }

  private void inquireOrAbandon(Lock lock) {
    Transaction transaction = transactions.get(lock.id());
    if (transaction != null && ++transaction.silentTicks >= MAX_SILENT_TICKS) {
      abandon(lock.id());
    } else if (lock.ageTicks() % INQUIRE_TICKS == 0 && stateOf(lock.id()) != State.DECIDED) {
      inquiries++;
      context.send(lock.coordinator(), new Inquire(lock.id()));
    }
  }

  private List<Lock> locksOfOthers() {
    return context.locks.all().stream()
        .filter(lock -> !lock.coordinator().equals(context.shard()))
        .filter(lock -> !(lock.isPrepared() && context.isStandbyMaster()))
        .toList();
  }

  /** Drops a coordinator's transactions. The locks of those that are prepared stay. */
  public void onUnreachable(String coordinator) {
    refuseAll(
        transaction -> transaction.coordinator.equals(coordinator),
        context.shard() + " lost its connection");
  }

  /** Refuses the transactions that wait for a lock, because a handover waits for them. */
  public void refuseWaiting() {
    refuseAll(transaction -> transaction.waiting != null, context.shard() + " is handing over");
  }

  private void refuseAll(Predicate<Transaction> selected, String reason) {
    for (String id : List.copyOf(transactions.keySet())) {
      Transaction transaction = transactions.get(id);
      if (selected.test(transaction)) {
        refuse(transaction.coordinator, id, Failure.retry(reason));
      }
    }
  }

  /** Forgets everything that is not in the replication stream: this copy is no longer master. */
  public void reset() {
    List.copyOf(transactions.keySet()).forEach(this::forget);
    decisions.clear();
    context.releaseAllMemory();
    List.copyOf(context.locks.all()).stream()
        .filter(lock -> !lock.isPrepared())
        .forEach(lock -> context.unlock(lock.id()));
  }

  /** Returns how often a coordinator had to be asked for its decision. */
  public long inquiries() {
    return inquiries;
  }
}
