package io.vedette.node.subsystem.snapshot;

/** Saves snapshots that cover the replication stream up to an offset. Shard's thread only. */
public interface SnapshotSaver {
  /** The saved offset when no snapshot of the history is known. */
  long NOTHING = -1;

  /** Whether the copy has save points, has saved a snapshot, or has loaded its data from disk. */
  boolean isInUse();

  /** The offset of the last snapshot that this process saved, if it is of this history. */
  long savedOffset(String historyId);

  /** Schedules a background save, unless a finished or running save covers the offset. */
  void saveUpTo(String historyId, long offset);

  /** Why the last save failed; empty if it succeeded. */
  String lastFailure();
}
