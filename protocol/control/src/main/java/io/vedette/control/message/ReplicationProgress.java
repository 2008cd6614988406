package io.vedette.control.message;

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
 */
public record ReplicationProgress(
    String replId, long dataEpoch, long appliedOffset, long fsyncedOffset, boolean intact) {
  /** Of a copy that has just started with nothing. */
  public static final ReplicationProgress EMPTY =
      new ReplicationProgress("0".repeat(40), 0, 0, 0, false);
}
