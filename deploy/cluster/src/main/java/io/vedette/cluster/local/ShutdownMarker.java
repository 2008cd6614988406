package io.vedette.cluster.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A marker file for a shutdown in progress, needed because a process that is still saving looks
 * like a running one. The file is locked while a command waits for the processes, and remains if
 * that command is interrupted.
 */
final class ShutdownMarker implements AutoCloseable {
  private static final String FILE = "cluster.ending";

  private final Path file;

  /** Null if the file cannot be made. */
  private FileChannel channel;

  ShutdownMarker(Path dir) {
    file = dir.resolve(FILE);
    try {
      channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      // A shared lock, so that a forced shutdown does not wait for a graceful one.
      channel.lock(0, Long.MAX_VALUE, true);
    } catch (IOException _) {
      // The shutdown must proceed even if the directory is gone or the disk is full.
    }
  }

  /**
   * Waits for any command that is stopping the cluster.
   *
   * @param beforeWaiting runs if the marker file exists
   * @return whether the shutdown was left unfinished
   */
  static boolean checkAbandoned(Path dir, Runnable beforeWaiting) throws IOException {
    Path file = dir.resolve(FILE);
    try (FileChannel mark = FileChannel.open(file, StandardOpenOption.WRITE)) {
      beforeWaiting.run();
      mark.lock();
      return Files.exists(file);
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      try (FileChannel _ = channel) {
        Files.deleteIfExists(file);
      }
    }
  }
}
