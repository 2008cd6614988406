package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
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
  private static final AtomicBoolean IS_TOLD = new AtomicBoolean();

  private DurableFile() {}

  /**
   * Puts a file in the place of an older one, if there is one. A crash at any moment leaves the old
   * content or the new one; the temporary file may be left as well.
   *
   * @param temporary in the same file system; overwritten
   */
  public static void replace(Path target, Path temporary, ByteBuffer... content)
      throws IOException {
    write(temporary, content);
    install(temporary, target);
  }

  /**
   * Gives a file its content; its name, if it is new, needs {@link #install} or {@link
   * #syncDirectory}. The old content is not cut off before the new one stands.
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

  /** Gives a file that is on the disk its final name, in the place of an older file. */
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
   * Makes created, renamed and deleted names durable. Where the file system cannot, it goes without
   * that, as Redis does: what files hold is durable all the same.
   */
  public static void syncDirectory(Path directory) throws IOException {
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    } catch (IOException e) {
      if (!DirectorySync.isImpossible(directory)) {
        throw e;
      }
      if (IS_TOLD.compareAndSet(false, true)) {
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
   * Cuts a file and lets it end in a line of its own, which may overwrite what was there. In this
   * order a crash on the way loses nothing that is kept.
   *
   * @param keepBytes what stays
   * @param closing what is put after it
   * @return the new size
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
