package io.vedette.node.subsystem.aof;

/**
 * Writes a snapshot of the current data as the base of an append-only file. Confined to the shard's
 * thread.
 */
public interface BaseSnapshots {
  /** Told once how it ended, on the shard's thread. */
  interface Listener {
    /** The file is complete and durable under its name. */
    void completed(long bytes);

    /** There is no such file. */
    void failed(String reason);
  }

  /**
   * Begins a snapshot at the current replication offset.
   *
   * @param file the name of the base file in the AOF directory
   * @return false, without beginning anything, if another snapshot is in progress
   */
  boolean begin(String file, Listener listener);

  /** Gives up the snapshot that was begun last; its listener is told nothing more. */
  void cancel();

  /** Whether a snapshot is in progress for another purpose. */
  boolean isBusy();
}
