package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.LocalPersistence;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;

/** Sends a replica's stored and fsynced offsets to its master. Confined to the shard's thread. */
final class AckSender {
  private static final long ACK_PERIOD_MS = 1000;

  private static final long NOT_REQUESTED = -1;

  /** How long every batch is acknowledged after the master has requested that. */
  private static final long ACK_EACH_BATCH_MS = 1000;

  private final ReplicationState state;
  private final ReplicationPort port;
  private final LocalPersistence persistence;
  private final ReplicationLog log;
  private long nextAckMs;

  private long ackEachBatchUntilMs;

  /** The last report that was sent on this link. */
  private PersistenceReport reported;

  /** The offset whose fsync the master waits for. */
  private long fsyncAskedAt = NOT_REQUESTED;

  /** The offset whose acknowledgment waits until it is stored. */
  private long ackAskedAt = NOT_REQUESTED;

  private long acknowledgedOffset;

  AckSender(ReplicationState state, ReplicationPort port, LocalPersistence persistence) {
    this.state = state;
    this.port = port;
    this.persistence = persistence;
    this.log = state.log();
  }

  /** Drops the requests that arrived on the previous link. */
  void reset() {
    ackEachBatchUntilMs = 0;
    ackAskedAt = NOT_REQUESTED;
    fsyncAskedAt = NOT_REQUESTED;
  }

  void onLinkUp(long nowMs) {
    reported = null;
    nextAckMs = nowMs;
    tick(nowMs);
    if (state.storedOffset() < log.offset()) {
      storeAndAcknowledge(nowMs);
    }
    if (state.settings().acknowledgesAll) {
      fsyncAndAcknowledge(nowMs);
    }
  }

  void tick(long nowMs) {
    if (!reportIfChanged(nowMs) && nowMs >= nextAckMs) {
      acknowledge(nowMs);
    }
  }

  long nextAckMs() {
    return nextAckMs;
  }

  /**
   * Answers the requests in the batch that was just applied. Returns whether the master waits for
   * an acknowledgment.
   */
  boolean answerRequests(StreamApplier applier, long nowMs) {
    if (applier.takeAckEachRequested()) {
      ackEachBatchUntilMs = nowMs + ACK_EACH_BATCH_MS;
    }
    boolean wantsAll = state.settings().acknowledgesAll;
    boolean wantsAck =
        applier.takeAcknowledgementWanted() || nowMs < ackEachBatchUntilMs || wantsAll;
    if (wantsAck) {
      storeAndAcknowledge(nowMs);
    }
    boolean wantsFsync = applier.takeFsyncWanted() || wantsAll;
    if (wantsFsync) {
      fsyncAndAcknowledge(nowMs);
    }
    return wantsAck || wantsFsync;
  }

  /**
   * Called when the fsynced offset advances or becomes unknown. Every step is reported until the
   * offset that the master asked for is reached, because with a slow disk the master asks again
   * before the previous request is satisfied.
   */
  void onFsynced(long offset, long nowMs) {
    if (fsyncAskedAt == NOT_REQUESTED) {
      onStored(nowMs);
      return;
    }
    if (!state.disk().isEnabled() || offset >= fsyncAskedAt) {
      fsyncAskedAt = NOT_REQUESTED;
    }
    acknowledge(nowMs);
  }

  private void storeAndAcknowledge(long nowMs) {
    ackAskedAt = log.offset();
    if (state.storedOffset() >= ackAskedAt) {
      onStored(nowMs);
    } else {
      state.disk().requestWrite(ackAskedAt);
    }
  }

  void onStored(long nowMs) {
    long stored = state.storedOffset();
    if (ackAskedAt != NOT_REQUESTED && (stored >= ackAskedAt || stored != acknowledgedOffset)) {
      acknowledge(nowMs);
    }
  }

  private void acknowledge(long nowMs) {
    nextAckMs = nowMs + ACK_PERIOD_MS;
    acknowledgedOffset = state.storedOffset();
    ackAskedAt = acknowledgedOffset >= ackAskedAt ? NOT_REQUESTED : ackAskedAt;
    port.acknowledgeToMaster(acknowledgedOffset, fsyncedOffset());
  }

  /** Sends an acknowledgement with a persistence report, if that is new; returns whether it did. */
  private boolean reportIfChanged(long nowMs) {
    PersistenceReport report = persistence.reportForMaster().orElse(null);
    if (report == null || report.equals(reported)) {
      return false;
    }
    reported = report;
    nextAckMs = nowMs + ACK_PERIOD_MS;
    port.reportToMaster(state.storedOffset(), fsyncedOffset(), report);
    return true;
  }

  private long fsyncedOffset() {
    return Math.min(state.durableOffset(), log.offset());
  }

  private void fsyncAndAcknowledge(long nowMs) {
    Durability disk = state.disk();
    if (disk.isEnabled()) {
      // Record the request even if the file cannot be fsynced now. The file will cover the offset
      // once it is repaired or replaced.
      fsyncAskedAt = log.offset();
      disk.requestSync(fsyncAskedAt);
    }
    if (!disk.canSync()) {
      // No fsync is possible now, so report at least the stored offset.
      storeAndAcknowledge(nowMs);
    }
  }
}
