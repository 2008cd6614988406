package io.vedette.sentinel.redis.core;

/**
 * What INFO reports about a server's dataset: its size and its place in the replication history.
 *
 * @param id {@code master_replid}; empty if unknown
 * @param previousId {@code master_replid2}, the history that this one continues; empty if none
 * @param forkOffset the last offset that belongs to the previous history
 * @param offset {@code master_repl_offset}, which a replica keeps until a full resync completes
 */
record DatasetStatus(
    String id, String previousId, long forkOffset, long offset, long keys, boolean hasAof) {
  static final DatasetStatus UNKNOWN = new DatasetStatus("", "", 0, 0, 0, false);

  /** The offset up to which this dataset has a master's history; -1 if they are unrelated. */
  long offsetIn(DatasetStatus master) {
    if (isSame(id, master.id) || isSame(previousId, master.id)) {
      return offset;
    }
    if (isSame(id, master.previousId)) {
      return Math.min(offset, master.forkOffset);
    }
    return isSame(previousId, master.previousId) ? Math.min(forkOffset, master.forkOffset) : -1;
  }

  boolean isRelatedTo(DatasetStatus master) {
    return offsetIn(master) >= 0;
  }

  /** Whether this replica has data that its master had before a restart and lacks after it. */
  boolean hasDataLostBetween(DatasetStatus before, DatasetStatus after) {
    if (keys == 0 || id.equals(after.id)) {
      return false;
    }
    // A lagging replica may still have keys that the master deleted.
    long expectedKeys = offsetIn(before) >= before.offset ? keys : Math.min(keys, before.keys);
    if (after.hasAof || !isRelatedTo(before)) {
      // Offsets cannot be compared. An AOF is as recent as a replica, unless the file is gone.
      return !after.hasHalfOf(expectedKeys);
    }
    boolean loadedOwnSnapshot =
        isSame(after.previousId, before.id) || isSame(after.previousId, before.previousId);
    return loadedOwnSnapshot ? offsetIn(before) > after.forkOffset : after.keys < expectedKeys;
  }

  /**
   * Whether the dataset has at least half of the expected keys. Without offsets, this distinguishes
   * a server that loaded its files from one that started empty.
   */
  boolean hasHalfOf(long expectedKeys) {
    return 2 * keys >= expectedKeys;
  }

  private static boolean isSame(String id, String other) {
    return !id.isEmpty() && id.equals(other);
  }
}
