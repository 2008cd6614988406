package io.vedette.node.subsystem.aof;

/**
 * Writes a snapshot of the current data as the base of an append-only file. Confined to the shard's
 * thread.
 */
public interface BaseSnapshots {
  /** Receives the result once, on the shard's thread. */
  interface Listener {
    /** The file is complete and durable under its name. */
    void completed(long bytes);

    /** Called when the file could not be created. */
    void failed(String reason);
  }

  /**
   * Begins a snapshot at the current replication offset.
   *
   * @param file the name of the base file in the AOF directory
   * @return false, without beginning anything, if another snapshot is in progress
   */
  boolean begin(String file, Listener listener);

  /** Cancels the current snapshot without notifying its listener. */
  void cancel();

  /** Whether a snapshot is in progress for another purpose. */
  boolean isBusy();
}
