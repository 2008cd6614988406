package io.vedette.node.subsystem.control;

import io.vedette.control.message.ReplicationProgress;
import java.util.OptionalLong;

/**
 * Tracks whether a shard copy's data is intact, which means that it has every write that this
 * process has acknowledged. Elections depend on it. Confined to the shard's thread.
 */
final class DataCompleteness {
  private boolean isIntact;
  private boolean wasIntactBeforeRelease;
  private long syncedEpoch;
  private long predecessor = ReplicationProgress.NO_PREDECESSOR;

  boolean isIntact() {
    return isIntact;
  }

  /** Called when the copy becomes the master of an epoch, or has caught up with that master. */
  void onSynced(long epoch) {
    isIntact = true;
    syncedEpoch = epoch;
  }

  /**
   * Called after loading an earlier process's files; see {@link ReplicationProgress#predecessor}.
   */
  void onRecovered(long predecessor) {
    this.predecessor = predecessor;
  }

  void onReleased() {
    wasIntactBeforeRelease = isIntact;
    predecessor = ReplicationProgress.NO_PREDECESSOR;
    isIntact = false;
  }

  void onReloaded() {
    isIntact = wasIntactBeforeRelease;
  }

  void onDiscarded() {
    onReleased();
    wasIntactBeforeRelease = false;
  }

  /** Returns the incarnation of the last process whose data this copy has in full, if any. */
  OptionalLong holder(long ownIncarnation) {
    if (isIntact) {
      return OptionalLong.of(ownIncarnation);
    }
    return predecessor == ReplicationProgress.NO_PREDECESSOR
        ? OptionalLong.empty()
        : OptionalLong.of(predecessor);
  }

  ReplicationProgress progressOf(CopyReplication replication) {
    return new ReplicationProgress(
        replication.replicationId(),
        replication.dataEpoch(),
        replication.appliedOffset(),
        replication.fsyncedOffset(),
        isIntact,
        isIntact ? syncedEpoch : 0,
        predecessor);
  }
}
