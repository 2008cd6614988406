package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.Action;
import io.vedette.node.subsystem.transaction.message.Action.Apply;
import io.vedette.node.subsystem.transaction.message.Action.Reset;
import io.vedette.node.subsystem.transaction.message.ActionResult;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LockRequest;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Request;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Response;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Queues the actions for one participant, sends them in requests, and matches the responses. */
public final class RemoteBranch extends Branch {

  /**
   * A lock with up to this many keys is made durable whenever it grows. Each record repeats all
   * keys, so a larger lock is made durable only on the first request and before the commit.
   */
  private static final int MAX_EAGERLY_PREPARED_KEYS = 64;

  private static final Consumer<ActionResult> IGNORE = _ -> {};

  private final TransactionContext context;
  private final Attempt attempt;
  private final LongSupplier timeMs;
  private List<Action> actions = new ArrayList<>();
  private List<Consumer<ActionResult>> handlers = new ArrayList<>();

  /** The result handlers of each unanswered request. */
  private final ArrayDeque<List<Consumer<ActionResult>>> inFlight = new ArrayDeque<>();

  /**
   * Operations not yet applied to the participant's private versions. They are needed only if
   * another action follows.
   */
  private List<Operation> unapplied = new ArrayList<>();

  private int nextSequence;
  private int lastLockSequence;
  private int lastPrepareSequence = -1;
  private int votedSequence = -1;
  private long commandBytes;
  private long reservedBytes = MemoryReservation.FREE_BYTES;
  private Refusal writeRefusal;
  private boolean lacksMemory;

  RemoteBranch(TransactionContext context, Attempt attempt, String shard, LongSupplier timeMs) {
    super(shard, attempt.isExclusive());
    this.context = context;
    this.attempt = attempt;
    this.timeMs = timeMs;
  }

  /** Queues an action for the next request. */
  void add(Action action, Consumer<ActionResult> handler) {
    for (Operation operation : unapplied) {
      actions.add(new Apply(operation));
      handlers.add(IGNORE);
    }
    unapplied.clear();
    actions.add(action);
    handlers.add(handler);
  }

  /** Counts the arguments of a command, for which the participant must reserve memory. */
  void countCommand(long bytes) {
    commandBytes += bytes;
  }

  /** Records an operation of a command that another shard has executed. */
  void addUnapplied(Operation operation) {
    unapplied.add(operation);
  }

  @Override
  void rollBack() {
    super.rollBack();
    commandBytes = 0;
    reset();
  }

  /** Makes the participant rebuild its private versions. The branch must be idle. */
  void reset() {
    unapplied.clear();
    add(new Reset(), IGNORE);
    unapplied = operations();
  }

  @Override
  public boolean isIdle() {
    return inFlight.isEmpty() && actions.isEmpty() && !hasUnrequestedLocks();
  }

  @Override
  void flush() {
    if (!actions.isEmpty() || hasUnrequestedLocks()) {
      send(
          hasUnrequestedLocks()
              && (nextSequence == 0 || keys().size() <= MAX_EAGERLY_PREPARED_KEYS));
    }
  }

  /**
   * Asks the participant to make its lock on all keys durable and to reserve memory for the commit,
   * if it has not done so yet.
   */
  public void prepare() {
    boolean isPrepared = lastPrepareSequence >= lastLockSequence && !hasUnrequestedLocks();
    if (!isPrepared && writeRefusal == null
        || !actions.isEmpty()
        || neededBytes() > reservedBytes) {
      send(!isPrepared);
    }
  }

  private long neededBytes() {
    return Math.max(commandBytes, operationBytes());
  }

  private void send(boolean wantsVote) {
    LockScope scope = takeUnrequestedLocks();
    LockRequest lock = null;
    if (scope != null) {
      String token = isWatched && nextSequence == 0 ? attempt.call().request().watchToken() : "";
      lock = new LockRequest(scope, attempt.timestamp(), token, attempt.handovers());
      lastLockSequence = nextSequence;
    }
    boolean prepares = wantsVote && isExclusive && writeRefusal == null;
    lastPrepareSequence = prepares ? nextSequence : lastPrepareSequence;
    reservedBytes = Math.max(reservedBytes, neededBytes());
    Request request =
        new Request(
            attempt.id(),
            nextSequence++,
            timeMs.getAsLong(),
            lock,
            prepares,
            attempt.call().policy(),
            neededBytes(),
            actions);
    inFlight.add(handlers);
    actions = new ArrayList<>();
    handlers = new ArrayList<>();
    context.send(shard, request);
  }

  public void onResponse(Response response) {
    if (response.sequence() != nextSequence - inFlight.size()
        || inFlight.isEmpty()
        || inFlight.element().size() != response.results().size()) {
      throw new TransactionAbort(Failure.retry("a message of " + shard + " was lost"));
    }
    context.queue.advanceClock(response.clock());
    isBlocked = false;
    lacksMemory = response.lacksMemory();
    writeRefusal = response.writeRefusal().orElse(writeRefusal);
    Iterator<ActionResult> results = response.results().iterator();
    inFlight.remove().forEach(handler -> handler.accept(results.next()));
  }

  public void onVoted(int sequence) {
    votedSequence = Math.max(votedSequence, sequence);
  }

  /** Whether the lock on all keys survives a failover. */
  public boolean hasVoted() {
    return votedSequence >= lastLockSequence && !hasUnrequestedLocks();
  }

  /** Returns why the participant does not accept writes; null if it does. */
  public Refusal writeRefusal() {
    return writeRefusal;
  }

  public boolean lacksMemory() {
    return lacksMemory;
  }

  @Override
  public void release() {
    if (nextSequence > 0) {
      context.send(shard, new Abort(attempt.id()));
    }
  }
}
