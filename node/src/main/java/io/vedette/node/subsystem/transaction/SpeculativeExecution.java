package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.log.BufferedEffects;
import io.vedette.node.subsystem.pubsub.HeldMessages;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.UndeclaredKeysError;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Database;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.LockTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Executes commands so that they can be rolled back if they turn out to need a key that is locked
 * or belongs to another shard.
 *
 * <p>A proxy or a coordinator can retry with more keys. Its commands therefore continue as if such
 * a key were available, which reveals further keys, and everything is rolled back at the end. The
 * script of a directly connected client fails at the first such key. Confined to the shard's
 * thread.
 */
public final class SpeculativeExecution implements TransactionHooks.Rollback {
  /** The most missing keys that a first run looks for. */
  private static final int FIRST_MISSING_KEYS = 1_000;

  /**
   * How many more missing keys a later run looks for per key already shipped, so that few runs are
   * needed.
   */
  private static final int MISSING_PER_SHIPPED_KEY = 3;

  /** Limits the commands after the first missing key. Without its data a script may never end. */
  private static final int COMMANDS_PER_MISSING_KEY = 10;

  /** A point to roll back to. */
  public record Mark(KeyUndo.Mark keys, BufferedEffects.Mark written, int expired) {}

  /**
   * How a run ended. Unless it is complete, it had no effect.
   *
   * @param missing the keys to retry with
   * @param query the query to retry with; null if there is none or if keys are missing
   * @param error why a retry is useless; null if it is not
   */
  public record Result(List<DatabaseKey> missing, KeyQuery query, String error) {
    static final Result COMPLETE = new Result(List.of(), null, null);

    public boolean isComplete() {
      return this == COMPLETE;
    }
  }

  /** The notifications for an expired key. A rollback does not undo an expiry. */
  private record Expiry(Runnable toReplicas, Runnable toSubscribers) {}

  private final CopyState state;
  private final LockTable locks;
  private final WriteStream stream;
  private final HeldMessages messages;
  private final KeyUndo undo;
  private final List<Expiry> expired = new ArrayList<>();
  private final SequencedSet<DatabaseKey> missing = new LinkedHashSet<>();
  private KeyQuery missingQuery;
  private Mark start;
  private int maxMissingKeys;
  private int commandsLeft;
  private String error;
  private boolean isOn;
  private boolean isRetryable;

  /** Null unless a coordinator runs commands on shipped keys. */
  private ShippedKeys shipped;

  /** Null unless a coordinator runs scripts as a read, because a shard refuses writes. */
  private String writeRefusal;

  SpeculativeExecution(ShardCopyContext copy, WriteStream stream, HeldMessages messages) {
    this.state = copy.state();
    this.locks = copy.keyspace().locks();
    this.stream = stream;
    this.messages = messages;
    this.undo = new KeyUndo(copy.keyspace());
  }

  // ---- begin

  @Override
  public void begin(Session client) {
    if (!state.ownsAllSlots() || !locks.isEmpty()) {
      begin(client.proxy() != null);
    }
  }

  /**
   * Begins a coordinator's commands, inside a transaction of the stream.
   *
   * @param keys null if none were shipped
   * @param scriptWriteRefusal the error if a script tries to write; null if scripts may write
   */
  void beginCoordinated(ShippedKeys keys, String scriptWriteRefusal, int shippedKeys) {
    begin(true);
    limitSearch(shippedKeys);
    shipped = keys;
    writeRefusal = scriptWriteRefusal;
  }

  private void begin(boolean mayRetry) {
    isOn = true;
    isRetryable = mayRetry;
    start = new Mark(undo.mark(), BufferedEffects.NOTHING, 0);
    if (mayRetry) {
      limitSearch(0);
      messages.hold();
    }
  }

  private void limitSearch(int shippedKeys) {
    maxMissingKeys = FIRST_MISSING_KEYS + MISSING_PER_SHIPPED_KEY * shippedKeys;
    commandsLeft = COMMANDS_PER_MISSING_KEY * maxMissingKeys;
  }

  /** Puts a shipped key in place until the run ends. */
  void install(Database database, DatabaseKey key, Runnable write) {
    undo.save(database, key, KeyUndo.Kind.SHIPPED);
    write.run();
  }

  /** Returns the point where the run began. */
  public Mark start() {
    return start;
  }

  /** Returns the point where a script inside a transaction begins. */
  public Mark mark() {
    return isRetryable ? start : new Mark(undo.mark(), stream.log().mark(), expired.size());
  }

  // ---- while it runs

  boolean isOn() {
    return isOn;
  }

  /** Whether the caller can retry with missing keys. */
  public boolean isRetryable() {
    return isRetryable;
  }

  /** Returns the shipped keys; null if there are none. */
  ShippedKeys shipped() {
    return shipped;
  }

  KeyUndo undo() {
    return undo;
  }

  /** Notes a key that is not available; returns false if the run cannot continue without it. */
  boolean addMissing(DatabaseKey key) {
    if (!undo.canUndo(start.keys())) {
      return false;
    }
    missing.add(key);
    return true;
  }

  /** Ends the run at the current command, unless the answer to the query is known. */
  public void require(KeyQuery query) {
    if (shipped == null || !shipped.isAnswered(query)) {
      missingQuery = query;
    }
  }

  /** Whether the run's transaction has locked all shards for its scripts. */
  public boolean hasAllShards() {
    return shipped != null && !shipped.queries().isEmpty();
  }

  /** Returns how many keys of a counted database the local {@code DBSIZE} does not include. */
  public long uncountedKeys(int database) {
    return shipped.uncountedKeys(database);
  }

  /** Makes the run end with an error and no effect, unless keys are missing. */
  public void fail(String reason) {
    error = error == null ? reason : error;
  }

  /** Fails the run if its scripts must not write. Called before a script writes or publishes. */
  public void beforeScriptWrite() {
    if (writeRefusal != null) {
      fail(writeRefusal);
    }
  }

  @Override
  public boolean isDoomed() {
    return !missing.isEmpty() || missingQuery != null || error != null;
  }

  @Override
  public boolean tryContinue(CommandSpec spec) {
    return error == null
        && missingQuery == null
        && missing.size() < maxMissingKeys
        && commandsLeft-- > 0
        && !(spec.isWrite() && spec.keySpecs().isEmpty());
  }

  @Override
  public boolean tryForward(Execution executed) {
    return shipped != null && (isDoomed() || shipped.forward(executed));
  }

  @Override
  public boolean tryForwardExpiry(int database, byte[] key, byte[][] command) {
    DatabaseKey name = shippedKey(database, key);
    if (name != null) {
      shipped.forwardExpiry(name, CommandText.ofBytes(command));
    }
    return name != null;
  }

  /** Returns the key if it is another shard's that was shipped here; otherwise null. */
  private DatabaseKey shippedKey(int database, byte[] key) {
    if (shipped == null) {
      return null;
    }
    DatabaseKey name = new DatabaseKey(database, key, 0, key.length);
    return shipped.contains(name) ? name : null;
  }

  @Override
  public void onExpired(int database, byte[] key, Runnable toReplicas, Runnable toSubscribers) {
    // Skip a key that is already saved for undo, because a rollback restores its expired fields.
    if (isOn
        && shippedKey(database, key) == null
        && !undo.isSaved(new DatabaseKey(database, key, 0, key.length))) {
      expired.add(new Expiry(toReplicas, toSubscribers));
    }
  }

  /** Returns the keys of this shard that the run has written. */
  List<DatabaseKey> writtenKeys() {
    return undo.ownKeys();
  }

  // ---- end

  /** Rolls back to a point, if that is possible. */
  public void rollBack(Mark mark) {
    if (isOn && undo.canUndo(mark.keys())) {
      undo.undo(mark.keys());
      stream.log().rollBackTo(mark.written());
      expired.subList(mark.expired(), expired.size()).forEach(each -> each.toReplicas().run());
    }
  }

  /** Ends the run, before the transaction of the stream ends. */
  Result end() {
    if (!isOn) {
      return Result.COMPLETE;
    }
    Result result = Result.COMPLETE;
    if (isDoomed()) {
      // Missing keys take precedence, because their absence may have caused the query or error.
      result =
          missing.isEmpty()
              ? new Result(List.of(), missingQuery, error)
              : new Result(List.copyOf(missing), null, null);
      rollBack(start);
      messages.drop();
      expired.forEach(each -> each.toSubscribers().run());
    } else if (isRetryable) {
      if (shipped != null) {
        undo.removeShipped();
      }
      messages.release();
    }
    undo.clear();
    expired.clear();
    missing.clear();
    missingQuery = null;
    error = null;
    shipped = null;
    writeRefusal = null;
    isOn = false;
    isRetryable = false;
    return result;
  }

  @Override
  public CommandError end(Session client) {
    Result result = end();
    if (result.isComplete()) {
      return null;
    }
    if (result.error() != null) {
      return new CommandError(result.error());
    }
    // If only a query is missing, the list is empty, which the proxy reads as one key with an empty
    // name.
    List<byte[]> keys = result.missing().stream().map(DatabaseKey::bytes).toList();
    String refusal = UndeclaredKeysError.error(ProxyCommands.ELSEWHERE, keys);
    // The connection's later commands must not overtake the retry.
    client.proxy().onRefused(refusal);
    return new CommandError(refusal);
  }
}
