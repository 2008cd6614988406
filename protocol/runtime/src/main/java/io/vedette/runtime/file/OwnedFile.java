package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small state file that only its process writes. It remembers the content, so that it can restore
 * the file and never overwrites a foreign one. All methods block and are thread-safe.
 */
public final class OwnedFile {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final Path path;
  private final DiskStep prepareDirectory;
  private boolean isSecret = true;

  /** What was last read or written; null if there is no file to restore. */
  private byte[] stored;

  /** The content of the last write, which may be in the file although the write failed. */
  private byte[] attempted;

  /**
   * @param prepareDirectory runs before each write
   */
  public OwnedFile(Path path, DiskStep prepareDirectory) {
    this.path = path;
    this.prepareDirectory = prepareDirectory;
  }

  /** Gives the file the default mode, so that it stays readable if the process's user changes. */
  public synchronized OwnedFile withoutSecrets() {
    isSecret = false;
    return this;
  }

  public Path path() {
    return path;
  }

  /** Reads the file, which this process then owns; empty if it does not exist. */
  public synchronized Optional<byte[]> load() throws IOException {
    stored = DurableFile.readIfPresent(path);
    return Optional.ofNullable(stored);
  }

  /** Replaces the file durably. By default, only its owner can read it. */
  public synchronized void write(byte[] content) throws IOException {
    prepareDirectory.run();
    keepIfForeign();
    attempted = content;
    if (isSecret) {
      SharedFile.writeSecret(path, content);
    } else {
      Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
      DurableFile.replace(path, temporary, ByteBuffer.wrap(content));
    }
    stored = content;
  }

  private void keepIfForeign() throws IOException {
    if (Files.isRegularFile(path) && !(Files.isReadable(path) && isOwn(Files.readAllBytes(path)))) {
      KeptFiles.keepForeign(path);
    }
  }

  private boolean isOwn(byte[] content) {
    return content != null && (Arrays.equals(content, stored) || Arrays.equals(content, attempted));
  }

  /** Writes the file again if it has been deleted, renamed or replaced. */
  public synchronized void restore() throws IOException {
    try {
      if (stored == null || isOwn(DurableFile.readIfPresent(path))) {
        return;
      }
    } catch (AccessDeniedException _) {
      // Another user has replaced the file.
    } catch (IOException _) {
      // An error such as a lack of file descriptors says nothing about the file.
      return;
    }
    write(stored);
    LOG.warn("{} was deleted, renamed or replaced, and is restored from memory.", path);
  }

  /** Deletes the file, which is then no longer restored. */
  public synchronized void delete() throws IOException {
    if (stored != null) {
      keepIfForeign();
    }
    stored = null;
    Files.deleteIfExists(path);
  }
}
