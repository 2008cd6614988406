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

  /** Returns the file for an id, which may contain any characters. */
  public Path file(String id, String suffix) {
    return path.resolve(URLEncoder.encode(id, StandardCharsets.UTF_8) + suffix);
  }

  /** Replaces a file atomically and durably. A failure leaves no temporary file. */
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

  /** Makes changes to the directory's entries durable. */
  public void sync() throws IOException {
    DurableFile.syncDirectory(path);
  }
}
