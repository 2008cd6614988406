package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicaReport;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * The replication operations and state that {@link CopyRoleController} needs. Confined to the
 * shard's thread.
 */
public interface CopyReplication {
  /** Stops following any master, keeps the data, and starts a new history in this epoch. */
  void becomeMaster(long epoch);

  /** Stops following any master, and keeps the data and its history for the archive to continue. */
  void becomeRelay(long epoch);

  /** Follows a master of this epoch from now on; continues its history where possible. */
  void follow(Endpoint master, long epoch);

  /** Disconnects from the master, and does not reconnect until told to follow one. */
  void cutLink();

  /** Disconnects from the shard's master, and serves the data to a copy that catches up. */
  void serveCatchUp(Endpoint master);

  /**
   * Replicates from a fenced copy, without confirming any write, until the role changes or the link
   * is cut.
   */
  void catchUpFrom(Endpoint source);

  /** Whether the link belongs to {@link #catchUpFrom}. */
  boolean isCatchingUp();

  /** Whether a replica is loading a snapshot or has just received data. */
  boolean isReplicating();

  /**
   * Stops following any master and deletes the data.
   *
   * @param mayBeUnique whether the shard's other copies may lack some of it
   */
  void discardData(boolean mayBeUnique);

  /** Returns the replication ID, 40 hexadecimal digits. */
  String replicationId();

  /** Returns the epoch of the master that wrote the newest data; 0 if there is none. */
  long dataEpoch();

  /** Replication offset applied, in bytes. */
  long appliedOffset();

  /** Replication offset known to be on disk, in bytes; 0 without persistence. */
  long fsyncedOffset();

  /** Whether a replica's link is streaming. */
  boolean isLinkUp();

  /** For how long a replica's link has been down; 0 while it is up. */
  long linkDownMs();

  /** Returns the connected replicas, if this copy is a master. */
  List<ReplicaReport> replicas();

  /**
   * Whether the append-only file is enabled but not complete, so that acknowledgments come from
   * memory.
   */
  boolean isCreatingAof();

  /** See {@link io.vedette.control.message.ReplicationProgress#hasFsyncPromise}. */
  boolean hasFsyncPromise();
}
