package io.vedette.node.engine;

/**
 * Accounts for a snapshot that a shard copy loads beside its data. Confined to the shard's thread.
 */
@FunctionalInterface
public interface SnapshotMemory {
  /** Imposes no memory limit on snapshots. */
  SnapshotMemory UNLIMITED = _ -> new Room(Long.MAX_VALUE, 0, 0, 0, false);

  /**
   * The memory that the process has available for loading a snapshot.
   *
   * @param freeBytes the memory not used by the data, logs and other snapshots of all its copies
   * @param ownBytes the memory of this copy's data and log
   * @param headroomBytes the memory that should stay free for garbage and for clients' writes
   * @param otherSnapshotBytes the memory that other copies have reserved for their snapshots
   * @param isNearLimit whether the process, including its garbage, is near its memory limit
   */
  record Room(
      long freeBytes,
      long ownBytes,
      long headroomBytes,
      long otherSnapshotBytes,
      boolean isNearLimit) {
    /** Returns the memory that would be available if no other copy were loading a snapshot. */
    public Room withoutOtherSnapshots() {
      return new Room(freeBytes + otherSnapshotBytes, ownBytes, headroomBytes, 0, isNearLimit);
    }

    /** Returns whether a snapshot of this size fits beside the copy's data. */
    public boolean fitsBeside(long bytes) {
      return bytes <= freeBytes;
    }

    /** Returns whether a snapshot of this size fits once the copy's data is released. */
    public boolean fitsAlone(long bytes) {
      return bytes - ownBytes <= freeBytes;
    }

    /** Returns whether the copy should free its data before it loads a snapshot of this size. */
    public boolean needsRelease(long bytes) {
      return !fitsBeside(bytes + Math.min(ownBytes, headroomBytes));
    }
  }

  /**
   * Records the memory that the snapshot uses so far, or 0 if there is no snapshot, and returns the
   * memory available to it.
   */
  Room reserve(long bytes);

  /**
   * Like {@link #reserve}, for a snapshot that must replace the copy's data. The process raises its
   * budget until a snapshot of the expected size fits alone, if it has that much memory.
   */
  default Room reserveReplacement(long bytes, long expectedBytes) {
    return reserve(bytes);
  }
}
