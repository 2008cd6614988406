package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.KeptFiles;
import java.io.IOException;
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
  List<Path> changedFiles() throws IOException {
    List<Path> changed = new ArrayList<>();
    if (!Arrays.equals(readManifest(), manifestBytes)) {
      changed.add(manifest);
    }
    for (Map.Entry<Path, Long> file : closedSizes.entrySet()) {
      try {
        if (Files.size(file.getKey()) != file.getValue()) {
          changed.add(file.getKey());
        }
      } catch (NoSuchFileException _) {
        changed.add(file.getKey());
      }
    }
    return changed;
  }

  /** Moves the manifest and these files to a new directory, where a server can load them. */
  void setAside(List<Path> files) throws IOException {
    if (files.isEmpty() && !Files.exists(manifest)) {
      return;
    }
    Path kept = Files.createDirectories(KeptFiles.nextName(directory));
    // Without its manifest, a partly moved set of files does not fail the next start.
    for (Path file : Stream.concat(Stream.of(manifest), files.stream()).toList()) {
      if (Files.exists(file)) {
        Files.move(file, kept.resolve(file.getFileName()));
      }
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
  }
}
