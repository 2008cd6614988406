package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.admission.CrossProtocolDetector;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.admission.ProxiedUsers;
import io.vedette.node.engine.admission.TransactionCommands;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandObserver;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.execution.KeyPrefetcher;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.engine.execution.TransactionExecutor;
import io.vedette.node.engine.propagation.ExpiryPropagation;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.WaitingStatus;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.command.SubscriberRules;
import io.vedette.store.command.Transaction;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.reply.NumberedCommands;

/**
 * The command loop of a shard copy. It executes one client's commands at a time, in order, and
 * sends their replies in one flush. Its only I/O goes through {@link
 * io.vedette.store.command.ClientSocket}. Confined to the shard's thread.
 *
 * <p>A client's commands pause while it is blocked or does not read its replies (backpressure);
 * {@link #run} resumes them.
 */
public final class ShardCore {
  /**
   * Buffered replies are flushed at this size, or at eight times this size including large values.
   */
  private static final int FLUSH_BYTES = 64 * 1024;

  /** The time that each tick spends on expired keys. A backlog is left to a background job. */
  private static final long EXPIRY_BUDGET_NS = 10 * BackgroundScheduler.SLICE_NS;

  private final Keyspace keyspace;
  private final Commands commands;
  private final CommandPreconditions preconditions;
  private final CopyState copy;
  private final WriteStream stream;
  private final ServerContext server;
  private final CopyStats stats;
  private final HeldReplies held;
  private final PushMessages pushes;
  private final CommandObserver observation;
  private final ClientPause pause;
  private final EvictionHook evictor;
  private final ShardClock clock;
  private final TickPacer ticks;
  private final CommandInvoker invoker;
  private final BlockedClientHandler blocking;
  private final ReplyRecorder replyRecorder;
  private final ScriptScheduler scriptScheduler;
  private final TransactionExecutor transactions;
  private final TransactionHooks.Admission locks;
  private final KeyPrefetcher prefetcher = new KeyPrefetcher();
  private final PostponePolicy postponePolicy;
  private final ProxiedUsers proxiedUsers;

  /**
   * The context of the running client's commands. A client whose script is paused keeps its own.
   */
  private ExecutionContext execContext;

  /** The reply bytes produced for the running client in the current call of {@link #run}. */
  private long sentInRun;

  private final ActiveExpiry activeExpiry;
  private final BackgroundScheduler.Job expiryJob;

  public ShardCore(
      ShardCopyContext of,
      CommandPipeline pipeline,
      WriteStream stream,
      CommandObserver observation,
      ClientPause pause,
      EvictionHook evictor,
      ScriptScheduler scriptScheduler) {
    this.keyspace = of.keyspace();
    this.commands = of.commands();
    this.preconditions = pipeline.preconditions();
    this.copy = of.state();
    this.stream = stream;
    this.server = of.server();
    this.stats = of.stats();
    this.held = of.held();
    this.pushes = of.pushes();
    this.observation = observation;
    this.pause = pause;
    this.evictor = evictor;
    this.blocking = pipeline.blocking();
    this.replyRecorder = pipeline.replyRecorder();
    this.clock = of.clock();
    this.ticks = of.ticks();
    this.invoker = pipeline.invoker();
    this.transactions = new TransactionExecutor(pipeline, stream, stats);
    this.locks = pipeline.transactions().admission();
    this.scriptScheduler = scriptScheduler;
    KeyspaceEvents events = of.events();
    this.postponePolicy = new PostponePolicy(copy, pause, scriptScheduler, preconditions, locks);
    this.proxiedUsers = new ProxiedUsers(commands);
    this.execContext = ExecutionContext.of(keyspace, server, events, this::runQueued);
    scriptScheduler.attach(this, ExecutionContext.of(keyspace, server, events, this::runQueued));
    this.activeExpiry = of.activeExpiry();
    this.expiryJob =
        of.background()
            .newJob(BackgroundScheduler.Kind.EXPIRY, () -> expire(BackgroundScheduler.SLICE_NS));
    keyspace.hidesExpired(this::keepsExpired);
    keyspace.expiryListener(
        new ExpiryPropagation(keyspace, stream, events, pipeline.transactions().rollback()));
  }

  /** Switches the execution context for later commands and returns the previous one. */
  ExecutionContext switchContext(ExecutionContext other) {
    ExecutionContext before = execContext;
    execContext = other;
    return before;
  }

  /** Executes as much of the client's input as possible and sends the replies. */
  public void run(ClientInputQueue client) {
    if (client.isGone() || scriptScheduler.isRunningFor(client)) {
      return;
    }
    long startedNs = clock.monotonicNs();
    if (!scriptScheduler.isPaused()) {
      keyspace.advanceTo(clock.wallMs());
      invoker.takeWrote();
      invoker.takeExposedOffset();
    }
    execContext.reply().protocol(client.session().protocol());
    sentInRun = 0;
    enter(client.session());
    if (execute(client, false)) {
      leave(client, startedNs);
    } else {
      scriptScheduler.begin(
          client,
          () -> {
            execute(client, true);
            leave(client, startedNs);
          });
    }
  }

  /** Makes this session the running client. */
  void enter(Session session) {
    pushes.running(session);
    keyspace.recordsAccess(session.touchesKeys());
  }

  /** Records that no client is running. */
  void leave() {
    pushes.running(null);
    keyspace.recordsAccess(true);
  }

  /**
   * Executes commands until the input is exhausted or the client has to wait.
   *
   * @param inTurn whether a command may pause midway, which scripts require
   * @return false if the next command must be able to pause and has not been executed
   */
  private boolean execute(ClientInputQueue client, boolean inTurn) {
    Session session = client.session();
    CommandBatch batch;
    boolean hasStartedWait = false;
    session.postponed(false);
    while (!client.isBlocked() && (batch = client.current()) != null) {
      if (client.nextCommand() == batch.size()) {
        client.finish();
        continue;
      }
      int command = client.nextCommand();
      if (session.closeAfterReply() || mustWait(client)) {
        break;
      }
      prefetcher.reached(batch, command, keyspace.database(session.db()));
      CommandSpec spec =
          proxiedUsers.effectiveCommand(
              commands.resolveNamed(batch, command), session, batch, command);
      if (postponePolicy.concerns(session, spec, batch, command)) {
        session.postponed(true);
        break;
      }
      if (spec != null
          && spec.changesClient()
          && held.isConfirming()
          && !execContext.reply().isEmpty()) {
        // The replies so far may need a different confirmation policy than the later ones.
        flush(client);
        continue;
      }
      if (hasStartedWait && spec != null && spec.runsScript()) {
        // The wait may end while the script is paused, and its end must not overtake its start.
        hasStartedWait = false;
        flush(client);
        continue;
      }
      hasStartedWait |= spec != null && ProxyDuringScript.startsWait(spec);
      if (spec != null
          && spec.runsScript()
          && !inTurn
          && !scriptScheduler.isPaused()
          && scriptScheduler.isNeeded(session, spec)) {
        replyRecorder.endBatch();
        return false;
      }
      client.advance();
      execute(session, batch, command, spec, keyspace.nowMs());
      session.clearActingUser();
    }
    return true;
  }

  private void leave(ClientInputQueue client, long startedNs) {
    Session session = client.session();
    ReplyBuffer reply = execContext.reply();
    if (client.current() == null && client.violation() != null && !session.closeAfterReply()) {
      reply.error("ERR " + client.violation());
      session.closeAfterReply(true);
    }
    leave();
    stats.recordBatchDuration(clock.monotonicNs() - startedNs);
    flush(client);
    if (session.closeAfterReply()) {
      session.socket().close();
    }
  }

  /** Does periodic work, such as active expiry. Call it about ten times a second. */
  public void tick() {
    if (!scriptScheduler.isPaused()) {
      expire(EXPIRY_BUDGET_NS);
    }
    stats.sample(clock.monotonicMs(), ticks.coveredTicks());
    blocking.tick();
    pause.tick();
  }

  /** Whether {@link #tick} has no work until the next message. */
  boolean isIdle() {
    return stats.isQuiet()
        && !scriptScheduler.isPaused()
        && !pause.isActive()
        && blocking.isIdle()
        && (stream.isReplica() ? invoker.replicaExpiry().tracked() == 0 : !hasExpiries());
  }

  private boolean hasExpiries() {
    for (int i = 0; i < keyspace.databases(); i++) {
      if (keyspace.existing(i) != null && keyspace.existing(i).hasExpiries()) {
        return true;
      }
    }
    return false;
  }

  private void expire(long budgetNs) {
    keyspace.advanceTo(clock.wallMs());
    long startedNs = clock.monotonicNs();
    boolean isBehind;
    if (!stream.isReplica()) {
      activeExpiry.run(clock::monotonicNs, budgetNs);
      invoker.replicaExpiry().clear();
      isBehind = activeExpiry.isBehind();
    } else {
      isBehind = !invoker.replicaExpiry().run(clock::monotonicNs, budgetNs);
    }
    long tookNs = clock.monotonicNs() - startedNs;
    observation.recordExpiryCycle(clock.wallMs(), tookNs);
    stats.recordExpiryCycle(tookNs);
    if (isBehind) {
      expiryJob.request();
    }
  }

  /**
   * Whether expired keys are hidden instead of deleted. While writes are held, the data must not
   * change, or a reload would restore deleted keys. This does not apply during a write that was
   * already admitted, because replicas would execute it with the key still present.
   */
  private boolean keepsExpired() {
    return !invoker.isWriting() && (copy.keepsExpired() || pause.holdsWrites());
  }

  /**
   * Flushes the replies if many are buffered. Returns whether the client must read its replies
   * before more commands run (backpressure).
   */
  private boolean mustWait(ClientInputQueue client) {
    ReplyBuffer reply = execContext.reply();
    if (reply.size() >= FLUSH_BYTES || reply.totalBytes() >= 8 * FLUSH_BYTES) {
      flush(client);
    }
    return reply.isEmpty() && !client.session().socket().hasOutputCapacity();
  }

  private void flush(ClientInputQueue client) {
    replyRecorder.endBatch();
    ReplyBuffer reply = execContext.reply();
    boolean wrote = invoker.takeWrote();
    long written = stream.writtenOffset();
    long shown = invoker.takeExposedOffset();
    if (reply.isEmpty()) {
      return;
    }
    Session session = client.session();
    ConfirmPolicy awaited = held.requiredPolicy(session, wrote, shown, written);
    boolean unconfirmed = awaited != ConfirmPolicy.NO;
    sentInRun += reply.size();
    if (pushes.isOverLimit(session, sentInRun)) {
      // As in Redis, which sends nothing until all commands from one read have been executed.
      session.closeAfterReply(true);
      session.socket().abort();
    } else if (reply.isOverfull() || (wrote || unconfirmed) && !copy.mayAcknowledge()) {
      // Either there is no memory even for an error, or the process was paused between execution
      // and reply, and these writes must not be acknowledged.
      session.closeAfterReply(true);
    } else if (unconfirmed || wrote && copy.holdsReplies() && !held.isDurable(written)) {
      // A write that was rolled back adds nothing to the log, so no fsync would release it.
      boolean undurable = wrote && (copy.holdsReplies() || awaited.wantsDisk());
      held.hold(client, reply, HeldReplies.offset(wrote, shown, written), undurable, awaited);
    } else if (reply.hasLargeValues()) {
      session.socket().send(reply);
    } else {
      session.socket().send(reply.bytes(), 0, reply.size());
    }
    reply.clear();
  }

  private void execute(
      Session session, CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    if (spec == null && CrossProtocolDetector.isSuspected(batch, command)) {
      session.closeAfterReply(true);
      server.onCrossProtocolAttack(session);
      return;
    }
    if (spec != null && !scriptScheduler.isPaused()) {
      evictBefore(spec, batch, command);
    }
    if (spec != null && batch.hasPages() && commands.originalName(spec) != null) {
      batch.inlineLargeValues(command);
    }
    if (spec != null) {
      session.onCommandStart(spec, nowMs);
    }
    ReplyBuffer reply = execContext.reply();
    int before = reply.size();
    NumberedCommands numbered = session.numberedCommands();
    boolean isNumbered = numbered != null && numbered.advance();
    long replyStart = isNumbered ? reply.totalBytes() : 0;
    boolean joinsBatch = numbered != null && ReplyRecorder.joinsBatch(spec, isNumbered);
    if (!joinsBatch) {
      replyRecorder.endBatch();
    }
    String refusal = preconditions.refusal(spec, session, batch, command);
    if (refusal == null && scriptScheduler.isPaused()) {
      refusal = scriptScheduler.refusal(spec, batch, command);
    } else if (refusal == null && locks.isNeeded()) {
      refusal = locks.refusal(session, spec, batch, command);
    }
    if (refusal != null) {
      // An unknown subcommand is not counted against its container command.
      boolean isMeant = spec == null || !spec.isContainer() || batch.argumentCount(command) == 1;
      stats.rejected(isMeant ? spec : null, refusal);
      if (session.proxy() != null) {
        session.proxy().onRefused(refusal);
        session.tracker(null);
      }
      reply.error(TransactionCommands.recordRejection(spec, session, refusal));
      if (isNumbered && !session.proxy().isBroken()) {
        replyRecorder.keep(numbered, reply, replyStart);
      }
    } else if (session.transaction() != null && !TransactionCommands.runsAtOnce(spec)) {
      TransactionExecutor.queue(session, batch, command, spec, reply);
    } else {
      Execution execution = execContext.execution();
      prefetcher.touch(spec, batch, command, keyspace.database(session.db()));
      // Commands that run while a script is paused change nothing.
      boolean isRecorded = isNumbered && !scriptScheduler.isPaused();
      if (isRecorded) {
        replyRecorder.begin();
      }
      invoker.call(execution, session, batch, command, spec, nowMs, true);
      if (execution.waiting() != null) {
        await(session, batch, command, spec, execution.waiting());
      }
      if (isRecorded) {
        replyRecorder.end(numbered, reply, replyStart, joinsBatch);
      }
      serveBlocked();
    }
    if (session.replyMode() != ReplyMode.ON
        && (spec == null || !SubscriberRules.answersByConfirmation(spec))) {
      dropReply(session, before);
    }
    pushes.appendOwn(reply);
    if (reply.isOverfull()) {
      reply.truncate(before);
      reply.error(CommandInvoker.TOO_LARGE);
    }
  }

  private void evictBefore(CommandSpec spec, CommandBatch batch, int command) {
    if (spec.has(CommandFlag.READONLY)) {
      evictor.evictBeforeRead();
    } else {
      evictor.evictIfNeeded();
      evictor.ensureHeapFor(batch.commandBytes(command));
    }
    // The client learns of evicted keys before it gets a reply that depends on their absence.
    pushes.appendOwn(execContext.reply());
  }

  /**
   * Blocks a command. A proxy's client waits without blocking the shared connection; any other
   * client blocks its own connection.
   */
  private void await(
      Session session, CommandBatch batch, int command, CommandSpec spec, KeyWait wait) {
    long id = session.proxy() == null ? -1 : session.proxy().takeWaitId();
    if (id < 0) {
      blocking.blockClient(session, batch, command, spec, wait);
    } else {
      blocking.blockProxied(session, id, batch, command, spec, wait);
      execContext.reply().simple(WaitingStatus.of(batch, command, wait.words()));
    }
  }

  /** Serves the clients that are blocked on keys that the running client wrote. */
  private void serveBlocked() {
    if (blocking.hasWork() && !pause.holdsWrites() && !scriptScheduler.isPaused()) {
      replyRecorder.endBatch();
      blocking.serve();
    }
  }

  /**
   * Serves the blocked clients that were woken by a write that came from no client, or by the end
   * of a pause.
   */
  public void serveWoken() {
    if (blocking.hasWork() && !pause.holdsWrites() && !scriptScheduler.isPaused()) {
      keyspace.advanceTo(clock.wallMs());
      blocking.serve();
    }
  }

  private void dropReply(Session session, int before) {
    if (session.replyMode() == ReplyMode.SKIP_NEXT) {
      session.replyMode(ReplyMode.SKIP);
    } else {
      execContext.reply().truncate(before);
      if (session.replyMode() == ReplyMode.SKIP) {
        session.replyMode(ReplyMode.ON);
      }
    }
  }

  /** Executes the queued commands of a transaction atomically, for EXEC. */
  private void runQueued(Transaction transaction) {
    transactions.run(transaction, execContext.execution());
  }
}
