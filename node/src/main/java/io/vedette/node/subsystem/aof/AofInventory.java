package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.KeptFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the files that this process has loaded or written in the AOF's directory, to find out
 * whether a restart would still find them, and which files are foreign. Names are never reused and
 * files only grow, so the size identifies a closed file. Blocking; confined to the fsync thread.
 */
final class AofInventory {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final Path directory;
  private final Path manifest;

  /** Null while there is no manifest. */
  private byte[] manifestBytes;

  private Map<Path, Long> closedSizes = Map.of();

  /** Where a failed {@link #setAside} continues; otherwise null. */
  private Path kept;

  AofInventory(Path directory, String fileName) {
    this.directory = directory;
    this.manifest = directory.resolve(AofManifest.fileName(fileName));
  }

  /** Records the manifest that is on disk, if any, and those of these files that exist. */
  void adopt(List<AofFile> closed) throws IOException {
    manifestBytes = readManifest();
    closedSizes = sizes(closed);
  }

  /** Returns the sizes of files that a new manifest lists, all of which must exist. */
  Map<Path, Long> require(List<AofFile> closed) throws IOException {
    Map<Path, Long> sizes = sizes(closed);
    for (AofFile file : closed) {
      if (!sizes.containsKey(directory.resolve(file.name()))) {
        throw new FilesChangedException(directory.resolve(file.name()));
      }
    }
    return sizes;
  }

  /** Records a manifest that this process has installed, with the result of {@link #require}. */
  void onCommitted(byte[] bytes, Map<Path, Long> sizes) {
    manifestBytes = bytes;
    closedSizes = sizes;
  }

  private Map<Path, Long> sizes(List<AofFile> files) throws IOException {
    Map<Path, Long> sizes = new LinkedHashMap<>();
    for (AofFile file : files) {
      Path path = directory.resolve(file.name());
      if (!Files.notExists(path)) {
        sizes.put(path, Files.size(path));
      }
    }
    return sizes;
  }

  private byte[] readManifest() throws IOException {
    try {
      return Files.readAllBytes(manifest);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /** Returns the recorded files that are missing or different, and a manifest that has appeared. */
  List<Path> changedFiles() {
    List<Path> changed = new ArrayList<>();
    for (Path file : Stream.concat(Stream.of(manifest), closedSizes.keySet().stream()).toList()) {
      if (hasChanged(file)) {
        changed.add(file);
      }
    }
    return changed;
  }

  private boolean hasChanged(Path file) {
    try {
      return file.equals(manifest)
          ? !Arrays.equals(readManifest(), manifestBytes)
          : Files.size(file) != closedSizes.get(file);
    } catch (NoSuchFileException | AccessDeniedException _) {
      return true;
    } catch (IOException _) {
      // An error such as a lack of file descriptors says nothing about the file.
      return false;
    }
  }

  /** Moves the manifest and these files to a new directory, where a server can load them. */
  void setAside(List<Path> files) throws IOException {
    // The manifest goes first, so that a partly moved set of files does not fail the next start.
    List<Path> present =
        Stream.concat(Stream.of(manifest), files.stream()).filter(Files::exists).toList();
    if (present.isEmpty()) {
      return;
    }
    kept = Files.createDirectories(kept == null ? KeptFiles.nextName(directory) : kept);
    try {
      for (Path file : present) {
        Files.move(file, kept.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new IOException(
          "cannot move the foreign files in "
              + directory
              + " ("
              + FileErrors.reason(e)
              + "); rename that directory",
          e);
    }
    DurableFile.syncDirectory(kept);
    DurableFile.syncDirectory(kept.getParent());
    LOG.warn(
        "{} had files that this process has not loaded. They are kept in {}; delete that directory"
            + " when you no longer need them. To load them in a standalone server, stop it, put that"
            + " directory in the place of {}, and start it with 'appendonly yes'.",
        directory,
        kept,
        directory.getFileName());
    kept = null;
  }
}
