package io.vedette.node.subsystem.reads;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.LockTable;

/**
 * Decides whether a replica may execute a read on one proxy connection. The connection is bound to
 * an epoch, because offsets are comparable, and the shard's slots are constant, only within one.
 */
final class ReplicaReadGate implements ProxySocket.ReadGate {
  static final Refusal OTHER_EPOCH =
      Refusal.of(
          ErrorCode.STALE_PROXY, "this copy is not a synced replica of that shard and epoch");

  private static final Refusal BEHIND =
      Refusal.of(ErrorCode.REPLICA_BEHIND, "this replica has not reached the required offset");
  private static final Refusal LOCKED =
      Refusal.of(
          ErrorCode.REPLICA_BEHIND, "this replica lacks the outcome of a cross-shard transaction");
  private static final Refusal EXPIRED =
      Refusal.of(
          ErrorCode.REPLICA_BEHIND, "only the master can decide whether the key has expired");

  private final CopyRoleController control;
  private final WriteStream stream;
  private final Keyspace keyspace;
  private final Session session;
  private final long epoch;

  /** The offset that this replica must have reached to serve a read. The proxy sets it. */
  private long requiredOffset;

  ReplicaReadGate(
      CopyRoleController control,
      WriteStream stream,
      Keyspace keyspace,
      Session session,
      long epoch) {
    this.control = control;
    this.stream = stream;
    this.keyspace = keyspace;
    this.session = session;
    this.epoch = epoch;
  }

  /** Whether this is a replica whose role and data both belong to the connection's epoch. */
  boolean isInEpoch() {
    return control.role() == CopyRole.REPLICA
        && control.epoch() == epoch
        && stream.history().epoch() == epoch
        && control.hasDataOfOwnSlots();
  }

  /** Sets the offset that later reads require, and returns the replica's current offset. */
  long require(long offset) {
    requiredOffset = offset;
    return stream.offset();
  }

  @Override
  public Refusal refusal(CommandSpec spec, CommandBatch batch, int command) {
    if (!isInEpoch()) {
      return OTHER_EPOCH;
    }
    if (!spec.has(CommandFlag.READONLY)) {
      return null;
    }
    return stream.offset() < requiredOffset ? BEHIND : keyRefusal(spec, batch, command);
  }

  private Refusal keyRefusal(CommandSpec spec, CommandBatch batch, int command) {
    LockTable locks = keyspace.locks();
    Database database = keyspace.database(session.db());
    if (locks.isEmpty() && !database.hasExpiries()) {
      return null;
    }
    for (int key : spec.keysIn(batch, command, 0)) {
      int offset = batch.offset(command, key);
      int length = batch.length(command, key);
      // Refuse a locked key: its transaction may already be committed and visible on other shards.
      if (!locks.isEmpty() && locks.isLocked(batch.bytes(), offset, length, false)) {
        return LOCKED;
      }
      // Refuse an expired key: the master may have renewed its TTL, so the key would disappear and
      // then return.
      if (database.hasExpiredData(batch.bytes(), offset, length)) {
        return EXPIRED;
      }
    }
    return null;
  }
}
