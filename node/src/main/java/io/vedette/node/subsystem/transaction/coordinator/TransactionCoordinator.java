package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.execution.Attempt;
import io.vedette.node.subsystem.transaction.execution.Branch;
import io.vedette.node.subsystem.transaction.execution.Branches;
import io.vedette.node.subsystem.transaction.execution.ClientCall;
import io.vedette.node.subsystem.transaction.execution.RemoteBranch;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.CutEnded;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Demoted;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Drain;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Durable;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Killed;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.OwnLockChanged;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Received;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Resumed;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Start;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Tick;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Unreachable;
import io.vedette.node.subsystem.transaction.execution.TransactionExecution;
import io.vedette.node.subsystem.transaction.execution.TransactionFiber;
import io.vedette.node.subsystem.transaction.execution.TransactionSteps;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Acknowledged;
import io.vedette.node.subsystem.transaction.message.PeerMessage.BarrierPassed;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Blocked;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Committed;
import io.vedette.node.subsystem.transaction.message.PeerMessage.MessagesQueued;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Response;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Voted;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Wounded;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.protocol.resp.UndeclaredKeys;
import io.vedette.runtime.state.ProtocolState;
import java.util.Comparator;

/**
 * State machine for one transaction on its coordinator.
 *
 * <pre>
 * NEW --Start--&gt; LOCKING --declared keys are locked--&gt; EXECUTING --last command--&gt; PREPARING
 * PREPARING --changes, all votes, no cut--&gt; COMMITTING --commit record is durable--&gt; COLLECTING
 * PREPARING --no changes--&gt; VALIDATING --every lock was held throughout--&gt; DONE
 * COLLECTING --participants have applied it, or the client does not wait for that--&gt; DONE
 * LOCKING, EXECUTING, PREPARING --wounded while blocked, deferred error, SCRIPT KILL--&gt; NEW
 * LOCKING, EXECUTING, PREPARING, VALIDATING --refusal, timeout, handover--&gt; DONE   no effect
 * COMMITTING --timeout, demotion--&gt; DONE                             the client gets UNKNOWN
 * </pre>
 *
 * <p>If a shared {@link TransactionBatch} fails for a reason that may concern only some members,
 * they start again alone, so that no client gets the error of another.
 *
 * <p>From COMMITTING on, the outcome is fixed by the commit record, which {@link CommitDelivery}
 * delivers independently of this object. Confined to the shard's thread.
 */
final class TransactionCoordinator {

  /** How long a transaction that locks whole shards waits for a lock or a vote. */
  private static final long WHOLE_SHARD_TIMEOUT_MS = 1_000;

  /**
   * Enough attempts to outlast a failover or a replica stall. Waiting commands run between
   * attempts.
   */
  private static final int MAX_WHOLE_SHARD_ATTEMPTS = 3;

  /**
   * How long the members of a batch without a common key wait for a lock that only some may need.
   */
  private static final long BATCH_TIMEOUT_MS = 300;

  /**
   * A batch that needs more large remote values than this is split, because it runs its scripts one
   * by one and would wait for each value.
   */
  private static final int MAX_BATCH_STUBS = 8;

  private enum State implements ProtocolState<State> {
    NEW,
    LOCKING,
    EXECUTING,
    PREPARING,
    VALIDATING,
    COMMITTING,
    COLLECTING,
    DONE;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case NEW -> next == LOCKING || next == DONE;
        case LOCKING -> next == EXECUTING || next == NEW || next == DONE;
        case EXECUTING -> next == PREPARING || next == NEW || next == DONE;
        case PREPARING -> next == VALIDATING || next == COMMITTING || next == NEW || next == DONE;
        case COMMITTING -> next == COLLECTING || next == DONE;
        case VALIDATING, COLLECTING -> next == DONE;
        case DONE -> false;
      };
    }
  }

  private final RunningTransactions coordinator;
  private final TransactionContext context;
  private final TransactionBatch batch;
  private final Runnable lockingEnded;
  private final ClientCall call;
  private final TransactionSteps steps;
  private final MemoryReservation memory;
  private final long timestamp;
  private final StepTimer timer = new StepTimer();
  private State state = State.NEW;

  private int timeouts;

  // The current attempt.
  private Attempt attempt;
  private Branches branches;
  private TransactionExecution execution;
  private TransactionCommit commit;
  private MessageBarrier barrier;
  private boolean isWounded;
  private boolean isDurable;

  /**
   * The Unix time of a transaction with watched keys. It precedes every check of those keys, so a
   * key that passed has not expired at this time.
   */
  private long attemptStartedAtMs;

  TransactionCoordinator(
      RunningTransactions coordinator, TransactionBatch batch, Runnable lockingEnded) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.batch = batch;
    this.lockingEnded = lockingEnded;
    this.call = batch.call();
    this.steps = batch.steps();
    this.memory = new MemoryReservation(context.memory);
    this.timestamp = context.nextTimestamp();
  }

  void on(TransactionEvent event) {
    if (event instanceof Tick) {
      timer.tick(
          context.nowMs(), state.compareTo(State.COMMITTING) < 0 && branches.probeParticipants());
    }
    try {
      switch (state) {
        case NEW -> beginAttempt();
        case LOCKING, EXECUTING, PREPARING -> beforeDecision(event);
        case VALIDATING -> whileValidating(event);
        case COMMITTING, COLLECTING -> whileCommitting(event);
        case DONE -> {}
      }
    } catch (TransactionAbort e) {
      onFailure(e.failure());
    }
  }

  /** The only method that changes the state. */
  private void transitionTo(State next) {
    state = state.transitionTo(next);
    timer.restart(context.nowMs());
    if (next.compareTo(State.PREPARING) > 0) {
      lockingEnded.run();
    }
  }

  // ---- before the decision

  private void beginAttempt() {
    String id = coordinator.register(this);
    attemptStartedAtMs = context.copy.clock().wallMs();
    isWounded = false;
    attempt =
        new Attempt(
            id,
            timestamp,
            steps.isWrite(),
            call,
            steps.topology().handovers(),
            event -> coordinator.post(id, event));
    Branches next = new Branches(context, attempt, steps, memory);
    if (branches != null) {
      next.lockAllOf(branches);
    }
    branches = next;
    long checkedFrom = execution == null ? Long.MAX_VALUE : execution.checkedFrom();
    execution = new TransactionExecution(context, attempt, steps, branches, memory, checkedFrom);
    commit = new TransactionCommit(coordinator, attempt, batch, branches, execution);
    barrier = new MessageBarrier(context, attempt, branches);
    transitionTo(State.LOCKING);
    execution.lockDeclaredKeys(call);
    // Moving a watched key breaks the watch, but its old shard may no longer be a participant.
    if (branches.all().stream().filter(branch -> branch.isWatched).count()
        != call.request().watchConnections()) {
      throw new TransactionAbort(new Failure.WatchBroken());
    }
    commit.checkAdmission(steps.hasWriteCommand());
    advance();
  }

  private void beforeDecision(TransactionEvent event) {
    switch (event) {
      case Received(String shard, PeerMessage message) -> onMessage(shard, message);
      case OwnLockChanged _, CutEnded _ -> advance();
      case Resumed _ -> resume();
      case Killed(TransactionCommand script) -> {
        steps.killedScripts().add(script);
        throw new TransactionAbort(new Failure.Restart());
      }
      case Unreachable(String shard) when branches.find(shard) != null ->
          throw new TransactionAbort(Failure.retry(shard + " is unreachable"));
      case Drain _, Demoted _ ->
          throw new TransactionAbort(Failure.retry(context.shard() + " is handing over"));
      case Tick _ -> checkTimeout();
      default -> {}
    }
  }

  private void onMessage(String shard, PeerMessage message) {
    RemoteBranch branch = branches.find(shard);
    switch (message) {
      case Wounded _ -> isWounded = true;
      case MessagesQueued _ -> {
        barrier.onMessagesQueued();
        return;
      }
      case BarrierPassed _ -> barrier.onPassed(shard);
      case Blocked _ when branch != null -> branch.isBlocked = !branch.isIdle();
      case Voted vote when branch != null -> branch.onVoted(vote.sequence());
      case Response response when branch != null -> {
        timer.restart(context.nowMs());
        branch.onResponse(response);
        execution.checkDeferredReplies();
      }
      case Refused refused -> throw new TransactionAbort(refused.failure());
      default -> {
        return;
      }
    }
    advance();
  }

  /** Takes the next step, if everything that it needs has arrived. */
  private void advance() {
    if (isWounded && branches.any(branch -> branch.isBlocked)) {
      throw new TransactionAbort(new Failure.Restart());
    }
    if (state == State.LOCKING) {
      lock();
    } else if (state == State.PREPARING) {
      prepare();
    } else if (execution.fiber().isReady()) {
      resume();
    } else {
      branches.flush();
    }
  }

  private void lock() {
    branches.flush();
    if (!branches.isIdle()) {
      return;
    }
    if (branches.own().isWatched && !context.watches.isIntact(call.request().watchToken())) {
      throw new TransactionAbort(new Failure.WatchBroken());
    }
    if (batch.isShared() && execution.remoteValues().stubCount() > MAX_BATCH_STUBS) {
      split();
      return;
    }
    if (steps.isWrite()) {
      coordinator.runner.evictAndCheckFull(0);
    }
    branches.setTimeMs(
        call.request().watchedKeys().isEmpty()
            ? context.copy.clock().wallMs()
            : attemptStartedAtMs);
    transitionTo(State.EXECUTING);
    resume();
  }

  private void resume() {
    commit.checkAdmission(false);
    TransactionFiber.Status status = execution.fiber().run();
    timer.restart(context.nowMs());
    if (status == TransactionFiber.Status.FINISHED) {
      transitionTo(State.PREPARING);
      prepare();
      return;
    }
    if (batch.isOnlyForMessages() && !execution.awaitsPublish()) {
      split();
      return;
    }
    branches.flush();
    if (status == TransactionFiber.Status.YIELDED) {
      String id = attempt.id();
      context.postAfterIo(() -> coordinator.deliver(id, new Resumed()));
    }
  }

  private void prepare() {
    if (!steps.isWrite()) {
      // All locks are held, so validation can be pipelined behind the last commands.
      branches.flush();
      validate();
      return;
    }
    boolean mayWrite = branches.hasChanges() || !branches.isIdle();
    if (mayWrite) {
      branches.participants().forEach(RemoteBranch::prepare);
    }
    if (!branches.isIdle()) {
      return;
    }
    if (!branches.hasChanges()) {
      validate();
    } else if ((!execution.hasPublished() || barrier.tryPass()) && commit.hasAllVotes()) {
      commitUnlessCut();
    }
  }

  private void commitUnlessCut() {
    if (context.cuts.blocksCommits() && !branches.participants().isEmpty()) {
      coordinator.awaitEndOfCut(attempt.id());
    } else {
      commit.checkAdmission(true);
      transitionTo(State.COMMITTING);
      commit.commit(() -> on(new Durable()));
    }
  }

  private void checkTimeout() {
    if (barrier.isWaiting() && isOverdue()) {
      throw new TransactionAbort(Failure.retry("earlier Pub/Sub messages are still in transit"));
    }
    Branch late =
        branches.all().stream()
            .filter(branch ->
                !branch.isIdle()
                    || state == State.PREPARING
                        && branch instanceof RemoteBranch remote
                        && !remote.hasVoted())
            .max(Comparator.comparing(branch -> branch.isBlocked))
            .orElse(null);
    if (late == null) {
      // The script is running, or the commit waits for a backup cut, which has its own timeout.
      return;
    }
    long waitedMs = timer.waitedMs();
    // A command that takes long, such as KEYS, is no reason to release the locks early.
    boolean isStalled = state == State.LOCKING || late.isBlocked || late.isIdle();
    if (isStalled && branches.any(Branch::isWholeShard) && waitedMs >= WHOLE_SHARD_TIMEOUT_MS) {
      throw new TransactionAbort(
          ++timeouts < MAX_WHOLE_SHARD_ATTEMPTS
              ? new Failure.Restart()
              : new Failure.Rejected(TransactionErrors.shardLockTimeout(late.shard)));
    }
    // A busy shard must not keep all keys of the other shards locked.
    if (branches.any(Branch::isWholeShard)
        && context.peers.isBusy(late.shard)
        && waitedMs >= context.stepTimeoutMs()) {
      throw new TransactionAbort(TransactionErrors.shardLockTimeout(late.shard));
    }
    if (late.isBlocked && waitedMs >= BATCH_TIMEOUT_MS && batch.byHottestKey().size() > 1) {
      abort();
      batch.byHottestKey().forEach(coordinator::startTogether);
    } else if (isOverdue()) {
      throw new TransactionAbort(TransactionErrors.lockTimeout(late.shard));
    }
  }

  private boolean isOverdue() {
    long bytes = Math.max(memory.coveredBytes(), execution.remoteValues().largestBytes());
    return timer.hasExceeded(context.stepTimeoutMs() + bytes / PeerLinks.MIN_BYTES_PER_MS);
  }

  /** Stops the script or function that this transaction has been running for a while. */
  boolean tryKill(boolean isEval) {
    TransactionCommand script = state == State.EXECUTING ? execution.longRunningScript() : null;
    if (script == null || script.spec().name().startsWith("eval") != isEval) {
      return false;
    }
    attempt.post().accept(new Killed(script));
    return true;
  }

  // ---- after the decision

  private void validate() {
    transitionTo(State.VALIDATING);
    commit.validate(() -> on(new Durable()));
  }

  private void whileValidating(TransactionEvent event) {
    switch (event) {
      case Durable _ -> isDurable = true;
      case Received(String shard, Response response) when commit.awaits(shard) ->
          branches.find(shard).onResponse(response);
      case Received(String shard, Committed _) when commit.awaits(shard) -> {
        if (!branches.find(shard).isIdle()) {
          throw new TransactionAbort(Failure.retry("a message of " + shard + " was lost"));
        }
        commit.onFinished(shard);
      }
      case Received(String shard, Refused refused) when commit.awaits(shard) ->
          throw new TransactionAbort(refused.failure());
      case Unreachable(String shard) when commit.awaits(shard) ->
          throw new TransactionAbort(Failure.retry(shard + " is unreachable"));
      case Demoted _ ->
          throw new TransactionAbort(Failure.retry(context.shard() + " has a new master"));
      case Tick _ when isOverdue() ->
          throw new TransactionAbort(Failure.retry("replicas or disks did not confirm it in time"));
      default -> {}
    }
    if (isDurable && !commit.awaitsAny()) {
      answer();
    }
  }

  private void whileCommitting(TransactionEvent event) {
    switch (event) {
      case Durable _ -> transitionTo(State.COLLECTING);
      case Received(String shard, Committed _) -> commit.onFinished(shard);
      case Received(String shard, Acknowledged _) -> commit.onFinished(shard);
      case Demoted _ -> giveUp(context.shard() + " has a new master");
      case Tick _ when isOverdue() -> giveUp("replicas or disks did not confirm it in time");
      default -> {}
    }
    if (state == State.COLLECTING && (commit.repliesEarly() || !commit.awaitsAny())) {
      answer();
    }
  }

  /** Stops waiting. The client gets its replies if the commit is durable, and UNKNOWN otherwise. */
  private void giveUp(String reason) {
    if (state == State.COLLECTING) {
      answer();
    } else {
      finish();
      batch.fail(commit.outcome(), new Failure.Rejected(TransactionErrors.unknown(reason)));
    }
  }

  // ---- completion

  private void answer() {
    finish();
    batch.answer(commit.outcome());
  }

  private void onFailure(Failure failure) {
    if (failure instanceof Failure.Restart && state != State.VALIDATING) {
      branches.all().forEach(Branch::release);
      endAttempt();
      transitionTo(State.NEW);
      on(new Start());
    } else if (batch.isShared()
        && (execution.undeclaredKeys() != UndeclaredKeys.NONE
            || !batch.concernsAllMembers(failure, branches))) {
      split();
    } else {
      abort();
      batch.fail(commit.outcome(), failure);
    }
  }

  private void abort() {
    branches.all().forEach(Branch::release);
    finish();
  }

  private void split() {
    abort();
    batch.members().forEach(coordinator::startAlone);
  }

  private void endAttempt() {
    execution.close();
    memory.release();
    coordinator.unregister(attempt.id());
  }

  private void finish() {
    endAttempt();
    transitionTo(State.DONE);
  }
}
