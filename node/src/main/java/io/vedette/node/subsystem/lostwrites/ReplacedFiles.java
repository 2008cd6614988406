package io.vedette.node.subsystem.lostwrites;

import io.vedette.protocol.aof.AofFile;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps one generation of a shard copy's data files in the subdirectory {@value #DIRECTORY}. The
 * files are linked, not moved, so the writers of the originals are undisturbed, and a crash leaves
 * the copy with its old data. All methods block.
 */
final class ReplacedFiles {
  static final String DIRECTORY = "replaced";
  private static final String DAMAGED_DIRECTORY = "damaged";

  private ReplacedFiles() {}

  /**
   * Replaces the kept generation with the current files. If there are no current files, the kept
   * generation stays.
   *
   * @param snapshot the RDB file, which need not exist
   * @param aofDirectory the directory of the append-only file, which need not exist
   * @return the directory that holds the files; empty if there were none
   */
  static Optional<Path> keep(Path directory, Path snapshot, Path aofDirectory) throws IOException {
    return linkInto(directory.resolve(DIRECTORY), snapshot, aofDirectory);
  }

  /** Moves the current files to the subdirectory {@value #DAMAGED_DIRECTORY}, and returns it. */
  static Path moveDamaged(Path directory, Path snapshot, Path aofDirectory) throws IOException {
    Path kept = directory.resolve(DAMAGED_DIRECTORY);
    if (!Files.exists(snapshot)
        && list(aofDirectory).stream().noneMatch(ReplacedFiles::isManifest)) {
      // An earlier process has moved them, and the rest of its work must not replace them.
      return kept;
    }
    linkInto(kept, snapshot, aofDirectory);
    Files.deleteIfExists(snapshot);
    // The manifest goes first. Otherwise a restart could find damage again, and replace the kept
    // files.
    List<Path> aofFiles = new ArrayList<>(list(aofDirectory));
    aofFiles.sort(Comparator.comparing(file -> !isManifest(file)));
    for (Path file : aofFiles) {
      Files.delete(file);
      DurableFile.syncDirectory(aofDirectory);
    }
    return kept;
  }

  private static boolean isManifest(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(".manifest") && !name.startsWith(AofFile.TEMPORARY);
  }

  private static Optional<Path> linkInto(Path kept, Path snapshot, Path aofDirectory)
      throws IOException {
    // The promise would not cover the writes that the copy acknowledges later.
    List<Path> aofFiles =
        list(aofDirectory).stream()
            .filter(it -> !it.getFileName().toString().equals(AofFile.FSYNC_PROMISE))
            .toList();
    boolean hasSnapshot = Files.exists(snapshot);
    if (!hasSnapshot && aofFiles.isEmpty()) {
      return Optional.empty();
    }

    deleteContent(kept);
    Files.createDirectories(kept);
    if (hasSnapshot) {
      link(snapshot, kept);
    }
    if (!aofFiles.isEmpty()) {
      Path keptAof = Files.createDirectories(kept.resolve(aofDirectory.getFileName().toString()));
      for (Path file : aofFiles) {
        link(file, keptAof);
      }
      DurableFile.syncDirectory(keptAof);
    }
    DurableFile.syncDirectory(kept);
    DurableFile.syncDirectory(kept.getParent());
    return Optional.of(kept);
  }

  private static void link(Path file, Path directory) throws IOException {
    Path target = directory.resolve(file.getFileName().toString());
    try {
      Files.createLink(target, file);
    } catch (NoSuchFileException _) {
      // A rewrite has just deleted an obsolete file.
    } catch (FileSystemException | UnsupportedOperationException _) {
      // The file system has no hard links.
      Files.copy(file, target);
    }
  }

  private static void deleteContent(Path directory) throws IOException {
    for (Path entry : list(directory)) {
      if (!Files.isSymbolicLink(entry)) {
        deleteContent(entry);
      }
      Files.delete(entry);
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
