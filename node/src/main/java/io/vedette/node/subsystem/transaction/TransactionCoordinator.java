package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.transaction.PeerMessage.Acknowledged;
import io.vedette.node.subsystem.transaction.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.PeerMessage.Committed;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepared;
import io.vedette.node.subsystem.transaction.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.TransactionBatch.Outcome;
import io.vedette.node.subsystem.transaction.TransactionEvent.CutEnded;
import io.vedette.node.subsystem.transaction.TransactionEvent.Demoted;
import io.vedette.node.subsystem.transaction.TransactionEvent.Drain;
import io.vedette.node.subsystem.transaction.TransactionEvent.Durable;
import io.vedette.node.subsystem.transaction.TransactionEvent.Executed;
import io.vedette.node.subsystem.transaction.TransactionEvent.OwnLockGranted;
import io.vedette.node.subsystem.transaction.TransactionEvent.Received;
import io.vedette.node.subsystem.transaction.TransactionEvent.Start;
import io.vedette.node.subsystem.transaction.TransactionEvent.Tick;
import io.vedette.node.subsystem.transaction.TransactionEvent.Unreachable;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * State machine for one two-phase commit on its coordinator.
 *
 * <pre>
 * NEW --Start--> LOCKING --all locks held, no cut--> EXECUTING --complete--> COMMITTING
 * EXECUTING --keys, a query or reserved memory are missing--> LOCKING
 * LOCKING --prefetched values are too large--> NEW
 * COMMITTING --Durable--> COLLECTING --all participants have replied--> DONE
 * LOCKING, EXECUTING --refusal, timeout, handover--> DONE        aborted: no effect anywhere
 * COMMITTING, COLLECTING --timeout, demotion--> DONE             the client gets UNKNOWN
 * </pre>
 *
 * <p>A shared {@link TransactionBatch} that does not reach COMMITTING is aborted, and its members
 * start again alone, so that no client gets the error of another.
 *
 * <p>From COMMITTING on, the outcome of a writing transaction is fixed by its commit record, which
 * {@link CommitDelivery} delivers independently of this object. A read-only transaction has no
 * record and can still be retried. Confined to the shard's thread.
 */
final class TransactionCoordinator {

  /** The memory that a key takes in plans, locks and messages, beside its name and value. */
  private static final int KEY_OVERHEAD_BYTES = 100;

  /** How long a transaction that locks whole shards waits for one shard's lock. */
  private static final long WHOLE_SHARD_TIMEOUT_MS = 1_000;

  /** Enough to outlast a failover or a replica stall. Waiting commands run between attempts. */
  private static final int MAX_WHOLE_SHARD_ATTEMPTS = 3;

  /** How long the members of a batch wait for a lock that only some of them may need. */
  private static final long BATCH_TIMEOUT_MS = 300;

  private enum State {
    NEW,
    LOCKING,
    EXECUTING,
    COMMITTING,
    COLLECTING,
    DONE
  }

  private final RunningTransactions coordinator;
  private final TransactionContext context;
  private final TransactionBatch batch;
  private final Runnable lockingEnded;
  private final ClientCall call;
  private final TransactionSteps steps;
  private final KeyDiscovery undeclared;
  private final List<String> writtenShards = new ArrayList<>();

  /** The participants whose reply is outstanding. */
  private final Set<String> awaited = new LinkedHashSet<>();

  private final MemoryReservation memory;
  private State state = State.NEW;
  private String id;
  private TransactionPlan plan;
  private TransactionLocks locks;
  private LocalExecution execution;

  /**
   * The Unix time at which a transaction with watched keys executes; others use the current time.
   * It precedes every check of those keys, so a key that passed has not expired at this time.
   */
  private long attemptStartedAtMs;

  private CommitRecord.Current record;

  private long deadlineMs;
  private int timeouts;

  TransactionCoordinator(
      RunningTransactions coordinator, TransactionBatch batch, Runnable lockingEnded) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.batch = batch;
    this.lockingEnded = lockingEnded;
    this.call = batch.call();
    this.memory = new MemoryReservation(context.memory);
    this.steps = batch.steps();
    this.undeclared = new KeyDiscovery(call);
  }

  /** Handles an event. All state transitions go through this method. */
  void on(TransactionEvent event) {
    try {
      switch (state) {
        case NEW -> beginAttempt();
        case LOCKING -> whileLocking(event);
        case EXECUTING -> {
          if (event instanceof Executed) {
            onExecuted();
          }
        }
        case COMMITTING, COLLECTING -> whileCommitting(event);
        case DONE -> {}
      }
    } catch (CommandError e) {
      onRefused(e.getMessage());
    }
  }

  private void onRefused(String error) {
    boolean isTooLarge =
        error.equals(TransactionErrors.TOO_LARGE) || error.equals(MemoryReservation.REFUSAL);
    if (isTooLarge && undeclared.tryDropPrefetched()) {
      state = State.NEW;
      on(new Start());
    } else if (!isTooLarge
        && steps.isWriteOnlyByScripts()
        && TransactionErrors.mayAdmitRead(error)) {
      // Scripts often only read, so they get a second attempt as a read if writes are refused.
      locks.releaseExcept(List.of());
      finish();
      coordinator.restartAsRead(call, steps, error);
    } else {
      fail(error);
    }
  }

  private void enter(State next) {
    state = next;
    long transferMs = record == null ? 0 : record.payloadBytes() / PeerLinks.MIN_BYTES_PER_MS;
    if (next == State.LOCKING && (batch.isShared() || steps.needsAllShards())) {
      deadlineMs = context.nowMs() + (batch.isShared() ? BATCH_TIMEOUT_MS : WHOLE_SHARD_TIMEOUT_MS);
    } else {
      deadlineMs = context.stepDeadlineMs() + transferMs;
    }
  }

  private void beginAttempt() {
    attemptStartedAtMs = context.copy.clock().wallMs();
    if (locks != null) {
      locks.releaseExcept(List.of());
      coordinator.unregister(id);
    }
    id = coordinator.register(this);
    locks = new TransactionLocks(context, id, batch);
    beginRound();
  }

  private void beginRound() {
    List<DatabaseKey> keys = undeclared.keys();
    plan = new TransactionPlan(steps, context.shard(), keys, call.request().watchedKeys());
    checkAdmission();
    // Moving a watched key breaks the watch, but its old shard may no longer be a participant.
    if (plan.watchedShardCount() != call.request().watchConnections()) {
      throw new CommandError(TransactionErrors.WATCH_BROKEN);
    }
    locks.beginRound(plan, steps.queries());
    lockNext();
  }

  private void checkAdmission() {
    if (call.number() != null && call.number().source().isFenced()) {
      throw new CommandError(TransactionErrors.retry("the proxy has reconnected"));
    }
    boolean isCrossShard = plan.shards().size() > (plan.shareOf(context.shard()) == null ? 0 : 1);
    String refusal = context.refusal(steps.isWrite(), isCrossShard, call.policy());
    if (refusal != null) {
      throw new CommandError(refusal);
    }
    if (context.topology().handovers() != steps.topology().handovers()) {
      throw new CommandError(TransactionErrors.retry("slots are moving"));
    }
    for (KeyQuery query : steps.queries()) {
      if (query.isCount()) {
        KeyListing.requireExactSize(context.copy.keyspace().database(query.database()));
      }
    }
  }

  private void lockNext() {
    enter(State.LOCKING);
    TransactionEvent granted = new OwnLockGranted(id);
    if (locks.requestNext(steps.topology().handovers(), () -> on(granted))) {
      return;
    }
    if (context.cuts.blocksCommits() && steps.isWrite() && !locks.participants().isEmpty()) {
      coordinator.awaitEndOfCut(id);
    } else {
      execute();
    }
  }

  private void whileLocking(TransactionEvent event) {
    switch (event) {
      case OwnLockGranted granted when granted.id().equals(id) -> {
        if (plan.shareOf(context.shard()).isWatched()
            && !context.watches.isIntact(call.request().watchToken())) {
          throw new CommandError(TransactionErrors.WATCH_BROKEN);
        }
        lockNext();
      }
      case CutEnded _ -> execute();
      case Received(String shard, Prepared vote) when locks.awaits(shard) -> {
        locks.onPrepared(shard, vote);
        lockNext();
      }
      case Received(String _, Refused refused)
          when refused.error().equals(TransactionErrors.CONFLICT) ->
          beginAttempt();
      case Received(String _, Refused refused) -> onRefused(refused.error());
      case Unreachable(String shard) when locks.awaits(shard) ->
          fail(TransactionErrors.retry(shard + " is unreachable"));
      case Drain _, Demoted _ ->
          fail(TransactionErrors.retry(context.shard() + " is handing over"));
      case Tick _ when locks.awaited() == null -> {
        // All locks are held and the commit waits for a backup cut, which has its own timeout.
      }
      case Tick _ when context.nowMs() >= deadlineMs -> onLockTimeout(locks.awaited());
      default -> {}
    }
  }

  private void onLockTimeout(String shard) {
    if (!steps.needsAllShards()) {
      fail(TransactionErrors.lockTimeout(shard));
    } else if (++timeouts < MAX_WHOLE_SHARD_ATTEMPTS) {
      beginAttempt();
    } else {
      fail(TransactionErrors.shardLockTimeout(shard));
    }
  }

  private void execute() {
    long shippedBytes = ValueShipping.payloadBytes(locks.remote().values());
    if (shippedBytes > TransactionErrors.MAX_SHIPPED_BYTES) {
      throw new CommandError(TransactionErrors.TOO_LARGE);
    }
    checkAdmission();
    if (steps.isWrite() && coordinator.runner.evictAndCheckFull(shippedBytes) && needsMemory()) {
      throw new CommandError(CommandPreconditions.OOM);
    }
    if (shippedBytes == 0 && steps.all().stream().allMatch(step -> isDeletion(step.spec()))) {
      memory.allowDeletion();
    }
    memory.cover(
        ValueShipping.reservationBytes(locks.remote().values())
            + call.request().commands().length
            + (long) KEY_OVERHEAD_BYTES * locks.remote().values().size());
    enter(State.EXECUTING);
    Session proxy = call.proxy();
    Session session =
        InternalCommands.newSession(proxy.id(), proxy.remoteAddress(), proxy.localAddress());
    session.protocol(call.protocol());
    session.account(steps.actor());
    session.confirmedBy(call.policy());
    WriteStream stream = context.stream;
    long offsetBefore = stream.offset();
    context.commands.run(
        session,
        steps.runsScript(),
        () -> runSteps(session),
        () -> {
          if (execution.result().isComplete() && stream.offset() != offsetBefore) {
            writtenShards.add(context.shard());
          }
          on(new Executed());
          context.wake();
        });
  }

  private static boolean isDeletion(CommandSpec spec) {
    return spec.name().equals("del") || spec.name().equals("unlink");
  }

  private boolean needsMemory() {
    for (int i = 0; i < steps.all().size(); i++) {
      if (plan.isOnCoordinator(i) && steps.all().get(i).spec().has(CommandFlag.DENYOOM)) {
        return true;
      }
    }
    return false;
  }

  /** Runs the local steps. Unlocking this shard first is safe, since nothing else runs now. */
  private void runSteps(Session session) {
    Runnable endTiming = context.commands.startTiming(session, steps.commands());
    Lock own = context.locks.get(id);
    context.unlock(id);
    context.runAsOf(
        call.request().watchedKeys().isEmpty() ? Long.MAX_VALUE : attemptStartedAtMs,
        () -> execution = LocalExecution.run(context, session, steps, plan, locks, memory));
    if (!execution.result().isComplete()) {
      locks.relockOwn(own, execution.writtenKeys());
    } else if (steps.isWrite() && !execution.operations().isEmpty()) {
      Map<String, byte[]> operations = new LinkedHashMap<>();
      execution
          .operations()
          .forEach((shard, list) -> operations.put(shard, Operation.encode(list)));
      record = new CommitRecord.Current(id, operations);
      coordinator.delivery.log(record);
    }
    if (call.number() != null
        && steps.isWrite()
        && execution.result().isComplete()
        && context.stream.log().mark().commands() > 0) {
      List<String> shards = new ArrayList<>(List.of(context.shard()));
      shards.addAll(execution.operations().keySet());
      batch.recordCommit(id, outcome(shards));
    }
    endTiming.run();
  }

  private void onExecuted() {
    if (LocalExecution.UNRESERVED.equals(execution.result().error())) {
      repeatWithMemory();
    } else if (execution.result().error() != null) {
      fail(execution.result().error());
    } else if (!execution.result().isComplete()) {
      onMissing(execution.result().missing(), execution.result().query());
    } else {
      commit();
    }
  }

  private void repeatWithMemory() {
    if (!undeclared.tryAddRound()) {
      fail(MemoryReservation.REFUSAL);
    } else {
      beginRound();
    }
  }

  private void onMissing(List<DatabaseKey> missing, KeyQuery query) {
    if (batch.isShared()) {
      split();
      return;
    }
    boolean hasNewQuery = query != null && steps.addQuery(query);
    boolean hasNewKeys = undeclared.add(missing, locks.remote().listedOnly());
    if (!hasNewKeys && !hasNewQuery) {
      fail(TransactionErrors.retry("slots are moving"));
    } else if (!undeclared.tryAddRound()) {
      fail(
          steps.queries().isEmpty()
              ? "ERR " + ProxyCommands.FOREIGN_KEY
              : KeyDiscovery.TOO_MANY_VALUES);
    } else if (missing.stream().anyMatch(key -> steps.ownerOf(key.name()).equals(context.shard()))
        || hasNewQuery && !locks.tryLockOwnShard(steps.isWrite())) {
      // A key on this shard is locked. Restart, because waiting is safe only in shard order.
      beginAttempt();
    } else {
      beginRound();
    }
  }

  private void commit() {
    enter(State.COMMITTING);
    lockingEnded.run();
    // A read lock is not durable, so every participant must confirm that it still held its lock.
    awaited.addAll(steps.isWrite() ? execution.operations().keySet() : locks.participants());
    locks.releaseExcept(awaited);
    Runnable durable =
        context.durability.afterPolicy(
            call.policy(), !writtenShards.isEmpty(), deadlineMs, () -> on(new Durable()));
    if (record != null) {
      writtenShards.addAll(awaited);
      long finished = batch.isRecorded() ? coordinator.finishedNumber() : Commit.NO_RECORD;
      coordinator.delivery.start(record, call.protocol(), call.policy(), finished, durable);
    } else if (!context.copy.state().mayAcknowledge()) {
      giveUp(context.shard() + " lost its lease");
    } else {
      durable.run();
    }
  }

  private void whileCommitting(TransactionEvent event) {
    switch (event) {
      case Durable _ -> {
        enter(State.COLLECTING);
        if (!steps.isWrite()) {
          awaited.forEach(this::finishRead);
        }
        answerIfComplete();
      }
      case Received(String shard, Committed result) when awaited.remove(shard) -> {
        Iterator<byte[]> replies = result.replies().iterator();
        for (int i = 0; i < execution.replies().length && replies.hasNext(); i++) {
          if (!plan.isOnCoordinator(i) && shard.equals(steps.all().get(i).shard())) {
            execution.replies()[i] = replies.next();
          }
        }
        answerIfComplete();
      }
      // The participant has committed, but its replies were lost with a connection or a master.
      case Received(String shard, Acknowledged _) when awaited.remove(shard) -> answerIfComplete();
      case Received(String _, Refused refused) when !steps.isWrite() -> fail(refused.error());
      case Unreachable(String shard) when !steps.isWrite() && awaited.contains(shard) ->
          giveUp(shard + " is unreachable");
      case Demoted _ -> giveUp(context.shard() + " has a new master");
      case Tick _ when context.nowMs() >= deadlineMs -> {
        if (state == State.COLLECTING && steps.isWrite()) {
          answer();
        } else {
          giveUp("replicas or disks did not confirm it in time");
        }
      }
      default -> {}
    }
  }

  private void finishRead(String shard) {
    byte[] operations = Operation.encode(execution.operations().getOrDefault(shard, List.of()));
    context.peers.send(shard, new Commit(id, false, call.protocol(), call.policy(), operations));
  }

  // ---- completion

  private void answerIfComplete() {
    if (!awaited.isEmpty()) {
      return;
    }
    if (state == State.COLLECTING) {
      answer();
    } else {
      // The client's policy is not met yet, but the commit record is about to be dropped. Without
      // it, a later master cannot ask the participants for their replies.
      batch.recordResults(outcome(writtenShards));
    }
  }

  private void answer() {
    finish();
    batch.answer(outcome(writtenShards), errorAfterExecution("a shard did not return its replies"));
  }

  private Outcome outcome(List<String> shards) {
    return new Outcome(
        execution == null ? null : execution.replies(),
        shards,
        !undeclared.isEmpty() || !steps.queries().isEmpty());
  }

  private void giveUp(String reason) {
    fail(errorAfterExecution(reason));
  }

  private String errorAfterExecution(String reason) {
    return steps.isWrite() ? TransactionErrors.unknown(reason) : TransactionErrors.retry(reason);
  }

  private void fail(String error) {
    if (batch.isShared() && (execution == null || !execution.result().isComplete())) {
      split();
      return;
    }
    if (record == null && locks != null) {
      locks.releaseExcept(List.of());
    }
    finish();
    batch.fail(outcome(writtenShards), error);
  }

  private void split() {
    locks.releaseExcept(List.of());
    finish();
    batch.members().forEach(coordinator::startAlone);
  }

  private void finish() {
    memory.release();
    state = State.DONE;
    coordinator.unregister(id);
    lockingEnded.run();
  }
}
