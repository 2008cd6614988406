package io.vedette.node.subsystem.aof;

import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.KeptFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
          DurableFile.install(directory.resolve(name), kept.resolve(name));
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

  private void warn(String outcome) {
    LoggerFactory.getLogger("Server")
        .warn("{} had files that this process has not loaded. {}", manifest.getParent(), outcome);
  }

  /** Files that arrive at different times, or that a crash has left behind, join their manifest. */
  private Path createKept() throws IOException {
    for (int number = 1; ; number++) {
      Path kept = KeptFiles.name(manifest.getParent(), number);
      byte[] there = DurableFile.readIfPresent(kept.resolve(manifest.getFileName()));
      if ((there == null || belongsTo(there))
          && names.stream().noneMatch(name -> Files.exists(kept.resolve(name)))) {
        DurableFile.syncDirectory(Files.createDirectories(kept).toAbsolutePath().getParent());
        return kept;
      }
    }
  }

  private boolean belongsTo(byte[] keptManifest) {
    return manifestBytes == null
        ? names.stream().anyMatch(new String(keptManifest, StandardCharsets.ISO_8859_1)::contains)
        : Arrays.equals(keptManifest, manifestBytes);
  }
}
