package io.vedette.node.subsystem.snapshot;

/**
 * The side effects that {@link FileSnapshots} delegates to its environment. Called on the shard's
 * thread.
 */
public interface SnapshotPorts {
  /**
   * Begins a file.
   *
   * @param number that its events carry
   */
  SnapshotFile open(SnapshotTarget target, long number, SnapshotSettings settings);

  /** Has {@link FileSnapshots#slice} called once, after the sockets have been looked at. */
  void requestSlice();
}
