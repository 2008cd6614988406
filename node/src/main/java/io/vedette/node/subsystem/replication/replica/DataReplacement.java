package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.subsystem.replication.common.Downstream;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import java.util.random.RandomGenerator;

/**
 * Removes a copy's data, log and history for a full resync, or when the copy leaves its shard.
 * Confined to the shard's thread.
 */
final class DataReplacement {

  private final ReplicationState state;
  private final ReplicationPort port;
  private final Downstream replicas;
  private final StreamApplier applier;
  private final Keyspace keyspace;
  private final RandomGenerator random;
  private final ReplicationHistory history;
  private final ReleasedData released;

  /** The position in the replication stream of the data that was last released. */
  private String releasedId = "";

  private long releasedOffset;

  DataReplacement(
      ReplicationState state,
      ReplicationPort port,
      Downstream replicas,
      StreamApplier applier,
      Keyspace keyspace,
      RandomGenerator random) {
    this.state = state;
    this.port = port;
    this.replicas = replicas;
    this.applier = applier;
    this.keyspace = keyspace;
    this.random = random;
    this.history = state.history();
    this.released = new ReleasedData(port, this::restoreReleased);
  }

  ReleasedData released() {
    return released;
  }

  /**
   * Prepares for the deletion of the data.
   *
   * @param mayBeUnique whether the shard's other copies may lack some of it
   */
  void prepareDiscard(boolean mayBeUnique) {
    if (mayBeUnique) {
      prepareReplacement(ReplicationHistory.UNKNOWN, false);
    } else {
      prepareToDiscardHistory(ReplicationHistory.UNKNOWN);
    }
  }

  /** Adopts the history of data that was read from files. */
  void adoptHistory(RecoveredState.History from, long dataEpoch) {
    replicas.closeAll();
    keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    history.epoch(dataEpoch);
    if (from.isKnown()) {
      history.restore(from.id(), from.secondId(), from.secondOffset());
      state.log().restart(from.offsetBytes());
      state.log().setSelectedDatabase(from.database());
      state.setHasHistory(true);
      applier.restart(Math.max(0, state.log().selectedDatabase()));
    }
  }

  /** Prepares for a master's snapshot to replace the data. */
  void prepareReplacement(long sharedBytes, boolean isEmpty) {
    for (ReplicationListener listener : state.listeners()) {
      listener.beforeReplacement(sharedBytes, isEmpty);
    }
    prepareToDiscardHistory(sharedBytes);
  }

  /**
   * Frees the data and the log for a snapshot that does not fit beside them.
   *
   * @param reloadBytes the memory that a reload of the files must wait for
   */
  void releaseData(long sharedBytes, long reloadBytes) {
    port.logInfo(
        "Releasing " + keyspace.size() + " keys: the master's snapshot does not fit beside them");
    releaseData(sharedBytes, reloadBytes, () -> {});
  }

  /**
   * Frees the data and the log.
   *
   * @param beforeClear runs when nothing reads the log and no snapshot can start
   */
  void releaseData(long sharedBytes, long reloadBytes, Runnable beforeClear) {
    prepareReplacement(sharedBytes, false);
    releasedId = history.id();
    releasedOffset = state.log().offset();
    released.release(reloadBytes);
    beforeClear.run();
    clear();
    for (ReplicationListener listener : state.listeners()) {
      listener.onDataReleased();
    }
  }

  private void restoreReleased(RecoveredState data) {
    adoptHistory(data.history(), data.epoch());
    if (history.id().equals(releasedId) && state.log().offset() >= releasedOffset) {
      for (ReplicationListener listener : state.listeners()) {
        listener.onDataReloaded();
      }
    }
  }

  /** Prepares for the replacement of the data, the log and the history. */
  private void prepareToDiscardHistory(long sharedBytes) {
    for (ReplicationListener listener : state.listeners()) {
      listener.beforeHistoryDiscarded(sharedBytes);
    }
    replicas.closeAll();
    state.disk().historyReplaced();
    released.markPresent();
  }

  void clear() {
    keyspace.reset();
    history.adopt(ReplicationHistory.newId(random));
    history.epoch(0);
    state.log().restart(0);
    state.setHasHistory(false);
  }
}
