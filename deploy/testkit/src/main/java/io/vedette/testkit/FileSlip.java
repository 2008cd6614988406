package io.vedette.testkit;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** What an operator does by mistake to a file or directory of a running process. */
public enum FileSlip {
  DELETE,
  RENAME,
  /** Puts an older copy in its place, as {@code rsync} or {@code mv} does. */
  REPLACE,
  /** Writes an older copy into the existing files, as {@code cp} does. */
  OVERWRITE;

  /**
   * Makes the slip.
   *
   * @param older an earlier copy of the target, which need not exist
   */
  public void apply(Path target, Path older) throws IOException {
    if (this == OVERWRITE) {
      copy(older, target);
      return;
    }
    Path aside = target.resolveSibling("aside-" + UUID.randomUUID());
    // The process recreates a directory, so a deletion in place would race with it.
    Path restored = target.resolveSibling("older-" + UUID.randomUUID());
    boolean isReplaced = this == REPLACE && Files.exists(copy(older, restored));
    Files.move(target, aside);
    if (isReplaced) {
      moveOver(restored, target);
    }
    if (this != RENAME) {
      for (Path file : walk(aside).reversed()) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Gives a file or directory the target's name, even if the process has just recreated that. */
  public static void moveOver(Path source, Path target) throws IOException {
    while (true) {
      try {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        return;
      } catch (FileSystemException e) {
        if (!Files.exists(source) || !Files.isDirectory(target)) {
          throw e;
        }
        DELETE.apply(target, target);
      }
    }
  }

  /** Copies a file or directory, and returns the target. Skips files that vanish meanwhile. */
  public static Path copy(Path from, Path to) throws IOException {
    for (Path file : walk(from)) {
      Path target = file.equals(from) ? to : to.resolve(from.relativize(file));
      try {
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.write(target, Files.readAllBytes(file));
        }
      } catch (NoSuchFileException _) {
        // A temporary file, or one that a rewrite has made obsolete.
      }
    }
    return to;
  }

  private static List<Path> walk(Path root) throws IOException {
    List<Path> all = new ArrayList<>(List.of(root));
    if (Files.isDirectory(root)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(root)) {
        for (Path child : children) {
          all.addAll(walk(child));
        }
      } catch (NoSuchFileException _) {
        // The process has just deleted it.
      }
    }
    return all;
  }
}
