package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CrossProtocolDetector;
import io.vedette.node.engine.admission.ProxiedUsers;
import io.vedette.node.engine.admission.TransactionCommands;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.engine.execution.TransactionExecutor;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ForwardingPush;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.WaitingStatus;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.command.SubscriberRules;
import io.vedette.store.command.Transaction;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.reply.NumberedCommands;

/**
 * The steps with which a loop runs a client's commands. Each loop has its own instance, so that a
 * paused script keeps its client's state and replies. Confined to the shard's thread.
 *
 * <p>For each command, a loop calls {@link #begin}, then {@link #refuse}, {@link #tryQueue} or
 * {@link #call}, and then {@link #end}.
 */
final class CommandSteps {
  private final Keyspace keyspace;
  private final Commands commands;
  private final ServerContext server;
  private final CopyStats stats;
  private final PushMessages pushes;
  private final ShardClock clock;
  private final CommandInvoker invoker;
  private final BlockedClientHandler blocking;
  private final ReplyRecorder replyRecorder;
  private final TransactionExecutor transactions;
  private final ProxiedUsers proxiedUsers;
  private final Execution execution;
  private final ReplyBuffer reply;
  private final ReplyFlusher flusher;
  private final WriteStream stream;

  // The running command.
  private int replyIndex;
  private long replyStart;
  private boolean isNumbered;
  private boolean joinsBatch;

  CommandSteps(ShardCopyContext of, CommandPipeline pipeline, WriteStream stream) {
    this.keyspace = of.keyspace();
    this.commands = of.commands();
    this.server = of.server();
    this.stats = of.stats();
    this.pushes = of.pushes();
    this.clock = of.clock();
    this.invoker = pipeline.invoker();
    this.blocking = pipeline.blocking();
    this.replyRecorder = pipeline.replyRecorder();
    this.transactions = new TransactionExecutor(pipeline, stream, stats);
    this.proxiedUsers = new ProxiedUsers(commands);
    this.reply = ReplyBuffer.limited().sharing();
    this.execution = new Execution(keyspace, server, reply, this::runQueued);
    execution.events(of.events());
    this.stream = stream;
    this.flusher = new ReplyFlusher(of, pipeline, stream, reply);
  }

  ReplyBuffer reply() {
    return reply;
  }

  ReplyFlusher flusher() {
    return flusher;
  }

  // ---- a client's input

  void beginInput(ClientInputQueue client) {
    flusher.begin(client.session());
    client.session().postponed(false);
    enter(client.session());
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

  /** Returns the batch of the client's next command; null if there is none, or it must wait. */
  CommandBatch nextBatch(ClientInputQueue client) {
    CommandBatch batch;
    while (!client.isBlocked() && (batch = client.current()) != null) {
      if (client.nextCommand() < batch.size()) {
        return client.session().closeAfterReply() || flusher.applyBackpressure(client)
            ? null
            : batch;
      }
      client.finish();
    }
    return null;
  }

  /** Returns the command's definition; null if it is unknown. */
  CommandSpec resolve(Session session, CommandBatch batch, int command) {
    return proxiedUsers.effectiveCommand(
        commands.resolveNamed(batch, command), session, batch, command);
  }

  /** Sends the replies. */
  void endInput(ClientInputQueue client, long startedNs) {
    Session session = client.session();
    if (client.current() == null && client.violation() != null && !session.closeAfterReply()) {
      reply.error("ERR " + client.violation());
      session.closeAfterReply(true);
    }
    leave();
    stats.recordBatchDuration(clock.monotonicNs() - startedNs);
    flusher.flush(client);
    if (session.closeAfterReply()) {
      session.socket().close();
    }
  }

  // ---- one command

  /** Starts a command. Returns false if it is an HTTP request, which closes the connection. */
  boolean begin(Session session, CommandBatch batch, int command, CommandSpec spec) {
    if (spec != null) {
      if (batch.hasPages() && commands.originalName(spec) != null) {
        batch.inlineLargeValues(command);
      }
      session.onCommandStart(spec, keyspace.nowMs());
    } else if (CrossProtocolDetector.isSuspected(batch, command)) {
      session.closeAfterReply(true);
      session.clearActingUser();
      server.onCrossProtocolAttack(session);
      return false;
    }
    NumberedCommands numbered = session.numberedCommands();
    replyIndex = reply.size();
    isNumbered = numbered != null && numbered.advance();
    replyStart = reply.totalBytes();
    joinsBatch = numbered != null && ReplyRecorder.joinsBatch(spec, isNumbered);
    if (!joinsBatch) {
      replyRecorder.endBatch();
    }
    return true;
  }

  void refuse(Session session, CommandBatch batch, int command, CommandSpec spec, Refusal refusal) {
    // An unknown subcommand is not counted against its container command.
    boolean isCounted = spec == null || !spec.isContainer() || batch.argumentCount(command) == 1;
    stats.rejected(isCounted ? spec : null, refusal);
    if (session.proxy() != null) {
      session.proxy().onRefused(refusal);
      session.tracker(null);
    }
    reply.error(TransactionCommands.recordRejection(spec, session, refusal));
    if (isNumbered && !session.proxy().isBroken()) {
      replyRecorder.keep(session.numberedCommands(), reply, replyStart);
    }
  }

  /** Queues the command if it belongs to an open transaction; returns whether it does. */
  boolean tryQueue(Session session, CommandBatch batch, int command, CommandSpec spec) {
    if (session.transaction() == null || TransactionCommands.runsAtOnce(spec)) {
      return false;
    }
    TransactionExecutor.queue(session, batch, command, spec, reply);
    return true;
  }

  /** Like {@link #call}, and records the reply of an exactly-once write. */
  void callAndRecord(Session session, CommandBatch batch, int command, CommandSpec spec) {
    NumberedCommands numbered = session.numberedCommands();
    boolean isMessage = spec.has(CommandFlag.PUBLISHES);
    long dataOffset = isMessage ? stream.log().dataOffset() : 0;
    if (isNumbered) {
      replyRecorder.begin();
    }
    if (isNumbered || spec.has(CommandFlag.WRITE)) {
      flusher.countWrite();
    }
    call(session, batch, command, spec);
    if (isNumbered) {
      replyRecorder.end(numbered, reply, replyStart, joinsBatch);
    }
    if (isMessage) {
      // Its record needs no confirmation either, because a proxy never resends a message.
      stream.log().markMessagesSince(dataOffset);
    }
  }

  void call(Session session, CommandBatch batch, int command, CommandSpec spec) {
    invoker.call(execution, session, batch, command, spec, keyspace.nowMs(), true);
    if (execution.waiting() != null) {
      block(session, batch, command, spec, execution.waiting());
    }
  }

  /**
   * Blocks a command. A proxy's client waits without blocking the shared connection; any other
   * client blocks its own connection.
   */
  private void block(
      Session session, CommandBatch batch, int command, CommandSpec spec, KeyWait wait) {
    long id = session.proxy() == null ? -1 : session.proxy().takeWaitId();
    if (id < 0) {
      blocking.blockClient(session, batch, command, spec, wait);
    } else {
      blocking.blockProxied(session, id, batch, command, spec, wait);
      reply.simple(WaitingStatus.of(batch, command, wait.words()));
    }
  }

  /** Returns whether a script or EXEC may run, which cannot be repeated if its reply is large. */
  boolean reserveUnknownReply(Session session) {
    return session.proxy() != null || session.socket().reserveReply(MemoryBudgets.SMALL_BYTES);
  }

  /**
   * Reserves memory for the large reply of a read, or drops the reply and returns false. Only
   * running a command reveals its reply's size, and small replies must not wait behind large ones.
   */
  boolean keepReply(Session session, CommandSpec spec) {
    if (reply.totalBytes() - replyStart <= MemoryBudgets.SMALL_BYTES
        || reply.isOverfull()
        || !isRepeatable(session, spec)
        || session.socket().reserveReply(reply.totalBytes())) {
      return true;
    }
    reply.truncate(replyIndex);
    return false;
  }

  /** A proxy's connection is shared, and CLIENT CACHING applies to only one execution. */
  private static boolean isRepeatable(Session session, CommandSpec spec) {
    return spec.has(CommandFlag.READONLY)
        && !spec.runsScript()
        && !spec.mayReplicate()
        && session.proxy() == null
        && session.tracker() == null
        && session.replyMode() == ReplyMode.ON;
  }

  /** Completes the command's reply. */
  void end(Session session, CommandSpec spec) {
    if (session.replyMode() != ReplyMode.ON
        && (spec == null || !SubscriberRules.repliesWithSubscriptionAck(spec))) {
      dropReply(session);
    }
    if (session.proxy() != null) {
      announceQueuedMessages(session.proxy());
    }
    pushes.appendOwn(reply);
    if (!reply.checkSendable()) {
      reply.truncate(replyIndex);
      reply.error(CommandInvoker.TOO_LARGE);
    }
    session.clearActingUser();
    if (!session.touchesKeys() && session.proxy() != null) {
      endNoTouch(session, spec);
    }
  }

  private void announceQueuedMessages(ProxySocket proxy) {
    long number = proxy.takeQueuedMessageNumber();
    if (number != ForwardingPush.NO_MESSAGE) {
      reply.insert(replyIndex, ForwardingPush.QUEUED.encode(number));
    }
  }

  /** A proxy turns NO-TOUCH on for one command or transaction at a time. */
  private void endNoTouch(Session session, CommandSpec spec) {
    if (session.transaction() == null && !ProxySocket.isPreface(spec)) {
      session.touchesKeys(true);
      keyspace.recordsAccess(true);
    }
  }

  private void dropReply(Session session) {
    if (session.replyMode() == ReplyMode.SKIP_NEXT) {
      session.replyMode(ReplyMode.SKIP);
    } else {
      reply.truncate(replyIndex);
      if (session.replyMode() == ReplyMode.SKIP) {
        session.replyMode(ReplyMode.ON);
      }
    }
  }

  /** Executes the queued commands of a transaction atomically, for EXEC. */
  private void runQueued(Transaction transaction) {
    transactions.run(transaction, execution);
  }
}
