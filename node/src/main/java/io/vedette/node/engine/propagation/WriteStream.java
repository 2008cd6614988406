package io.vedette.node.engine.propagation;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.store.snapshot.SnapshotIdentity;

/**
 * The replication stream of a shard copy, which replicas and the append-only file read. On a
 * replica the stream comes from the master, and local appends are ignored. Confined to the shard's
 * thread.
 */
public interface WriteStream {
  /** Whether this copy follows a master. Otherwise it is the master, or has no role yet. */
  boolean isReplica();

  /** Returns the number of stream bytes since the history began. */
  long offset();

  /** Returns the end offset of the last write. Only control commands follow it. */
  long writtenOffset();

  /** Appends an effect. */
  void append(int database, byte[] resp, int offset, int length);

  /** Appends an effect given as arguments. */
  void appendCommand(int database, byte[]... arguments);

  /**
   * Begins a transaction. Everything appended until {@link #endTransaction} is applied atomically.
   */
  void beginTransaction();

  void endTransaction();

  /**
   * Whether this copy has replicas, or had some that may reconnect. Only replicas need the commands
   * that change no data.
   */
  boolean hasEverHadReplicas();

  /** Sends the replicas the bytes that have waited for a group commit. */
  void sendToReplicas();

  /** Why a replica does not read its master's stream. */
  enum HoldReason {
    PAUSED_SCRIPT,
    MEMORY
  }

  /**
   * Adds or removes a reason to stop reading the master's stream, which then stays in the socket
   * buffers.
   */
  void holdStream(HoldReason reason, boolean isHeld);

  /**
   * Whether this replica has freed its data for a full resync that has not completed. It then
   * serves no reads and does not write its files, which still hold the old data.
   */
  boolean isDataReleased();

  /** Returns the log that holds the stream. */
  ReplicationLog log();

  /** Returns the history that the stream belongs to. */
  ReplicationHistory history();

  /** Returns the position in the stream to which a snapshot of the current data corresponds. */
  SnapshotIdentity identity();

  /**
   * Forces a SELECT before the next write if this copy writes the stream. Does nothing if the
   * stream comes from a master or the copy's role is not known yet.
   */
  void forceSelect();

  /** Called when this copy's durable offset advances or becomes unknown. */
  void onDurabilityChanged(long nowMs);

  /** Called when {@link Durability#storedOffset} advances. */
  void onStored(long nowMs);

  /**
   * Called when an operator disables the append-only file, so that nothing more becomes durable.
   */
  void onAofDisabled();
}
