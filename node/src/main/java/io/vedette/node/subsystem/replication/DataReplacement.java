package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.store.keyspace.Keyspace;
import java.util.random.RandomGenerator;

/**
 * Removes a copy's data, log and history for a full resync, or when the copy leaves its shard.
 * Confined to the shard's thread.
 */
final class DataReplacement {
  private final Replication replication;
  private final Keyspace keyspace;
  private final RandomGenerator random;
  private final ReplicationHistory history;
  private final ReleasedData released;

  /** The position in the replication stream of the data that was last released. */
  private String releasedId = "";

  private long releasedOffset;

  DataReplacement(Replication replication, Keyspace keyspace, RandomGenerator random) {
    this.replication = replication;
    this.keyspace = keyspace;
    this.random = random;
    this.history = replication.history();
    this.released = new ReleasedData(replication.port(), this::restoreReleased);
  }

  ReleasedData released() {
    return released;
  }

  /** Implements {@link Replication#discardData}. */
  void discard(boolean mayBeUnique) {
    if (mayBeUnique) {
      prepareReplacement(ReplicationHistory.UNKNOWN, false);
    } else {
      leaveHistory(ReplicationHistory.UNKNOWN);
    }
    replication.replicaRole().disconnect();
    clear();
  }

  /** Prepares for a master's snapshot to replace the data. */
  void prepareReplacement(long sharedBytes, boolean isEmpty) {
    for (ReplicationListener listener : replication.listeners()) {
      listener.beforeReplacement(sharedBytes, isEmpty);
    }
    leaveHistory(sharedBytes);
  }

  /**
   * Frees the data and the log for a snapshot that does not fit beside them.
   *
   * @param reloadBytes the memory that a reload of the files must wait for
   */
  void releaseData(long sharedBytes, long reloadBytes) {
    replication
        .port()
        .logInfo(
            "Releasing "
                + keyspace.size()
                + " keys: the master's snapshot does not fit beside them");
    prepareReplacement(sharedBytes, false);
    releasedId = history.id();
    releasedOffset = replication.offset();
    clear();
    released.release(reloadBytes);
    for (ReplicationListener listener : replication.listeners()) {
      listener.onDataReleased();
    }
  }

  private void restoreReleased(RecoveredState data) {
    replication.adoptHistory(data.history(), data.epoch());
    if (history.id().equals(releasedId) && replication.offset() >= releasedOffset) {
      for (ReplicationListener listener : replication.listeners()) {
        listener.onDataReloaded();
      }
    }
  }

  /** Prepares for the replacement of the data, the log and the history. */
  private void leaveHistory(long sharedBytes) {
    for (ReplicationListener listener : replication.listeners()) {
      listener.beforeLeavingHistory(sharedBytes);
    }
    replication.replicas().closeAll();
    replication.waitAofTracker().disk().historyReplaced();
    released.markPresent();
  }

  private void clear() {
    keyspace.reset();
    history.adopt(ReplicationHistory.newId(random));
    history.epoch(0);
    replication.log().restart(0);
    replication.replicaRole().setHasHistory(false);
  }
}
