package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandObserver;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;

/**
 * Executes the commands of cross-shard transactions, which no connection is waiting for. The caller
 * has done the admission checks. Confined to the shard's thread.
 */
public final class InternalCommands {
  private final ShardCore core;
  private final Keyspace keyspace;
  private final CopyState state;
  private final WriteStream stream;
  private final ShardClock clock;
  private final CommandInvoker invoker;
  private final CommandObserver observer;
  private final Commands table;
  private final CommandPreconditions preconditions;
  private final ClientPause pause;
  private final ScriptScheduler scriptScheduler;
  private final BlockedClientHandler blocking;
  private final ReplyRecorder replyRecorder;
  private final ReplicationStreamExecutor replayer;
  private final ReplyBuffer reply = ReplyBuffer.limited();
  private final Execution execution;
  private final KeyspaceEvents events;

  public InternalCommands(
      ShardCopyContext copy,
      ShardCore core,
      CommandPipeline pipeline,
      WriteStream stream,
      ClientPause pause,
      ScriptScheduler scriptScheduler) {
    this.core = core;
    this.keyspace = copy.keyspace();
    this.state = copy.state();
    this.stream = stream;
    this.clock = copy.clock();
    this.invoker = pipeline.invoker();
    this.observer = invoker.observer();
    this.table = copy.commands();
    this.preconditions = pipeline.preconditions();
    this.pause = pause;
    this.scriptScheduler = scriptScheduler;
    this.blocking = pipeline.blocking();
    this.replyRecorder = pipeline.replyRecorder();
    this.replayer = new ReplicationStreamExecutor(keyspace, copy.commands(), copy.server(), clock);
    this.execution = new Execution(keyspace, copy.server(), reply, _ -> {});
    this.events = copy.events();
    execution.events(events);
    replayer.events(events);
  }

  /** Parses complete commands; throws {@link CommandError} if they are malformed. */
  public static CommandBatch parse(byte[] commands) {
    CommandBatch batch = new CommandBatch();
    batch.append(commands, 0, commands.length);
    try {
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    if (batch.hasPartial()) {
      throw new CommandError("ERR incomplete command in a transaction");
    }
    return batch;
  }

  /** Creates a session that has no connection. */
  public static Session newSession(long id, String remoteAddress, String localAddress) {
    Session session = new Session(id, remoteAddress, localAddress, 0, NullSocket.INSTANCE);
    session.authenticated(true);
    return session;
  }

  public ReplyRecorder replyRecorder() {
    return replyRecorder;
  }

  /** Whether a script is paused halfway, so that neither data nor locks may be touched. */
  public boolean isScriptPaused() {
    return scriptScheduler.isPaused();
  }

  /** Returns the {@code BUSY} error if a script has exceeded its time limit; otherwise null. */
  public String busyError() {
    return scriptScheduler.busyError();
  }

  /** Whether this copy is the master, holds its lease, is not fenced, and serves reads. */
  public boolean mayRead() {
    return !stream.isReplica()
        && !scriptScheduler.isPaused()
        && !state.isLoading()
        && !state.holdsCommands()
        && !pause.holdsAll()
        && state.mayAcknowledge()
        && state.publishRefusal() == null;
  }

  /**
   * Whether {@link #mayRead} holds and the replication stream is writable. A commit waits for this.
   * It omits the checks that refuse writes, such as {@code min-replicas-to-write}.
   */
  public boolean mayWrite() {
    return mayRead() && !pause.holdsWrites() && !state.keepsExpired();
  }

  /**
   * Runs {@code commands} as one transaction in the replication stream, runs {@code done}, and then
   * serves the blocked clients whose keys became ready.
   *
   * @param runsScript whether the commands may pause, in which case this method returns before they
   *     have finished
   */
  public void run(Session session, boolean runsScript, Runnable commands, Runnable done) {
    keyspace.advanceTo(clock.wallMs());
    core.enter(session);
    Runnable all =
        () -> {
          try {
            stream.beginTransaction();
            execution.mayBlock(false);
            commands.run();
            stream.endTransaction();
          } catch (RuntimeException | VirtualMachineError e) {
            // Command handlers turn their failures into error replies, so this failure comes from
            // the replication log and has left it incomplete.
            throw PartialWriteError.of("a cross-shard transaction", e);
          }
          core.leave();
          done.run();
          serveBlocked();
        };
    if (runsScript) {
      scriptScheduler.begin(new ClientInputQueue(session, _ -> {}), all);
    } else {
      all.run();
    }
  }

  /**
   * Starts to time a cross-shard transaction, including the handling of values from other shards.
   * The returned action records the total time for the first command in the slow log, unless an
   * entry has been added in the meantime.
   */
  public Runnable startTiming(Session session, CommandBatch commands) {
    long startedNs = clock.monotonicNs();
    long loggedBefore = observer.slowCommandCount();
    return () -> {
      if (commands.size() > 0 && observer.slowCommandCount() == loggedBefore) {
        CommandSpec spec = table.resolveNamed(commands, 0);
        observer.recordDuration(
            spec, session, commands, 0, clock.wallMs(), clock.monotonicNs() - startedNs);
      }
    };
  }

  /** Serves the blocked clients that a released lock has kept waiting. */
  public void serveBlocked() {
    blocking.retryLockedOut();
    core.serveWoken();
  }

  /** Executes a client's command inside {@link #run} and returns its reply. */
  public byte[] call(Session session, CommandBatch batch, int command, CommandSpec spec) {
    reply.clear();
    reply.protocol(session.protocol());
    String refusal = preconditions.refusalAtExec(spec, session, batch, command);
    if (refusal == null) {
      invoker.call(execution, session, batch, command, spec, keyspace.nowMs(), true);
    }
    if (refusal != null || reply.isOverfull()) {
      reply.clear();
      reply.error(refusal != null ? refusal : CommandInvoker.TOO_LARGE);
    }
    byte[] bytes = reply.toByteArray();
    reply.clear();
    return bytes;
  }

  /** Applies an effect as a replica would: nothing expires and no event is published. */
  public void apply(int database, CommandBatch batch, int command) {
    apply(database, batch, command, false);
  }

  private void apply(int database, CommandBatch batch, int command, boolean publishesEvents) {
    KeyspaceEvents.Filter filter = events.setFilter(publishesEvents ? null : (_, _, _, _) -> true);
    long transactionTimeMs = keyspace.nowMs();
    replayer.executeWithoutExpiry(batch, command, database);
    keyspace.advanceTo(transactionTimeMs);
    events.setFilter(filter);
  }

  /** Applies an effect without expiring keys, and appends it to the replication stream. */
  public void applyAndLog(int database, CommandBatch batch, int command, boolean publishesEvents) {
    invoker.applyAndLog(
        database, batch, command, () -> apply(database, batch, command, publishesEvents));
  }
}
