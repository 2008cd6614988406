package io.vedette.node.subsystem.reads;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.WriteStream;
import io.vedette.node.subsystem.control.CopyRoleController;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.transaction.LockTable;

/**
 * Decides whether a replica may execute a read on one proxy connection. The connection is bound to
 * an epoch, because offsets are comparable, and the shard's slots are constant, only within one.
 */
final class ReplicaReadGate implements ProxySocket.ReadGate {
  static final String OTHER_EPOCH =
      ProxyCommands.STALE_PROXY + " this copy is not a synced replica of that shard and epoch";

  private static final String BEHIND =
      ProxyCommands.BEHIND + " this replica has not reached the required offset";
  private static final String LOCKED =
      ProxyCommands.BEHIND + " this replica lacks the outcome of a cross-shard transaction";

  private final CopyRoleController control;
  private final WriteStream stream;
  private final LockTable locks;
  private final long epoch;

  /** Applies to the next read only. */
  private long requiredOffset;

  ReplicaReadGate(CopyRoleController control, WriteStream stream, LockTable locks, long epoch) {
    this.control = control;
    this.stream = stream;
    this.locks = locks;
    this.epoch = epoch;
  }

  /** Whether this is a replica whose role and data both belong to the connection's epoch. */
  boolean isInEpoch() {
    return control.role() == CopyRole.REPLICA
        && control.epoch() == epoch
        && stream.history().epoch() == epoch
        && control.hasDataOfOwnSlots();
  }

  /** Sets the offset that the next read requires, and returns the replica's current offset. */
  long require(long offset) {
    requiredOffset = offset;
    return stream.offset();
  }

  @Override
  public String refusal(CommandSpec spec, CommandBatch batch, int command) {
    if (!isInEpoch()) {
      return OTHER_EPOCH;
    }
    if (!spec.has(CommandFlag.READONLY)) {
      return null;
    }
    boolean isBehind = stream.offset() < requiredOffset;
    requiredOffset = 0;
    if (isBehind) {
      return BEHIND;
    }
    return !locks.isEmpty() && hasLockedKey(spec, batch, command) ? LOCKED : null;
  }

  /** The transaction that holds the lock may already be committed and visible on other shards. */
  private boolean hasLockedKey(CommandSpec spec, CommandBatch batch, int command) {
    for (int key : spec.keysIn(batch, command, 0)) {
      if (locks.isLocked(
          batch.bytes(), batch.offset(command, key), batch.length(command, key), false)) {
        return true;
      }
    }
    return false;
  }
}
