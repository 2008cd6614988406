package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.protocol.psync.MasterEpoch;

/**
 * Tracks whether a replica has caught up with the epoch and offset that its master had at the
 * handshake.
 */
public final class EpochCatchUp {
  private final ReplicationState copy;
  private final ReplicationPort port;
  private final StreamApplier applier;

  /** The master's epoch at the handshake; null once this replica has caught up with it. */
  private MasterEpoch behind;

  EpochCatchUp(ReplicationState copy, ReplicationPort port, StreamApplier applier) {
    this.copy = copy;
    this.port = port;
    this.applier = applier;
  }

  /**
   * Starts to catch up with a master. The data counts as belonging to the master's epoch once this
   * replica reaches the offset at which that epoch began.
   */
  void start(MasterEpoch epoch) {
    behind = epoch;
    if (epoch.epoch() > copy.history().epoch()) {
      applier.whenReached(epoch.sinceBytes(), () -> enter(epoch.epoch()));
    }
    onApplied();
  }

  private void enter(long epoch) {
    copy.history().epoch(epoch);
    copy.disk().historyChanged();
  }

  void onApplied() {
    if (behind != null && copy.log().offset() >= behind.reachedBytes()) {
      behind = null;
      port.synced();
    }
  }

  /**
   * Returns the epoch information for sub-replicas. Until this replica has caught up, they lack the
   * same data as it does, so they get the epoch information of this replica's master.
   */
  public MasterEpoch masterEpoch(long ofRole) {
    return behind != null
        ? behind
        : new MasterEpoch(
            Math.min(ofRole, copy.history().epoch()), copy.log().offset(), copy.log().offset());
  }

  void stop() {
    behind = null;
    applier.cancelOffsetCallback();
  }
}
