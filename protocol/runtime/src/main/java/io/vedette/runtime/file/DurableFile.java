package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * File operations that survive a power loss. Every method blocks, and its changes are on disk when
 * it returns, unless the method states otherwise.
 */
public final class DurableFile {
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private DurableFile() {}

  /**
   * Creates or replaces a file atomically. A crash leaves the old or the new content, and possibly
   * the temporary file.
   *
   * @param temporary must be on the same file system; is overwritten
   */
  public static void replace(Path target, Path temporary, ByteBuffer... content)
      throws IOException {
    write(temporary, content);
    install(temporary, target);
  }

  /**
   * Writes a file in place, and truncates it only afterwards. The directory entry of a new file is
   * durable only after {@link #install} or {@link #syncDirectory}.
   */
  public static void write(Path file, ByteBuffer... content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      for (ByteBuffer part : content) {
        while (part.hasRemaining()) {
          channel.write(part);
        }
      }
      channel.truncate(channel.position());
      channel.force(true);
    }
  }

  /** Returns a small file's content; null if the file does not exist. */
  public static byte[] readIfPresent(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /** Renames a file that is already synced, replacing any existing target. */
  public static void install(Path temporary, Path target) throws IOException {
    rename(temporary, target);
    syncDirectory(target.toAbsolutePath().getParent());
  }

  /**
   * Like {@link #install}, but a power loss can restore the old file until {@link #syncDirectory}
   * is called. For callers that need to know whether the rename itself succeeded.
   */
  public static void rename(Path temporary, Path target) throws IOException {
    Files.move(
        temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Returns false on Windows, which has no file modes, cannot open a directory, and cannot rename
   * over an open file.
   */
  public static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /**
   * Makes changes to directory entries durable. As in Redis, it does nothing if the file system
   * cannot sync directories; file contents are still durable.
   */
  public static void syncDirectory(Path directory) throws IOException {
    if (!isPosix(directory)) {
      return;
    }
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    } catch (IOException e) {
      if (!DirectorySync.isImpossible(directory)) {
        throw e;
      }
      if (HAS_WARNED.compareAndSet(false, true)) {
        LoggerFactory.getLogger("Server")
            .warn(
                "The file system of {} does not support fsync on directories ({}): after"
                    + " a power failure, a file there may revert to its previous name or"
                    + " content",
                directory,
                e.getMessage());
      }
    }
  }

  /**
   * Writes a closing line and then truncates the file after it. In this order, a crash cannot lose
   * retained data.
   *
   * @param keepBytes the length of the prefix to retain
   * @param closing the bytes to write after that prefix
   * @return the new file size
   */
  public static long cut(Path file, long keepBytes, byte[] closing) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer line = ByteBuffer.wrap(closing);
      long end = keepBytes;
      while (line.hasRemaining()) {
        end += channel.write(line, end);
      }
      channel.force(true);
      channel.truncate(end);
      channel.force(true);
      return end;
    }
  }
}
