package io.vedette.store.snapshot;

/**
 * The position of a snapshot in the replication stream.
 *
 * @param replicationId the replication history to which the data belongs
 * @param offsetBytes the replication offset at which the snapshot was taken
 * @param database the database selected in the stream; 0 if the stream starts with its own SELECT
 * @param epoch the epoch of the copy's role; 0 if no sentinel assigned it
 */
public record SnapshotIdentity(String replicationId, long offsetBytes, int database, long epoch) {

  /** What a full resync sends, which tells the epoch elsewhere. */
  public SnapshotIdentity(String replicationId, long offsetBytes, int database) {
    this(replicationId, offsetBytes, database, 0);
  }
}
