package io.vedette.node.engine;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.store.snapshot.SnapshotIdentity;

/**
 * The replication stream of a shard copy, which replicas and the append-only file read. On a
 * replica the stream comes from the master, and local appends are ignored. Confined to the shard's
 * thread.
 */
public interface WriteStream {
  /** Whether the stream is this copy's own. */
  boolean isMaster();

  /** Bytes of the stream since its history began. */
  long offset();

  /** Where the last write of the stream ends. What stands behind it concerns no data. */
  long writtenOffset();

  /** Appends an effect. */
  void append(int database, byte[] resp, int offset, int length);

  /** Appends an effect given as arguments. */
  void appendCommand(int database, byte[]... arguments);

  /** What is appended until {@link #endTransaction} belongs together. */
  void beginTransaction();

  /** Ends what {@link #beginTransaction} began. */
  void endTransaction();

  /** Whether there are replicas, or were and may come back: who hears of more than data. */
  boolean hasEverHadReplicas();

  /** Has a master's stream left to the sockets for now, or read again. */
  void holdStream(boolean now);

  /** What has been appended. */
  ReplicationLog log();

  /** The history that the stream belongs to. */
  ReplicationHistory history();

  /** What a snapshot of the data as they are now stands for. */
  SnapshotIdentity identity();

  /**
   * Has the next write say its database again, where the stream is ours to write. Otherwise it says
   * what a master sent, or will when it is known who that is.
   */
  void forceSelect();

  /** More of the stream is durable here, or nothing is known to be any more. */
  void onDurabilityChanged(long nowMs);

  /** No more of the stream will be durable here, by an operator's will. */
  void onAofDisabled();
}
