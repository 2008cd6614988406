package io.vedette.node.subsystem.aof.backlog;

import io.vedette.protocol.aof.AofManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;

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

  /** Whether the AOF exists and was modified after a snapshot. Accesses the disk. */
  public boolean isNewerThan(Path snapshot) {
    if (!Files.exists(manifest()) || !Files.exists(snapshot)) {
      return Files.exists(manifest());
    }
    try (Stream<Path> files = Files.list(directory)) {
      FileTime saved = Files.getLastModifiedTime(snapshot);
      for (Path file : files.toList()) {
        if (Files.getLastModifiedTime(file).compareTo(saved) > 0) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      // A load reports the error.
      return true;
    }
  }

  /** Returns the single AOF used before Redis 7, which is next to the AOF directory. */
  public Path singleFile() {
    return directory.resolveSibling(fileName);
  }
}
