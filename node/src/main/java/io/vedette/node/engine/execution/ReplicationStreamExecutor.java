package io.vedette.node.engine.execution;

import io.vedette.node.engine.client.NullSocket;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.CommandHandler;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.DroppedData;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.reply.ReplyRecords;
import io.vedette.store.script.ScriptReplication;
import io.vedette.store.transaction.TransactionRecords;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Executes the commands of a master's replication stream without precondition checks, replies or
 * propagation. The received stream is itself the record of their effects.
 *
 * <p>A command that fails here has succeeded on the master, so the data has diverged. As in Redis,
 * execution continues; the command is reported to {@link DroppedData}.
 */
public final class ReplicationStreamExecutor implements ReplicatedCommandExecutor, AofReplayer {
  private static final int MAX_QUOTED_ARGUMENTS = 3;

  private final Commands commands;
  private final ShardClock clock;
  private final Session internalSession = new Session(0, "", "", 0, NullSocket.INSTANCE);
  private Session master = internalSession;
  private Consumer<Session> masters = session -> {};

  /** Null while files are being loaded. */
  private CopyStats stats;

  private CommandObserver observation;
  private byte[] notePrefix;
  private Consumer<String> noteListener;

  /** When the current batch of the master's stream began. */
  private long batchStartNs;

  /** Whether a batch is being applied. Its commands share one reading of the clock. */
  private boolean isInBatch;

  private boolean hasExecutedInBatch;

  private final ReplyBuffer unread = ReplyBuffer.limited();
  private final Keyspace keyspace;
  private final Execution execution;

  private final KeyPrefetcher prefetcher = new KeyPrefetcher();

  public ReplicationStreamExecutor(
      Keyspace keyspace, Commands commands, ServerContext server, ShardClock clock) {
    this.keyspace = keyspace;
    this.commands = commands;
    this.clock = clock;
    this.execution = new Execution(keyspace, server, unread, transaction -> {});
    this.execution.mayBlock(false);
    this.internalSession.authenticated(true);
    this.internalSession.kind(ClientKind.MASTER);
  }

  /** Enables keyspace notifications for replicated commands. */
  public void events(KeyspaceEvents events) {
    execution.events(events);
  }

  /** Includes replicated commands in the copy's statistics and monitoring. */
  public void observe(CopyStats counts, CommandObserver observer) {
    stats = counts;
    observation = observer;
  }

  /** Sets the listener that receives the master's session, or null when there is no link. */
  public void onMaster(Consumer<Session> listener) {
    masters = listener;
  }

  @Override
  public void setMaster(Session updated) {
    master = updated == null ? internalSession : updated;
    masters.accept(updated);
  }

  @Override
  public void beginBatch() {
    isInBatch = true;
    batchStartNs = clock.monotonicNs();
    keyspace.advanceTo(clock.wallMs());
  }

  @Override
  public void endBatch() {
    if (hasExecutedInBatch && stats != null) {
      stats.recordBatchDuration(clock.monotonicNs() - batchStartNs);
    }
    isInBatch = false;
    hasExecutedInBatch = false;
    master.markActive(keyspace.nowMs());
  }

  @Override
  public boolean supports(CommandBatch batch, int command) {
    return handler(commands.resolve(batch, command)) != null;
  }

  private CommandHandler handler(CommandSpec spec) {
    return spec == null || spec.has(CommandFlag.ABSENT) ? null : commands.handler(spec);
  }

  @Override
  public boolean hasDatabase(int index) {
    return index >= 0 && index < keyspace.databases();
  }

  @Override
  public void execute(CommandBatch batch, int command, int database) {
    if (!executeIfKnown(batch, command, database)) {
      keyspace.dropped().record("an unsupported command", describe(batch, command, database));
    }
  }

  /** Executes a command with local key expiry disabled. */
  public void executeWithoutExpiry(CommandBatch batch, int command, int database) {
    ExpiryPolicy before = keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    try {
      execute(batch, command, database);
    } finally {
      keyspace.expiryPolicy(before);
    }
  }

  @Override
  public void replconf(CommandBatch batch, int command) {
    ScriptReplication.take(batch, command, keyspace);
    TransactionRecords.apply(batch, command, keyspace.locks(), keyspace.commitRecords());
    ReplyRecords.apply(batch, command, keyspace.replies());
    keyspace.subscribedProxies().apply(batch, command);
    if (noteListener == null) {
      return;
    }
    int from = batch.offset(command, 2);
    int length = batch.length(command, 2);
    int headEnd = from + Math.min(length, notePrefix.length);
    if (Arrays.equals(notePrefix, 0, notePrefix.length, batch.bytes(), from, headEnd)) {
      noteListener.accept(
          new String(batch.bytes(), headEnd, from + length - headEnd, StandardCharsets.UTF_8));
    }
  }

  /** Passes on the rest of each REPLCONF value that starts with the prefix. */
  public void onNote(String prefix, Consumer<String> listener) {
    notePrefix = prefix.getBytes(StandardCharsets.UTF_8);
    noteListener = listener;
  }

  @Override
  public void lookAhead(CommandBatch batch, int from, int until, int database) {
    prefetcher.touch(batch, from, until, keyspace.database(database));
  }

  @Override
  public boolean executeIfKnown(CommandBatch batch, int command, int database) {
    CommandSpec spec = commands.resolve(batch, command);
    CommandHandler handler = handler(spec);
    if (handler == null) {
      return false;
    }
    if (isInBatch) {
      hasExecutedInBatch = true;
      prefetcher.reached(batch, command, keyspace.database(database));
    } else {
      keyspace.advanceTo(clock.wallMs());
    }
    long nowMs = keyspace.nowMs();
    master.select(database);
    master.onCommandStart(spec, nowMs);
    execution.begin(batch, command, spec, master, nowMs);
    boolean timed = observation != null && observation.shouldTime(spec);
    long startedNs = timed ? clock.monotonicNs() : 0;
    try {
      // A handler would ignore the arguments that a newer server has added to its command.
      if (!spec.accepts(batch.argumentCount(command))) {
        throw CommandError.wrongArity(spec.name());
      }
      handler.execute(execution);
    } catch (CommandError e) {
      keyspace
          .dropped()
          .record(
              "a failed '" + spec.name() + "' command",
              describe(batch, command, database) + ": " + e.getMessage());
      if (stats != null) {
        stats.recordStreamFailure();
        stats.failed(spec, e.getMessage());
      }
    }
    if (timed) {
      long tookNs = clock.monotonicNs() - startedNs;
      observation.recordDuration(spec, master, batch, command, nowMs, tookNs);
    }
    if (stats != null) {
      stats.streamed(spec);
      if (observation.isMonitored()) {
        observation.feedMonitors(spec, master, batch, command, nowMs * 1000);
      }
      stats.recordChanges(execution.changes());
    }
    unread.clear();
    return true;
  }

  /** Identifies a command by its first key, so that no value is logged, or else by its start. */
  private String describe(CommandBatch batch, int command, int database) {
    CommandSpec spec = commands.resolve(batch, command);
    int arguments = batch.argumentCount(command);
    if (spec != null && !spec.keySpecs().isEmpty()) {
      for (int key : spec.keySpecs().getFirst().place().in(batch, command, 0)) {
        return "key " + quote(batch, command, key) + " in database " + database;
      }
    }
    return IntStream.range(0, Math.min(arguments, MAX_QUOTED_ARGUMENTS))
        .mapToObj(argument -> quote(batch, command, argument))
        .collect(Collectors.joining(" "));
  }

  private static String quote(CommandBatch batch, int command, int argument) {
    return DroppedData.quote(batch.copy(command, argument, DroppedData.MAX_QUOTED_BYTES + 1));
  }
}
