package io.vedette.store.snapshot;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbSink;
import io.vedette.protocol.topology.SlotSet;
import java.util.Optional;

/** Provides the incrementally written keyspace snapshot for a full resync. */
public interface SnapshotSource {
  /** A snapshot that is being taken. */
  interface Walk {
    /**
     * Writes about {@code maxEntries} more entries to the sink, or about {@code maxBytes} (of
     * memory), whichever comes first; at the end of the data also the end of the RDB.
     *
     * @return whether anything is left
     */
    boolean walk(int maxEntries, long maxBytes);

    /** Aborts the snapshot. */
    void close();
  }

  /**
   * Begins a point-in-time snapshot.
   *
   * @param identity the snapshot's replication ID and offset
   * @param slots the slots to include; empty for all
   * @param dialect the RDB dialect, which matters only if hash fields expire
   * @return empty while another snapshot is in progress
   */
  Optional<Walk> begin(SnapshotIdentity identity, RdbSink sink, SlotSet slots, RdbDialect dialect);

  /** Whether a snapshot is being taken, so that none can begin. */
  boolean isTaken();

  /** Returns a complete RDB without keys, optionally with the function libraries. */
  byte[] withoutKeys(SnapshotIdentity identity, boolean functions);
}
