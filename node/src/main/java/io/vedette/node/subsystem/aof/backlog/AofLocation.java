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
  /** The same while it is being written: what looks torn may be complete a moment later. */
  public AofLocation inUse() {
    return new AofLocation(directory, fileName, false);
  }

  /** The manifest's path. */
  public Path manifest() {
    return directory.resolve(AofManifest.fileName(fileName));
  }

  /** Returns the single AOF used before Redis 7, which is next to the AOF directory. */
  public Path singleFile() {
    return directory.resolveSibling(fileName);
  }
}
