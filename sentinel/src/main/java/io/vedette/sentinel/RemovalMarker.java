package io.vedette.sentinel;

import io.vedette.sentinel.journal.DurableDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Keeps a removed sentinel from starting. A service manager or container runtime would otherwise
 * restart it, and it would become a voter again.
 */
record RemovalMarker(Path dir) {
  private Path file() {
    return dir.resolve("removed");
  }

  void requireAbsent() throws IOException {
    if (Files.exists(file())) {
      throw new IOException(
          "this sentinel was removed from its database; to add it again, delete " + file());
    }
  }

  /** Creates the marker file, and blocks until it is durable. */
  void write() {
    try {
      DurableDirectory.open(dir).replace(file(), ByteBuffer.allocate(0));
    } catch (IOException e) {
      LoggerFactory.getLogger("Sentinel")
          .warn(
              "Cannot write {}, so this sentinel joins again at its next start: {}",
              file(),
              e.getMessage());
    }
  }
}
