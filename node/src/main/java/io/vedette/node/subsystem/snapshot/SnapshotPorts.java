package io.vedette.node.subsystem.snapshot;

/**
 * The side effects that {@link FileSnapshots} delegates to its environment. Called on the shard's
 * thread.
 */
public interface SnapshotPorts {
  /**
   * Opens a file.
   *
   * @param number identifies the file in its events
   */
  SnapshotFile open(SnapshotTarget target, long number, SnapshotSettings settings);

  /** Schedules one call of {@link FileSnapshots#slice}, after pending socket I/O. */
  void requestSlice();
}
