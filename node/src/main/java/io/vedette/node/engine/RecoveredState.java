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
 * @param fields the auxiliary RDB fields that describe the slots of the data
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
   * A place in a replication stream.
   *
   * @param id of the history; {@link ReplicationHistory#NO_ID} if the files do not say
   * @param secondId of the history that it continues; {@link ReplicationHistory#NO_ID} for none
   * @param secondOffset the first offset, counted from 1, that both do not share; -1 for none
   * @param offsetBytes bytes of the stream that the data contain
   * @param database that the stream has selected there
   */
  public record History(
      String id, String secondId, long secondOffset, long offsetBytes, int database) {
    /** Of data that nobody's stream continues. */
    public static final History NONE =
        new History(ReplicationHistory.NO_ID, ReplicationHistory.NO_ID, -1, 0, 0);

    /** Whether a master that has the history can continue from here. */
    public boolean isKnown() {
      return !id.equals(ReplicationHistory.NO_ID);
    }
  }

  /** The same data, which no append-only file goes on from. */
  public RecoveredState withoutAof() {
    return new RecoveredState(keyspace, history, epoch, entries, source, Optional.empty(), fields);
  }
}
