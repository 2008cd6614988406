package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.log.ReplicationHistory;
import java.util.Map;

/**
 * The metadata of a loaded RDB file.
 *
 * @param bytes length of the RDB
 * @param entries the number of entries loaded
 * @param replicationId the history that the data belong to; {@link ReplicationHistory#NO_ID} if the
 *     file does not say
 * @param offsetBytes the replication offset of the snapshot; 0 if the file does not say
 * @param streamDatabase the database that the stream after this offset has selected
 * @param epoch of the master that wrote the newest of the data; 0 if the file does not say
 * @param isAofBase whether the file is the base of an append-only file
 * @param fields the auxiliary fields that describe the slots and the age of the data
 */
public record RdbContents(
    long bytes,
    long entries,
    String replicationId,
    long offsetBytes,
    int streamDatabase,
    long epoch,
    boolean isAofBase,
    Map<String, String> fields) {
  /** Whether the file records a replication ID, which allows a partial resync. */
  public boolean hasHistory() {
    return !replicationId.equals(ReplicationHistory.NO_ID);
  }

  /** Returns the replication history recorded in the file. */
  RecoveredState.History history() {
    return hasHistory()
        ? new RecoveredState.History(
            replicationId, ReplicationHistory.NO_ID, -1, offsetBytes, streamDatabase)
        : RecoveredState.History.NONE;
  }
}
