package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Executes the commands of cross-shard transactions, which no connection is waiting for. The caller
 * has done the admission checks. Confined to the shard's thread.
 */
public final class InternalCommands {
  private static final byte[] ZADD = "ZADD".getBytes(StandardCharsets.US_ASCII);

  private final ShardCore core;
  private final Keyspace keyspace;
  private final CopyState state;
  private final WriteStream stream;
  private final ShardClock clock;
  private final CommandInvoker invoker;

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
  public Refusal busyRefusal() {
    return scriptScheduler.busyRefusal();
  }

  /** Whether this copy is the master, holds its lease, is not fenced, and serves reads. */
  public boolean mayRead() {
    return !stream.isReplica() && mayServe();
  }

  /** Like {@link #mayRead}, but also true for the master of a standby. */
  public boolean mayServe() {
    return !scriptScheduler.isPaused()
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
   */
  public void run(Session session, Runnable commands, Runnable done) {
    keyspace.advanceTo(clock.wallMs());
    core.enter(session);
    try {
      stream.beginTransaction();
      execution.mayBlock(false);
      commands.run();
      stream.endTransaction();
    } catch (RuntimeException | VirtualMachineError e) {
      // Command handlers turn their failures into error replies, so this failure comes from the
      // replication log and has left it incomplete.
      throw PartialWriteError.of("a cross-shard transaction", e);
    }
    core.leave();
    done.run();
    serveBlocked();
  }

  /** Serves the blocked clients that were waiting for a lock that has now been released. */
  public void serveBlocked() {
    blocking.retryLockedOut();
    core.serveWoken();
  }

  /** Executes a command inside {@link #run} and returns its reply. */
  public byte[] call(Session session, CommandBatch batch, int command, CommandSpec spec) {
    return call(execution, session, batch, command, spec, keyspace.nowMs());
  }

  /** Executes a command in a context of the caller, and returns its reply. */
  public byte[] call(
      Execution x, Session session, CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    x.reply().clear();
    x.reply().protocol(session.protocol());
    invoker.call(x, session, batch, command, spec, nowMs, true);
    return takeReply(x.reply());
  }

  /** See {@link CommandInvoker#callInWorkspace}. */
  public void callInWorkspace(
      Execution x, Session session, CommandBatch batch, CommandSpec spec, long nowMs) {
    invoker.callInWorkspace(x, session, batch, spec, nowMs);
  }

  /** Returns the error for a queued command that its user may not run; null if there is none. */
  public Refusal aclRefusal(Session session, CommandBatch batch, int command, CommandSpec spec) {
    return preconditions.refusalAtExec(spec, session, batch, command);
  }

  /** Returns the only reply in a buffer, or an error if it is too large. Clears the buffer. */
  public static byte[] takeReply(ReplyBuffer buffer) {
    if (!buffer.checkSendable()) {
      buffer.clear();
      buffer.error(CommandInvoker.TOO_LARGE);
    }
    byte[] bytes = buffer.toByteArray();
    buffer.clear();
    return bytes;
  }

  private void apply(int database, CommandBatch batch, int command, boolean publishesEvents) {
    boolean[] hasEvents = {false};
    KeyspaceEvents.Filter filter =
        events.setFilter((_, _, _, _, _) -> {
          hasEvents[0] = true;
          return !publishesEvents;
        });
    long transactionTimeMs = keyspace.nowMs();
    replayer.executeWithoutExpiry(batch, command, database);
    if (publishesEvents
        && !hasEvents[0]
        && Arrays.equals(batch.copy(command, 0, ZADD.length), ZADD)) {
      // Unlike its effect, ZMOVE has an event even if the destination already had the members.
      events.emit(
          EventClass.ZSET,
          "zadd",
          database,
          batch.bytes(),
          batch.offset(command, 1),
          batch.length(command, 1));
    }
    keyspace.advanceTo(transactionTimeMs);
    events.setFilter(filter);
  }

  /** Applies an effect without expiring keys, and appends it to the replication stream. */
  public void applyAndLog(int database, CommandBatch batch, int command, boolean publishesEvents) {
    invoker.applyAndLog(
        database, batch, command, () -> apply(database, batch, command, publishesEvents));
  }
}
