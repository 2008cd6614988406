package io.vedette.node.engine;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.store.keyspace.Keyspace;
import java.util.Map;
import java.util.Optional;

/**
 * The data and replication state that a shard copy loaded from its files.
 *
 * @param keyspace the data; ownership passes to the receiver
 * @param history the replication history and offset of the data
 * @param epoch the epoch of the master that wrote the newest data; 0 if unknown
 * @param entries the number of entries loaded plus commands replayed
 * @param source names the files, for the log
 * @param aof the append-only file that was loaded; empty for a snapshot
 * @param fields the auxiliary RDB fields that describe the slots and the age of the data
 */
public record RecoveredState(
    Keyspace keyspace,
    History history,
    long epoch,
    long entries,
    String source,
    Optional<RecoveredAof> aof,
    Map<String, String> fields) {

  /**
   * A position in a replication stream.
   *
   * @param id the replication ID; {@link ReplicationHistory#NO_ID} if unknown
   * @param secondId the previous ID; {@link ReplicationHistory#NO_ID} for none
   * @param secondOffset the first offset, from 1, at which the two diverge; -1 for none
   * @param offsetBytes the replication offset of the data
   * @param database the database selected at that offset
   */
  public record History(
      String id, String secondId, long secondOffset, long offsetBytes, int database) {
    /** The history of data that belongs to no replication stream. */
    public static final History NONE =
        new History(ReplicationHistory.NO_ID, ReplicationHistory.NO_ID, -1, 0, 0);

    /** Returns whether the replication ID is known, which a partial resync requires. */
    public boolean isKnown() {
      return !id.equals(ReplicationHistory.NO_ID);
    }
  }

  /** Returns a copy without an append-only file to continue. */
  public RecoveredState withoutAof() {
    return new RecoveredState(keyspace, history, epoch, entries, source, Optional.empty(), fields);
  }
}
