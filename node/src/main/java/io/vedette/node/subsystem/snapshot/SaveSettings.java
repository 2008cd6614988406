package io.vedette.node.subsystem.snapshot;

import io.vedette.runtime.file.OwnedDirectory;
import java.nio.file.Path;

/** The current settings for RDB saves. Confined to the shard's thread. */
public final class SaveSettings {
  /** The copy's data directory. */
  public OwnedDirectory directory = new OwnedDirectory(Path.of(""));

  /** {@code dbfilename}. */
  public String fileName = SnapshotDirectives.DBFILENAME.defaultValue();

  /** {@code stop-writes-on-bgsave-error}. */
  public boolean stopWritesOnError = SnapshotDirectives.STOP_WRITES_ON_BGSAVE_ERROR.defaultValue();

  /** {@code rdbchecksum} and {@code rdb-save-incremental-fsync}. */
  public SnapshotSettings file = SnapshotSettings.DEFAULT;

  /** Where the next snapshot goes. */
  public Path path() {
    return directory.path().resolve(fileName);
  }
}
