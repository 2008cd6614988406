package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.isolation.ScriptHost;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.CommitEffect;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.UndeclaredKeys;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.protocol.topology.Shard;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.Operation;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the commands and scripts of one attempt of a transaction, in order. It waits for a reply
 * only if a script uses it.
 */
public final class TransactionExecution implements ScriptHost {

  /** The number of commands after which the shard serves its sockets. */
  private static final int COMMANDS_PER_SLICE = 2048;

  /** SCRIPT KILL spares a script that has worked for a shorter time. */
  private static final long MIN_KILLED_WORK_MS = 100;

  /** A script that reads TIME and other keys in each of so many runs gets locks on whole shards. */
  private static final int MAX_RUNS_WITH_KEY_LOCKS = 3;

  private static final String KILLED = "ERR Script killed by user with SCRIPT KILL...";

  /** A script's command whose reply has not been awaited, and must not be an error. */
  private record Unchecked(long number, PendingReply reply) {}

  private final TransactionContext context;
  private final TransactionSteps steps;
  private final Branches branches;
  private final TransactionFiber fiber;
  private final CommandDispatcher dispatcher;
  private final ScriptTime time;
  private final Session session;
  private final PendingReply[] replies;
  private final ArrayDeque<Unchecked> unchecked = new ArrayDeque<>();

  /** The keys that the commands declare, which the first requests lock. */
  private final Set<String> declaredKeys = new HashSet<>();

  /**
   * The number of the first script command from which the transaction awaits every reply that may
   * be an error.
   */
  private long checkedFrom;

  private long commandCount;
  private ReadAhead readAhead;
  private ListedKeys listedKeys;
  private TransactionCommand runningScript;
  private long scriptStartedAtMs;
  private TransactionAbort abort;
  private boolean lacksOwnMemory;
  private boolean awaitsPublish;
  private boolean hasPublished;
  private UndeclaredKeys undeclaredKeys = UndeclaredKeys.NONE;

  /**
   * Prepares an attempt.
   *
   * @param checkedFrom {@link #checkedFrom()} of the previous attempt
   */
  public TransactionExecution(
      TransactionContext context,
      Attempt attempt,
      TransactionSteps steps,
      Branches branches,
      MemoryReservation memory,
      long checkedFrom) {
    this.context = context;
    this.steps = steps;
    this.branches = branches;
    this.checkedFrom = checkedFrom;
    this.fiber = new TransactionFiber(context.scripts, context::nowMs, this::runUntilTimeIsCurrent);
    this.time = new ScriptTime(steps, branches, fiber);
    this.dispatcher = new CommandDispatcher(context, attempt.id(), steps, branches, fiber, memory);
    this.replies = new PendingReply[steps.all().size()];
    Session proxy = attempt.call().proxy();
    this.session =
        InternalCommands.newSession(proxy.id(), proxy.remoteAddress(), proxy.localAddress());
    session.protocol(attempt.call().protocol());
    session.account(steps.actor());
    session.confirmedBy(attempt.call().policy());
  }

  public TransactionFiber fiber() {
    return fiber;
  }

  public Session session() {
    return session;
  }

  /** Queues the locks on the declared keys, and asks for the small values that will be needed. */
  public void lockDeclaredKeys(ClientCall call) {
    for (TransactionCommand step : steps.all()) {
      declaredKeys.addAll(step.keys());
      boolean needsValues =
          step.spec().runsScript()
              || step.keys().size() > 1
                  && steps.onlyOwnerOf(step.keys()) == null
                  && (!CommandSplitter.isSplittable(step)
                      || step.spec().name().equals("xreadgroup"));
      step.keys().forEach(key -> lock(step.inDatabase(key), needsValues));
      if (step.spec().name().equals("script|flush")) {
        allShardsFor(step).forEach(shard -> branches.of(shard).lockWholeShard());
      }
    }
    for (String key : call.request().undeclaredKeys()) {
      undeclaredKeys = UndeclaredKeys.ON_OTHER_SHARDS;
      // An empty name stands for a command on all keys.
      if (!key.isEmpty()) {
        lock(new DatabaseKey(call.database(), key), true);
      }
    }
    call.request().watchedKeys().forEach(key -> branches.lock(key).isWatched = true);
    if (steps.needsAllShards()) {
      steps.shardsWithSlots().forEach(shard -> branches.of(shard).lockWholeShard());
    }
  }

  private void lock(DatabaseKey key, boolean needsValue) {
    if (branches.lock(key.name()) instanceof RemoteBranch branch && needsValue) {
      dispatcher.values.request(branch, key);
    }
  }

  /**
   * Returns the target shards. SCRIPT FLUSH also goes to shards without slots, because a slot
   * import does not carry the flush over.
   */
  private List<String> allShardsFor(TransactionCommand step) {
    return step.spec().name().equals("script|flush")
        ? steps.topology().shards().stream().map(Shard::name).toList()
        : steps.shardsWithSlots();
  }

  public RemoteValues remoteValues() {
    return dispatcher.values;
  }

  // ---- steps

  private void runUntilTimeIsCurrent() {
    context.scripts.setHost(this);
    try {
      runSteps();
      for (int runs = 1; time.isStale(); runs++) {
        rollBack();
        if (runs >= MAX_RUNS_WITH_KEY_LOCKS) {
          branches.all().forEach(Branch::lockWholeShard);
        }
        dispatcher.awaitAll();
        if (!branches.any(branch -> branch.isWatched)) {
          // A TTL must count from the time that the script sees.
          branches.setTimeMs(context.copy.clock().wallMs());
        }
        runSteps();
      }
    } finally {
      context.scripts.setHost(null);
    }
  }

  private void runSteps() {
    time.beginRun();
    for (int i = 0; i < replies.length; i++) {
      replies[i] = run(steps.all().get(i));
      if (abort != null) {
        throw abort;
      }
      countCommand();
    }
  }

  /** Prepares another run under the same locks, and asks again for the values that were copied. */
  private void rollBack() {
    List<DatabaseKey> copied = dispatcher.values.copiedKeys();
    dispatcher.rollBack();
    copied.forEach(key -> lock(key, true));
    commandCount = 0;
  }

  private PendingReply run(TransactionCommand step) {
    CommandSpec spec = step.spec();
    session.select(step.call().database());
    dispatcher.beginStep();
    Refusal refusal =
        steps.actor() == null
            ? null
            : context.commands.aclRefusal(session, step.call().toBatch(), 0, spec);
    if (refusal != null || steps.killedScripts().contains(step)) {
      return PendingReply.ofError(refusal != null ? refusal.reply() : KILLED);
    }
    if (TransactionSteps.isOnAllShards(spec)) {
      sendToOtherShards(step);
    }
    if (runsAtCommit(step)) {
      return new PendingReply();
    }
    if (!spec.runsScript() && ScriptHost.handles(spec)) {
      // Only commands outside scripts are checked here. A script does its own OOM check, with the
      // same exemptions as in Redis.
      lacksOwnMemory |= spec.has(CommandFlag.DENYOOM) && context.copy.state().lacksMemory();
      hasPublished |= spec.isPlainPublish();
      return dispatcher.submit(step);
    }
    runningScript = spec.runsScript() ? step : null;
    scriptStartedAtMs = fiber.workClockMs();
    readAhead = null;
    listedKeys = null;
    time.beginScript();
    Execution x = context.takeExecution();
    byte[] reply =
        context.commands.call(x, session, step.call().toBatch(), 0, spec, branches.timeMs());
    context.recycleExecution(x);
    runningScript = null;
    return PendingReply.of(reply);
  }

  /**
   * Whether a step is deferred to the commit. Changes to functions are replicated, so all FUNCTION
   * commands of a transaction that changes them are deferred.
   */
  private boolean runsAtCommit(TransactionCommand step) {
    return steps.changesFunctions() && step.spec().name().startsWith("function|");
  }

  private void sendToOtherShards(TransactionCommand step) {
    branches.markChanged();
    CommitEffect effect =
        new CommitEffect(null, new Operation(false, step.call().database(), step.call().toResp()));
    for (String shard : allShardsFor(step)) {
      if (branches.of(shard) instanceof RemoteBranch branch) {
        branches.record(branch, effect, true, step.spec());
      }
    }
  }

  /** Runs the remaining commands, inside the commit's entry of the replication stream. */
  public void runAtCommit() {
    for (int i = 0; i < replies.length; i++) {
      TransactionCommand step = steps.all().get(i);
      if (runsAtCommit(step) && !replies[i].isComplete()) {
        replies[i].complete(context.commands.call(session, step.call().toBatch(), 0, step.spec()));
      }
    }
  }

  private void countCommand() {
    if (++commandCount % COMMANDS_PER_SLICE == 0) {
      fiber.yieldThread();
    }
  }

  /** Returns the reply of each step; null where it is missing. */
  public byte[][] replies() {
    return Stream.of(replies)
        .map(reply -> reply == null ? null : reply.bytes())
        .toArray(byte[][]::new);
  }

  // ---- scripts

  @Override
  public byte[] call(TransactionCommand command, ReplyUse use, Predictor predictor) {
    try {
      countCommand();
      noteKeys(command);
      PendingReply reply = dispatcher.submit(command);
      time.onSubmitted(command);
      if (reply.isComplete()) {
        return deliver(command, use, reply.bytes());
      }
      boolean mayDefer =
          (command.spec().isWrite() || command.spec().has(CommandFlag.PUBLISHES))
              && (use == ReplyUse.UNUSED || commandCount < checkedFrom);
      if (use != ReplyUse.USED && mayDefer) {
        if (use == ReplyUse.ONLY_ERROR) {
          unchecked.add(new Unchecked(commandCount, reply));
        }
        return null;
      }
      awaitsPublish = command.spec().has(CommandFlag.PUBLISHES);
      await(command, predictor);
      awaitsPublish = false;
      return deliver(command, use, reply.bytes());
    } catch (TransactionAbort e) {
      abort = e;
      return null;
    }
  }

  private byte[] deliver(TransactionCommand command, ReplyUse use, byte[] reply) {
    if (use == ReplyUse.USED) {
      time.onReply(command, reply);
      if (ListedKeys.isListing(command, reply)) {
        listedKeys = listedKeys == null ? new ListedKeys(dispatcher) : listedKeys;
        listedKeys.onListing(command, reply);
      }
    }
    return reply;
  }

  @Override
  public void onTimeRead() {
    time.onTimeRead();
  }

  private void await(TransactionCommand command, Predictor predictor) {
    if (readAhead == null) {
      readAhead = new ReadAhead(dispatcher, context.peers::maxRoundTripMs);
    }
    boolean isReadingAhead =
        listedKeys != null && listedKeys.beforeWait(command) || readAhead.beforeWait(predictor);
    if (!isReadingAhead && command.keys().size() == 1) {
      // A script often uses a key again. If the value is small, that needs no further round trip.
      lock(command.inDatabase(command.keys().getFirst()), true);
    }
    dispatcher.awaitAll();
  }

  private void noteKeys(TransactionCommand command) {
    hasPublished |= command.spec().isPlainPublish();
    if (command.spec().isPlainPublish()
        && ChannelKeys.usesSharedSlot(command.spec(), command.call().toBatch(), 0)) {
      // The script's next call needs no coordinator for this message.
      return;
    }
    if (command.spec().isForAllKeys() || command.spec().hasUndeclaredKeys()) {
      undeclaredKeys = UndeclaredKeys.ON_OTHER_SHARDS;
    }
    for (int i = 0;
        undeclaredKeys != UndeclaredKeys.ON_OTHER_SHARDS && i < command.keys().size();
        i++) {
      String key = command.keys().get(i);
      if (!declaredKeys.contains(key)) {
        undeclaredKeys =
            context.owns(key) ? UndeclaredKeys.POSSIBLE : UndeclaredKeys.ON_OTHER_SHARDS;
      }
    }
  }

  /**
   * Restarts the transaction if a command has failed after its script had moved on. The next
   * attempt waits for that reply, so the script gets the error where it would on one server.
   */
  public void checkDeferredReplies() {
    while (!unchecked.isEmpty() && unchecked.element().reply.isComplete()) {
      Unchecked next = unchecked.remove();
      if (next.reply.bytes()[0] == '-') {
        checkedFrom = next.number;
        throw new TransactionAbort(new Failure.Restart());
      }
    }
  }

  /** Whether the script is paused for the reply of a PUBLISH. */
  public boolean awaitsPublish() {
    return awaitsPublish;
  }

  public boolean hasPublished() {
    return hasPublished;
  }

  public long checkedFrom() {
    return checkedFrom;
  }

  @Override
  public void yieldThread() {
    try {
      fiber.yieldThread();
    } catch (TransactionAbort e) {
      abort = e;
    }
  }

  @Override
  public void kill() {
    steps.killedScripts().add(runningScript);
    abort = new TransactionAbort(new Failure.Restart());
  }

  @Override
  public boolean isAborted() {
    return abort != null;
  }

  /**
   * Returns the paused script if it has worked for a while and waits for no lock; otherwise null.
   */
  public TransactionCommand longRunningScript() {
    boolean isLong = fiber.workClockAtPauseMs() - scriptStartedAtMs >= MIN_KILLED_WORK_MS;
    boolean awaitsLock = fiber.isWaiting() && branches.any(branch -> branch.isBlocked);
    return isLong && !awaitsLock ? runningScript : null;
  }

  /** Whether a command needs memory on the coordinator's shard, which is full. */
  public boolean lacksOwnMemory() {
    return lacksOwnMemory && branches.own().needsMemory();
  }

  public UndeclaredKeys undeclaredKeys() {
    return undeclaredKeys;
  }

  /** Frees the private versions, and unwinds a paused script in a later task. */
  public void close() {
    dispatcher.workspace.clear();
    if (fiber.isPaused()) {
      context.post(fiber::abort);
    }
  }
}
