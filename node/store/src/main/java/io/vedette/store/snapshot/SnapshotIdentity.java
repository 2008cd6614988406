package io.vedette.store.snapshot;

import java.util.Map;

/**
 * The position of a snapshot in the replication stream.
 *
 * @param replicationId the replication history to which the data belongs
 * @param offsetBytes the replication offset at which the snapshot was taken
 * @param database the database selected in the stream; 0 if the stream starts with its own SELECT
 * @param epoch the epoch of the copy's role; 0 if no sentinel assigned it
 * @param fields further auxiliary RDB fields, such as those of a backup's cut
 */
public record SnapshotIdentity(
    String replicationId, long offsetBytes, int database, long epoch, Map<String, String> fields) {

  public SnapshotIdentity(String replicationId, long offsetBytes, int database, long epoch) {
    this(replicationId, offsetBytes, database, epoch, Map.of());
  }

  /** Creates the identity for a full resync, which transmits the epoch separately. */
  public SnapshotIdentity(String replicationId, long offsetBytes, int database) {
    this(replicationId, offsetBytes, database, 0);
  }
}
