package io.vedette.node.subsystem.aof.backlog;

import io.vedette.protocol.aof.AofManifest;
import java.nio.file.Path;

/**
 * The location of a shard copy's append-only file.
 *
 * @param directory {@code dir}/{@code appenddirname}
 * @param fileName the prefix of all its file names, {@code appendfilename}
 * @param loadTruncated whether to truncate an incomplete tail instead of failing, {@code
 *     aof-load-truncated}
 */
public record AofLocation(Path directory, String fileName, boolean loadTruncated) {
  /** Returns this location with truncation off, for files that are still being written. */
  public AofLocation inUse() {
    return new AofLocation(directory, fileName, false);
  }

  public Path manifest() {
    return directory.resolve(AofManifest.fileName(fileName));
  }

  /** Returns the single AOF used before Redis 7, which is next to the AOF directory. */
  public Path singleFile() {
    return directory.resolveSibling(fileName);
  }
}
