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

    /** Gives up. */
    void close();
  }

  /**
   * Begins a snapshot of the data as they are now.
   *
   * @param identity the history and the offset that the snapshot stands for
   * @param slots whose keys it is to hold; empty: all
   * @param dialect of its readers, which matters once fields of hashes expire
   * @return empty while another snapshot is being taken
   */
  Optional<Walk> begin(SnapshotIdentity identity, RdbSink sink, SlotSet slots, RdbDialect dialect);

  /** Whether a snapshot is being taken, so that none can begin. */
  boolean isTaken();

  /** A whole RDB that holds no keys, but perhaps the libraries of functions. */
  byte[] withoutKeys(SnapshotIdentity identity, boolean functions);
}
