package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.engine.RecoveredState;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records how much data a shard copy had when it stopped acknowledging writes. If the next process
 * loads all of that data, elections treat it like the process that wrote the file. The file is one
 * line: incarnation, replication ID, end of the last write, and end of the stream.
 *
 * <p>The methods block, and run only while the copy serves nothing: at its start and at its exit.
 */
final class CleanShutdownFile {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final Path file;

  CleanShutdownFile(Path directory) {
    this.file = directory.resolve("clean-shutdown");
  }

  /**
   * Writes the file without an fsync, because a lost or torn file only makes the shutdown count as
   * unclean.
   *
   * @return whether it was written
   */
  boolean write(long incarnation, String replicationId, long writtenOffset, long offset) {
    String line = incarnation + " " + replicationId + " " + writtenOffset + " " + offset + "\n";
    try {
      Files.write(file, line.getBytes(StandardCharsets.US_ASCII));
      return true;
    } catch (IOException e) {
      LOG.warn("Could not record the clean shutdown in {}: {}", file, e.toString());
      return false;
    }
  }

  /**
   * Deletes the file, which would be wrong as soon as this process acknowledges a write.
   *
   * @return the {@link ReplicationProgress#predecessor} of a process that has loaded this data
   */
  long take(Optional<RecoveredState.History> loaded) {
    try {
      String line = new String(Files.readAllBytes(file), StandardCharsets.US_ASCII);
      Files.delete(file);
      DurableFile.syncDirectory(file.getParent());
      return loaded.map(data -> predecessor(line, data)).orElse(ReplicationProgress.NO_PREDECESSOR);
    } catch (NoSuchFileException _) {
      return ReplicationProgress.NO_PREDECESSOR;
    } catch (IOException | NumberFormatException e) {
      LOG.warn("Ignoring {}: {}", file, e.toString());
      return ReplicationProgress.NO_PREDECESSOR;
    }
  }

  private static long predecessor(String line, RecoveredState.History loaded) {
    String[] fields = line.strip().split(" ");
    boolean isComplete =
        line.endsWith("\n")
            && fields.length == 4
            && fields[1].equals(loaded.id())
            && loaded.offsetBytes() >= Long.parseLong(fields[2])
            && loaded.offsetBytes() <= Long.parseLong(fields[3]);
    return isComplete ? Long.parseLong(fields[0]) : ReplicationProgress.NO_PREDECESSOR;
  }
}
