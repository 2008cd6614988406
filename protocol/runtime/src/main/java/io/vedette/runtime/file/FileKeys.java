package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;

/** Identifies files independently of their names. */
public final class FileKeys {
  private FileKeys() {}

  /**
   * Returns a value that changes when another file takes this name. Some file systems keep it
   * stable only while the file is open. Blocks.
   *
   * @return empty if the file does not exist
   */
  public static Optional<Object> of(Path file) throws IOException {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(Objects.requireNonNullElse(attributes.fileKey(), file.toAbsolutePath()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }
}
