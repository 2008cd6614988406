package io.vedette.node.engine;

/**
 * Accounts for a snapshot that a shard copy loads beside its data. Confined to the shard's thread.
 */
@FunctionalInterface
public interface SnapshotMemory {
  /** Has room for any snapshot. */
  SnapshotMemory UNLIMITED = _ -> new Room(Long.MAX_VALUE, 0, 0, 0, false);

  /**
   * The memory that the process has for a snapshot.
   *
   * @param freeBytes what the data, logs and other snapshots of all its copies leave free
   * @param ownBytes the data and the log of this copy
   * @param headroomBytes what should stay free for garbage and for clients' writes
   * @param otherSnapshotBytes the memory that other copies have reserved for their snapshots
   * @param isNearLimit whether the process, including its garbage, is near its memory limit
   */
  record Room(
      long freeBytes,
      long ownBytes,
      long headroomBytes,
      long otherSnapshotBytes,
      boolean isNearLimit) {
    /** Returns the room that there would be if no other copy were loading a snapshot. */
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

    /** Returns whether the copy's data should make way for a snapshot of this size. */
    public boolean needsRelease(long bytes) {
      return !fitsBeside(bytes + Math.min(ownBytes, headroomBytes));
    }
  }

  /**
   * Sets the memory that the snapshot takes so far, or 0 if there is none, and returns its room.
   */
  Room reserve(long bytes);
}
