package io.vedette.node.subsystem.snapshot;

/**
 * The settings of a snapshot, fixed when it starts.
 *
 * @param checksum {@code rdbchecksum}: whether the file ends with a checksum
 * @param incrementalSync {@code rdb-save-incremental-fsync}: whether to fsync periodically while
 *     writing
 */
public record SnapshotSettings(boolean checksum, boolean incrementalSync) {
  public static final SnapshotSettings DEFAULT =
      new SnapshotSettings(
          SnapshotDirectives.RDBCHECKSUM.defaultValue(),
          SnapshotDirectives.RDB_SAVE_INCREMENTAL_FSYNC.defaultValue());
}
