package io.vedette.sentinel.journal;

import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory whose files are replaced atomically and durably, even across a power loss. */
public record DurableDirectory(Path path) {

  /** Opens the directory, creating it durably if it does not exist. */
  public static DurableDirectory open(Path path) throws IOException {
    Path directory = path.toAbsolutePath().normalize();
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      DurableFile.syncDirectory(directory.getParent());
    }
    return new DurableDirectory(directory);
  }

  /** The file of an id with any characters in it. */
  public Path file(String id, String suffix) {
    return path.resolve(URLEncoder.encode(id, StandardCharsets.UTF_8) + suffix);
  }

  /**
   * Puts a file in the place of an older one; returns when that would survive a power cut. A failed
   * attempt leaves nothing that fills the disk.
   */
  public void replace(Path file, ByteBuffer... contents) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try {
      DurableFile.replace(file, temporary, contents);
    } catch (IOException e) {
      try {
        Files.deleteIfExists(temporary);
      } catch (IOException remains) {
        e.addSuppressed(remains);
      }
      throw e;
    }
  }

  /** Makes created, renamed and deleted names durable. */
  public void sync() throws IOException {
    DurableFile.syncDirectory(path);
  }
}
