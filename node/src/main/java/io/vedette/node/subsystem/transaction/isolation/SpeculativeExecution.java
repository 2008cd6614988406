package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.log.BufferedEffects;
import io.vedette.node.subsystem.pubsub.HeldMessages;
import io.vedette.node.subsystem.pubsub.MessageOutbox;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.resp.UndeclaredKeysError;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.LockTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes a script or transaction that was sent to one shard, so that it can be rolled back if it
 * turns out to need a key that is locked or belongs to another shard.
 *
 * <p>A proxy then sends it again as a cross-shard transaction, and remembers to do so at once in
 * the future. The script of a directly connected client gets an error. Confined to the shard's
 * thread.
 */
public final class SpeculativeExecution implements TransactionHooks.Rollback {

  /** A point to roll back to. */
  public record Mark(KeyUndo.Mark keys, BufferedEffects.Mark written, int expired) {}

  /** The notifications for an expired key. A rollback does not undo an expiry. */
  private record Expiry(Runnable toReplicas, Runnable toSubscribers) {}

  private final CopyState state;
  private final LockTable locks;
  private final WriteStream stream;
  private final HeldMessages messages;
  private final KeyUndo undo;
  private final List<Expiry> expired = new ArrayList<>();

  /**
   * The key that is locked or on another shard; an empty list if the execution needs all keys; null
   * while it can still complete here.
   */
  private List<byte[]> missing;

  private Mark start;
  private long forwardedBytes;
  private boolean isOn;
  private boolean isRetryable;

  SpeculativeExecution(ShardCopyContext copy, WriteStream stream, HeldMessages messages) {
    this.state = copy.state();
    this.locks = copy.keyspace().locks();
    this.stream = stream;
    this.messages = messages;
    this.undo = new KeyUndo(copy.keyspace());
  }

  @Override
  public void begin(Session client) {
    if (state.ownsAllSlots() && locks.isEmpty()) {
      return;
    }
    isOn = true;
    forwardedBytes = 0;
    isRetryable = client.proxy() != null;
    start = new Mark(undo.mark(), BufferedEffects.NOTHING, 0);
    if (isRetryable) {
      messages.hold();
    }
  }

  /** Returns the rollback point at the start of the execution. */
  public Mark start() {
    return start;
  }

  /** Returns the point where a script inside a transaction begins. */
  public Mark mark() {
    return isRetryable ? start : new Mark(undo.mark(), stream.log().mark(), expired.size());
  }

  boolean isOn() {
    return isOn;
  }

  /** Whether the caller can retry as a cross-shard transaction. */
  public boolean isRetryable() {
    return isRetryable;
  }

  KeyUndo undo() {
    return undo;
  }

  /** Makes the caller retry because a key is not available, if the run can still be rolled back. */
  void onMissing(byte[] key) {
    if (missing == null && undo.canUndo(start.keys())) {
      missing = List.of(key);
    }
  }

  /**
   * Makes a proxy retry unless this shard alone can answer a command on all keys.
   *
   * @param slot the only slot that the command concerns, or {@link KeyPlacement#ANY_SLOT}
   */
  public void beforeAllKeysCommand(int slot) {
    // A client may already have the reply of a transaction that is only prepared here.
    boolean isLocal =
        state.ownsAllSlots()
            || slot != KeyPlacement.ANY_SLOT && state.owns(slot) && !locks.hasPreparedLock();
    if (isRetryable && !isLocal && missing == null) {
      missing = List.of();
    }
  }

  /**
   * Makes a proxy retry unless the message can be forwarded, or leaves its channel's shard and
   * follows those of prepared transactions.
   */
  public void beforePublish(Session client, CommandSpec spec, CommandBatch words) {
    if (!isRetryable) {
      return;
    }
    if (messages.outbox().carries(client, spec, words, 0)) {
      forwardedBytes += MessageOutbox.bytesOf(words, 0);
      if (!messages.outbox().accepts(forwardedBytes)) {
        beforeAllKeysCommand(KeyPlacement.ANY_SLOT);
      }
      return;
    }
    byte[] key = RespArrayBuilder.bytes(TransactionCommand.keysOf(spec, words, 0).getFirst());
    int slot = state.placement().slotOf(key);
    if (!state.owns(slot) || locks.isLocked(key, 0, key.length, false)) {
      beforeAllKeysCommand(slot);
    }
  }

  @Override
  public void checkMessages(Session client, Transaction transaction, CommandBatch commands) {
    long bytes = 0;
    for (int i = 0; i < commands.size(); i++) {
      if (messages.outbox().carries(client, transaction.spec(i), commands, i)) {
        bytes += MessageOutbox.bytesOf(commands, i);
      }
    }
    MessageOutbox outbox = messages.outbox();
    if (bytes > 0
        && !(transaction.isWatched() ? outbox.acceptsWatched(bytes) : outbox.accepts(bytes))) {
      throw requestRetry(client, List.of());
    }
  }

  @Override
  public boolean isRollbackOnly() {
    return missing != null;
  }

  @Override
  public void onExpired(int database, byte[] key, Runnable toReplicas, Runnable toSubscribers) {
    // Skip a key that is already saved for undo, because a rollback restores its expired fields.
    if (isOn && !undo.isSaved(new DatabaseKey(database, key, 0, key.length))) {
      expired.add(new Expiry(toReplicas, toSubscribers));
    }
  }

  /** Rolls back to a point, if that is possible. */
  public void rollBack(Mark mark) {
    if (isOn && undo.canUndo(mark.keys())) {
      undo.undo(mark.keys());
      stream.log().rollBackTo(mark.written());
      expired.subList(mark.expired(), expired.size()).forEach(each -> each.toReplicas().run());
    }
  }

  @Override
  public CommandError end(Session client) {
    if (!isOn) {
      return null;
    }
    List<byte[]> keys = missing;
    if (keys != null) {
      rollBack(start);
      messages.drop();
      expired.forEach(each -> each.toSubscribers().run());
    } else if (isRetryable) {
      messages.release();
    }
    undo.clear();
    expired.clear();
    missing = null;
    isOn = false;
    isRetryable = false;
    return keys == null ? null : requestRetry(client, keys);
  }

  private static CommandError requestRetry(Session client, List<byte[]> keys) {
    // The proxy reads an empty list as one key with an empty name.
    Refusal refusal = UndeclaredKeysError.of(ErrorCode.ELSEWHERE, keys);
    // The connection's later commands must not overtake the retry.
    client.proxy().onRefused(refusal);
    return new CommandError(refusal);
  }
}
