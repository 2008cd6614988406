package io.vedette.node.subsystem.aof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * Identifies a closed file. The creation time reveals a reused inode, and the size reveals a file
 * that was overwritten in place.
 */
record FileStamp(Path path, Object inode, FileTime created, long bytes) {
  /** Returns null if the file does not exist. Blocks. */
  static FileStamp of(Path path) throws IOException {
    try {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      return new FileStamp(path, file.fileKey(), file.creationTime(), file.size());
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /** Deletes the file, unless another one has taken its name. Blocks. */
  void delete() throws IOException {
    if (equals(of(path))) {
      Files.deleteIfExists(path);
    }
  }
}
