package io.vedette.control.message;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Voters;

/**
 * How much of a shard's replication history a copy has. Offsets are comparable only between copies
 * with the same {@link #dataEpoch}, and a later data epoch is always more up to date. The pair
 * corresponds to the term and index of a Raft log.
 *
 * @param replId the replication id, 40 hex digits
 * @param dataEpoch the epoch of the master that produced the copy's newest data: its own epoch once
 *     it becomes master, or its master's once a resync completes; 0 before that
 * @param appliedOffset the applied replication offset, in bytes
 * @param fsyncedOffset the replication offset known to be on disk, in bytes; 0 without persistence
 * @param intact whether the copy still has everything that it acknowledged in dataEpoch; false from
 *     process start until it is appointed master or completes a resync
 * @param syncedEpoch the epoch of the last master that this process has caught up with, or has been
 * @param predecessor the incarnation of an earlier process that left this one every write that it
 *     had acknowledged; or {@link #NO_PREDECESSOR}
 * @param hasFsyncPromise whether the copy's disk records that each write was fsynced there before
 *     the copy acknowledged it. Always false below feature level 6
 */
public record ReplicationProgress(
    String replId,
    long dataEpoch,
    long appliedOffset,
    long fsyncedOffset,
    boolean intact,
    long syncedEpoch,
    long predecessor,
    boolean hasFsyncPromise) {
  public static final long NO_PREDECESSOR = 0;

  /** The progress of a copy that has just started without data. */
  public static final ReplicationProgress EMPTY =
      new ReplicationProgress("0".repeat(40), 0, 0, 0, false);

  /** Creates the progress of a copy that, if intact, last caught up in its data epoch. */
  public ReplicationProgress(
      String replId, long dataEpoch, long appliedOffset, long fsyncedOffset, boolean intact) {
    this(replId, dataEpoch, appliedOffset, fsyncedOffset, intact, intact ? dataEpoch : 0);
  }

  /** Creates the progress of a copy without a {@link #predecessor} or a promise. */
  public ReplicationProgress(
      String replId,
      long dataEpoch,
      long appliedOffset,
      long fsyncedOffset,
      boolean intact,
      long syncedEpoch) {
    this(
        replId,
        dataEpoch,
        appliedOffset,
        fsyncedOffset,
        intact,
        syncedEpoch,
        NO_PREDECESSOR,
        false);
  }

  ReplicationProgress withSync(long epoch, long incarnation) {
    return new ReplicationProgress(
        replId,
        dataEpoch,
        appliedOffset,
        fsyncedOffset,
        intact,
        epoch,
        incarnation,
        hasFsyncPromise);
  }

  /** Returns whether this has a later data epoch, or the same one and a higher offset. */
  public boolean isAheadOf(ReplicationProgress other) {
    return dataEpoch != other.dataEpoch
        ? dataEpoch > other.dataEpoch
        : appliedOffset > other.appliedOffset;
  }

  /** Returns whether the copy has caught up with the shard's current master, or is that master. */
  public boolean isSyncedWith(Shard shard) {
    return intact && syncedEpoch >= shard.epoch();
  }

  /**
   * Returns whether this is a voter that holds every write that its node has ever confirmed. A
   * resync proves that only if it came from the current master, not from a deposed one. Files prove
   * it only if the recorded process left them in a clean shutdown or in the same boot, because
   * other files can lack the last writes or come from an older directory.
   */
  public boolean isTrusted(Shard shard, String node, long incarnation) {
    Voters voters = shard.voters();
    if (!voters.contains(node)) {
      return false;
    }
    long recorded = voters.current().get(node);
    return isSyncedWith(shard)
        || intact && voters.isRecorded(node, incarnation)
        || predecessor != NO_PREDECESSOR && (recorded == predecessor || recorded == incarnation);
  }

  public ReplicationProgress withAppliedOffset(long offset) {
    return new ReplicationProgress(
        replId,
        dataEpoch,
        offset,
        Math.min(offset, fsyncedOffset),
        intact,
        syncedEpoch,
        predecessor,
        hasFsyncPromise);
  }
}
