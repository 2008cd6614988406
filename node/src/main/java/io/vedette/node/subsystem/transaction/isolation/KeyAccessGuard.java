package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.UndeclaredKeysError;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.KeyGuard;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.LockTable;
import java.util.Arrays;
import java.util.List;

/**
 * Enforces the rule for every access to a key: this shard owns the key and no other transaction
 * locks it.
 *
 * <p>A plain command was routed by its slots and {@linkplain LockedKeyCheck admitted} by the keys
 * it names, so only locks are checked again. A command in a {@link SpeculativeExecution} is checked
 * in full. Confined to the shard's thread.
 */
public final class KeyAccessGuard implements KeyGuard, TransactionHooks.Guard {
  private static final CommandError FOREIGN = new CommandError("ERR " + ProxyCommands.FOREIGN_KEY);
  private static final CommandError LOCKED =
      new CommandError(
          ProxyCommands.AGAIN
              + " A key is locked by a cross-shard transaction: the command was not executed.");

  private final Keyspace keyspace;
  private final LockTable locks;
  private final CopyState state;
  private final WriteStream stream;
  private final SpeculativeExecution speculation;
  private Session caller;

  KeyAccessGuard(ShardCopyContext copy, WriteStream stream, SpeculativeExecution speculation) {
    this.keyspace = copy.keyspace();
    this.locks = keyspace.locks();
    this.state = copy.state();
    this.stream = stream;
    this.speculation = speculation;
  }

  /** Whether a command must be guarded. A script or EXEC is guarded command by command. */
  @Override
  public boolean isNeeded(CommandSpec spec) {
    return (speculation.isOn() || !locks.isEmpty()) && !spec.runsScript() && !spec.isInternal();
  }

  @Override
  public void enter(Execution command) {
    caller = command.session();
    keyspace.guard(this);
  }

  @Override
  public void exit() {
    keyspace.guard(null);
    caller = null;
  }

  /** Whether all keys that a command names are this shard's and unlocked. */
  public boolean hasKeysOf(CommandSpec spec, CommandBatch batch, int command) {
    if (state.ownsAllSlots() && locks.isEmpty()) {
      return true;
    }
    for (int key : spec.keysIn(batch, command, 0)) {
      int offset = batch.offset(command, key);
      int length = batch.length(command, key);
      if (!owns(batch.bytes(), offset, length)
          || isLocked(batch.bytes(), offset, length, spec.isWrite())) {
        return false;
      }
    }
    return true;
  }

  private boolean owns(byte[] key, int offset, int length) {
    return state.owns(state.placement().slotOf(key, offset, length));
  }

  /**
   * Whether a lock forbids the access. A replica does not enforce locks, because its reads may be
   * stale anyway.
   */
  private boolean isLocked(byte[] key, int offset, int length, boolean isWrite) {
    return locks.isLocked(key, offset, length, isWrite) && !stream.isReplica();
  }

  @Override
  public void beforeAccess(Database database, byte[] key, int offset, int length, boolean isWrite) {
    boolean isLocked = isLocked(key, offset, length, isWrite);
    if (isLocked && !speculation.isRetryable()) {
      throw locked(Arrays.copyOfRange(key, offset, offset + length));
    }
    if (!speculation.isOn()) {
      return;
    }
    if (isLocked || speculation.isRetryable() && !owns(key, offset, length)) {
      speculation.onMissing(Arrays.copyOfRange(key, offset, offset + length));
      throw FOREIGN;
    }
    if (isWrite) {
      keyspace.guard(null);
      speculation.undo().save(database, new DatabaseKey(database.index(), key, offset, length));
      keyspace.guard(this);
    }
  }

  private CommandError locked(byte[] key) {
    if (speculation.isOn() || caller.proxy() == null || !caller.proxy().retriesLockedKeys()) {
      return LOCKED;
    }
    Refusal refusal = UndeclaredKeysError.of(ErrorCode.LOCKED, List.of(key));
    caller.proxy().onRefused(refusal);
    return new CommandError(refusal);
  }

  @Override
  public void beforeReplacingDatabase() {
    if (!locks.isEmpty() && !stream.isReplica()) {
      throw LOCKED;
    }
    speculation.undo().markIrreversible();
  }
}
