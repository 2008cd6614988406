package io.vedette.node.subsystem.replication.common;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;

/** Receives the events of a copy's {@code Replication}, on the shard's thread. */
public interface ReplicationListener {
  /** The copy is about to follow this master, or to become the master if there is none. */
  default void onMasterChange(Optional<Endpoint> master) {}

  default void onInputFromMaster(long bytes) {}

  /**
   * Data that other copies may lack is about to be replaced. The files still hold it.
   *
   * @param sharedBytes see {@link #beforeHistoryDiscarded}
   * @param isEmpty whether the replacement is a snapshot without keys
   */
  default void beforeReplacement(long sharedBytes, boolean isEmpty) {}

  /**
   * The data is about to be replaced or discarded. The log and the files still hold the local
   * writes.
   *
   * @param sharedBytes the offset up to which the master has the same history, or {@link
   *     ReplicationHistory#UNKNOWN}
   */
  default void beforeHistoryDiscarded(long sharedBytes) {}

  /** The data has been released. */
  default void onDataReleased() {}

  /** All released data has returned from the files. */
  default void onDataReloaded() {}
}
