package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.SnapshotMemory.Room;
import io.vedette.node.subsystem.replication.common.SnapshotSize;

/** Decides whether a replica has the memory to continue a full resync. */
enum SnapshotFit {
  /** The snapshot fits beside the data that the replica holds. */
  FITS,

  /**
   * The snapshot would fit, but the process is near its memory limit, perhaps only because of
   * garbage.
   */
  NEAR_LIMIT,

  /** The snapshot fits only if the replica releases its data. */
  NEEDS_RELEASE,

  TOO_LARGE,

  /** The snapshot does not fit because the snapshots of other shard copies use the memory. */
  BLOCKED_BY_OTHERS;

  /**
   * Judges a partly received snapshot.
   *
   * @param mayWait whether the replica may wait for other snapshots to complete
   */
  static SnapshotFit of(SnapshotSize size, Room room, boolean isReleased, boolean mayWait) {
    SnapshotFit fit = within(room, size, isReleased);
    return mayWait && within(room.withoutOtherSnapshots(), size, isReleased).compareTo(fit) < 0
        ? BLOCKED_BY_OTHERS
        : fit;
  }

  /**
   * Returns the fit within the given memory: one of the first four constants, which are ordered
   * from best to worst.
   */
  private static SnapshotFit within(Room room, SnapshotSize size, boolean isReleased) {
    if (!room.fitsAlone(size.minBytes())) {
      return TOO_LARGE;
    }
    if (isReleased) {
      return FITS;
    }
    if (!room.fitsAlone(size.announcedBytes())) {
      // The snapshot probably would not fit even after freeing the old data, so keep that data.
      return room.fitsBeside(size.minBytes()) ? FITS : TOO_LARGE;
    }
    if (room.needsRelease(size.expectedBytes())) {
      return NEEDS_RELEASE;
    }
    return room.isNearLimit() && !room.fitsBeside(size.expectedBytes() + room.ownBytes())
        ? NEAR_LIMIT
        : FITS;
  }
}
