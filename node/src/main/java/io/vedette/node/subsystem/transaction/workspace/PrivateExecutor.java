package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.auth.acl.Account;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.subsystem.transaction.message.Action;
import io.vedette.node.subsystem.transaction.message.Action.Apply;
import io.vedette.node.subsystem.transaction.message.Action.Execute;
import io.vedette.node.subsystem.transaction.message.Action.Fetch;
import io.vedette.node.subsystem.transaction.message.Action.Reset;
import io.vedette.node.subsystem.transaction.message.ActionResult;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.ActionResult.Fetched;
import io.vedette.node.subsystem.transaction.message.ActionResult.None;
import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.node.subsystem.transaction.message.CommitEffect;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.CommandHandler;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.ScratchKeyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Operation;
import io.vedette.store.type.Types;
import io.vedette.store.type.dump.DumpCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Performs the {@link Action}s of transactions on their {@link Workspace}s.
 *
 * <p>A read of keys that the transaction has not changed runs on the committed data. Every other
 * command runs in a scratch keyspace. The transaction must hold the locks. Confined to the shard's
 * thread.
 */
public final class PrivateExecutor {
  private static final int KEEP_BYTES = 64 * 1024;
  private static final int RESP2 = 2;

  /** A value of this size is encoded without a reservation. */
  private static final int UNRESERVED_VALUE_BYTES = 4096;

  private final ShardCopyContext copy;
  private final InternalCommands internal;
  private final Consumer<Runnable> withoutMessages;
  private final Keyspace committed;
  private final ScratchKeyspace scratch;
  private final PrivateVersions versions;
  private final EffectRecorder recorder;
  private final ReplicationStreamExecutor replayer;
  private final Session session = InternalCommands.newSession(0, "coordinator", "");
  private final CommandBatch batch = new CommandBatch();
  private final ReplyBuffer reply = ReplyBuffer.limited();

  /** Indexed by whether a script calls the command, and whether it runs in the scratch keyspace. */
  private final Execution[][] executions = new Execution[2][2];

  /**
   * Creates an executor.
   *
   * @param withoutMessages runs a task, and discards the Pub/Sub messages that it publishes
   */
  public PrivateExecutor(
      ShardCopyContext copy, InternalCommands internal, Consumer<Runnable> withoutMessages) {
    this(copy, internal, withoutMessages, copy.keyspace());
  }

  private PrivateExecutor(
      ShardCopyContext copy,
      InternalCommands internal,
      Consumer<Runnable> withoutMessages,
      Keyspace committed) {
    this.copy = copy;
    this.internal = internal;
    this.withoutMessages = withoutMessages;
    this.committed = committed;
    this.recorder = new EffectRecorder(committed, copy.commands(), copy.events());
    this.scratch = new ScratchKeyspace(committed, recorder);
    this.versions = new PrivateVersions(committed, scratch);
    this.replayer =
        new ReplicationStreamExecutor(
            scratch.keyspace(), copy.commands(), copy.server(), copy.clock());
    scratch.keyspace().listeners().keyListener(copy.events());
    scratch.keyspace().listeners().setAccessListener(recorder);
  }

  /** Performs an action at the transaction's Unix time. */
  public ActionResult perform(Workspace workspace, Action action, long timeMs) {
    switch (action) {
      case Execute execute -> {
        return execute(
            workspace, execute.call(), execute.inputs(), !execute.inputs().isEmpty(), timeMs);
      }
      case Fetch fetch -> {
        return fetch(workspace, fetch.key(), fetch.maxBytes());
      }
      case Apply apply -> apply(workspace, apply.operation(), timeMs);
      case Reset _ -> workspace.clear();
    }
    return new None();
  }

  /**
   * Executes a command.
   *
   * @param inputs other shards' keys, which exist in the workspace only for this command
   * @param spansShards whether the keys belong to several shards, so that each needs its own
   *     effects
   */
  public Executed execute(
      Workspace workspace, Call call, List<KeyValue> inputs, boolean spansShards, long timeMs) {
    long reservedBytes = workspace.reservedBytes();
    inputs.forEach(value -> install(workspace, value));
    Executed result = execute(workspace, call, spansShards, timeMs);
    inputs.forEach(value -> workspace.forget(value.key()));
    // The coordinator accounts for the memory of the effects, so the next command can reuse the
    // reservation for the inputs.
    workspace.reuseReservationFrom(reservedBytes);
    return result;
  }

  private Executed execute(Workspace workspace, Call call, boolean spansShards, long timeMs) {
    CommandSpec spec = begin(call);
    if (spec.isForAllKeys() && !spec.isWrite()) {
      return Executed.replying(list(workspace, call, spec, timeMs));
    }
    if (!spec.mayReplicate()
        && !spec.hasUndeclaredKeys()
        && readsCommitted(workspace, call, spec)) {
      return Executed.replying(atTime(timeMs, () -> run(execution(call, false), spec, timeMs)));
    }
    Execution x = execution(call, true);
    scratch.prepare(timeMs);
    versions.begin(workspace, spansShards ? x : null);
    recorder.begin(spansShards ? x : null);
    KeyspaceEvents.Filter outer = copy.events().setFilter(recorder);
    Executed result = null;
    try {
      byte[] bytes = run(x, spec, timeMs);
      result =
          versions.missing().isEmpty()
              ? recorder.finish(x, call, bytes, () -> newValues(workspace))
              : recorder.withMissing(versions.missing());
    } finally {
      copy.events().setFilter(outer);
      versions.end(result != null && (result.hasChanges() || !result.effects().isEmpty()));
    }
    if (spec.isForAllKeys() && result.hasChanges()) {
      rearrange(workspace, spec, call);
    }

    return result;
  }

  private CommandSpec begin(Call call) {
    batch.clear(KEEP_BYTES);
    batch.addCommand(call.words());
    CommandSpec spec = copy.commands().resolveNamed(batch, 0);
    if (spec == null
        || copy.commands().handler(spec) == null
        || !spec.accepts(call.words().size())) {
      throw new TransactionAbort(TransactionErrors.UNKNOWN_COMMAND);
    }
    requireDatabase(call.database());
    session.select(call.database());
    session.protocol(call.protocol());
    return spec;
  }

  private void requireDatabase(int index) {
    if (index < 0 || index >= committed.databases()) {
      throw new TransactionAbort(Refusal.of(ErrorCode.ERR, "DB index is out of range"));
    }
  }

  private boolean readsCommitted(Workspace workspace, Call call, CommandSpec spec) {
    for (int position : spec.keysIn(batch, 0, 0)) {
      DatabaseKey key = new DatabaseKey(call.database(), call.text(position));
      if (workspace.has(key) || !workspace.isAvailable(key)) {
        return false;
      }
    }
    return workspace.sourceOf(call.database()) == call.database();
  }

  private Execution execution(Call call, boolean isInScratch) {
    Execution[] pair = executions[call.isScripted() ? 1 : 0];
    int index = isInScratch ? 1 : 0;
    if (pair[index] == null) {
      pair[index] =
          new Execution(
              isInScratch ? scratch.keyspace() : committed, copy.server(), reply, _ -> {});
      pair[index].events(copy.events());
      pair[index].mayBlock(false);
      if (call.isScripted()) {
        pair[index].beginScript();
      }
    }
    return pair[index];
  }

  private byte[] run(Execution x, CommandSpec spec, long timeMs) {
    reply.clear();
    reply.protocol(session.protocol());
    if (spec.has(CommandFlag.PUBLISHES)) {
      withoutMessages.accept(() -> internal.callInWorkspace(x, session, batch, spec, timeMs));
    } else {
      internal.callInWorkspace(x, session, batch, spec, timeMs);
    }
    return InternalCommands.takeReply(reply);
  }

  private byte[] atTime(long timeMs, Supplier<byte[]> read) {
    long nowMs = committed.nowMs();
    committed.advanceTo(timeMs);
    try {
      return read.get();
    } finally {
      committed.advanceTo(nowMs);
    }
  }

  private List<CommitEffect> newValues(Workspace workspace) {
    List<CommitEffect> effects = new ArrayList<>();
    for (DatabaseKey key : versions.written()) {
      Object entry =
          ScratchKeyspace.storedEntry(scratch.keyspace().database(key.database()), key.bytes());
      Operation restore =
          new Operation(true, key.database(), dump(workspace, key, entry).toCommand());
      effects.add(
          new CommitEffect(key.name(), restore, entry == null ? 0 : Entry.memoryBytes(entry)));
    }
    return effects;
  }

  // ---- commands on all keys

  private byte[] list(Workspace workspace, Call call, CommandSpec spec, long timeMs) {
    int source = workspace.sourceOf(call.database());
    Execution x = execution(call, source == Workspace.FLUSHED);
    session.select(Math.max(0, source));
    if (spec.name().equals("dbsize")
        && source != Workspace.FLUSHED
        && !committed.database(source).isVisibleSizeExact()) {
      throw new TransactionAbort(Failure.retry("slots are moving"));
    }
    WorkspaceListing listing =
        new WorkspaceListing(versions, committed, workspace, call.database());
    return atTime(timeMs, () -> listing.correct(x, run(x, spec, timeMs)));
  }

  private void rearrange(Workspace workspace, CommandSpec spec, Call call) {
    switch (spec.name()) {
      case "flushdb" -> workspace.flush(call.database());
      case "swapdb" ->
          workspace.swap(Integer.parseInt(call.text(1)), Integer.parseInt(call.text(2)));
      default -> IntStream.range(0, committed.databases()).forEach(workspace::flush);
    }
  }

  // ---- values

  /** Returns the content of a key as the transaction sees it, even if it has expired. */
  public Fetched fetch(Workspace workspace, DatabaseKey key, long maxBytes) {
    requireDatabase(key.database());
    Object entry = versions.entryOf(workspace, key);
    if (entry != null && Entry.memoryBytes(entry) > maxBytes) {
      return new Fetched(ValueStubs.of(key, entry), Entry.memoryBytes(entry));
    }
    KeyValue value = dump(workspace, key, entry);
    versions.recordAccess(workspace, key);
    return new Fetched(value, 0);
  }

  /** Returns the memory that the value of a key takes, as the transaction sees it. */
  public long memoryBytes(Workspace workspace, DatabaseKey key) {
    Object entry = versions.entryOf(workspace, key);
    return entry == null ? 0 : Entry.memoryBytes(entry);
  }

  private static KeyValue dump(Workspace workspace, DatabaseKey key, Object entry) {
    if (entry == null) {
      return KeyValue.absent(key);
    }
    // A value takes more memory than its DUMP payload, so only a value far above the limit is
    // rejected here.
    long bytes = Entry.memoryBytes(entry);
    long limit = TransactionErrors.MAX_SHIPPED_BYTES;
    if (bytes > UNRESERVED_VALUE_BYTES) {
      workspace.reserve(bytes > 4 * limit ? bytes : Math.min(bytes, limit / 2));
    }
    return new KeyValue(
        key, Math.max(0, Entry.expiresAtMs(entry)), DumpCommands.payload(entry, Types::value));
  }

  /** Makes a value of another shard the private version of its key. */
  public void install(Workspace workspace, KeyValue value) {
    requireDatabase(value.key().database());
    workspace.forget(value.key());
    workspace.put(value.key(), null);
    if (value.expiresAtMs() != KeyValue.ABSENT) {
      // A sparse bitmap can expand to a hundred times its compressed payload.
      long decodedBytes = DumpPayload.compressedStringLength(value.payload());
      workspace.reserve(value.payload().length + MemoryReservation.ofDecoded(decodedBytes));
      replay(workspace, value.key().database(), InternalCommands.parse(value.toCommand()));
    }
  }

  /** Repeats an operation of the commit on the private versions. */
  public void apply(Workspace workspace, Operation operation, long timeMs) {
    CommandBatch commands = InternalCommands.parse(operation.commands());
    if (operation.isEffect()) {
      replay(workspace, operation.database(), commands);
    } else if (hasKeys(commands)) {
      // A command without keys, such as FUNCTION LOAD, has no private version to act on.
      execute(workspace, Call.of(operation.database(), RESP2, false, commands, 0), false, timeMs);
    }
  }

  private boolean hasKeys(CommandBatch command) {
    CommandSpec spec = copy.commands().resolveNamed(command, 0);
    return spec != null && !spec.keySpecs().isEmpty();
  }

  private void replay(Workspace workspace, int database, CommandBatch commands) {
    versions.begin(workspace, null);
    KeyspaceEvents.Filter outer = copy.events().setFilter((_, _, _, _, _) -> true);
    try {
      for (int i = 0; i < commands.size(); i++) {
        CommandSpec spec = copy.commands().resolve(commands, i);
        // An annotation is in no command table.
        if (spec != null && spec.isForAllKeys()) {
          rearrange(workspace, spec, Call.of(database, RESP2, false, commands, i));
        } else if (spec != null) {
          replayer.executeWithoutExpiry(commands, i, database);
        }
      }
    } finally {
      copy.events().setFilter(outer);
      versions.end(true);
    }
  }

  /**
   * Runs a check that changes nothing, with the rights of a user.
   *
   * @param keys the only keys that exist for the check
   * @return the error reply that the check has thrown; null if there is none
   */
  public byte[] check(
      Call call,
      Account user,
      List<KeyValue> keys,
      CommandHandler check,
      MemoryReservation memory,
      long timeMs) {
    Workspace workspace = new Workspace(_ -> true, memory);
    IntStream.range(0, committed.databases()).forEach(workspace::flush);
    keys.forEach(value -> install(workspace, value));
    CommandSpec spec = begin(call);
    Execution x = execution(call, true);
    scratch.prepare(timeMs);
    versions.begin(workspace, null);
    recorder.begin(null);
    KeyspaceEvents.Filter outer = copy.events().setFilter(recorder);
    session.account(user);
    try {
      x.begin(batch, 0, spec, session, timeMs);
      check.execute(x);
      return null;
    } catch (CommandError e) {
      reply.clear();
      reply.error(e.getMessage());
      return reply.toByteArray();
    } finally {
      reply.clear();
      session.account(null);
      copy.events().setFilter(outer);
      versions.end(false);
      workspace.clear();
    }
  }
}
