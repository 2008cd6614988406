package io.vedette.node.subsystem.aof;

import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.KeptFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Moves files that this process has not loaded to a {@code kept-N} directory, where a server can
 * load them. Blocking.
 *
 * @param manifestBytes the content of a foreign manifest; null if there is none
 */
record ForeignAofFiles(Path manifest, byte[] manifestBytes, List<String> names) {
  /** Copies the manifest before it is replaced, which changes nothing that a restart loads. */
  void copyManifest() throws IOException {
    if (manifestBytes != null) {
      Path copy = createKept().resolve(manifest.getFileName());
      DurableFile.replace(copy, copy.resolveSibling("temp"), ByteBuffer.wrap(manifestBytes));
    }
  }

  /** Moves the other files, once no durable manifest names them. The next start tries again. */
  void move() {
    Path directory = manifest.getParent();
    try {
      if (manifestBytes != null || !names.isEmpty()) {
        Path kept = createKept();
        for (String name : names) {
          move(directory.resolve(name), kept.resolve(name));
        }
        warn(
            "They are kept in "
                + kept
                + "; delete that directory when you no longer need them. To"
                + " load them in a standalone server, stop it, put that directory in the place of "
                + directory.getFileName()
                + ", and start it with 'appendonly yes'.");
      }
    } catch (IOException e) {
      warn("They cannot be moved (" + FileErrors.reason(e) + "); move them yourself: " + names);
    }
  }

  private static void move(Path file, Path kept) throws IOException {
    try {
      DurableFile.install(file, kept);
    } catch (AtomicMoveNotSupportedException _) {
      // The AOF's directory is on a disk of its own. A file that grows meanwhile stays there.
      FileStamp original = FileStamp.of(file);
      KeptFiles.copy(file, kept);
      original.delete();
    }
  }

  private void warn(String outcome) {
    LoggerFactory.getLogger("Server")
        .warn("{} had files that this process has not loaded. {}", manifest.getParent(), outcome);
  }

  /** Files that arrive at different times, or that a crash has left behind, join their manifest. */
  private Path createKept() throws IOException {
    for (int number = 1; ; number++) {
      Path kept = KeptFiles.name(manifest.getParent(), number);
      if (!Files.exists(kept, LinkOption.NOFOLLOW_LINKS) || belongsTo(kept)) {
        DurableFile.syncDirectory(Files.createDirectories(kept).toAbsolutePath().getParent());
        return kept;
      }
    }
  }

  private boolean belongsTo(Path kept) {
    if (!Files.isWritable(kept) || names.stream().map(kept::resolve).anyMatch(Files::exists)) {
      return false;
    }
    try {
      byte[] there = DurableFile.readIfPresent(kept.resolve(manifest.getFileName()));
      return there == null
          ? Files.isDirectory(kept)
          : manifestBytes == null
              ? names.stream().anyMatch(new String(there, StandardCharsets.ISO_8859_1)::contains)
              : Arrays.equals(there, manifestBytes);
    } catch (IOException _) {
      return false;
    }
  }
}
