package io.vedette.control;

import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Gives one process exclusive use of a data directory. An identity file records the directory's
 * owner, and a file lock keeps out a second process while the first one runs.
 *
 * <p>The kernel holds the lock, so a killed process leaves no stale lock behind.
 */
public final class DataDirectoryLock implements AutoCloseable {
  private static final String IDENTITY_FILE = "vedette-identity";
  private static final String LOCK_FILE = "vedette-lock";

  private final Path directory;
  private final FileChannel lockFile;

  private DataDirectoryLock(Path directory, FileChannel lockFile) {
    this.directory = directory;
    this.lockFile = lockFile;
  }

  /**
   * Creates the directory if necessary and locks it for the given owner.
   *
   * @param owner one line, such as {@code node node-1 of database vedette}
   * @throws IOException if the directory belongs to another owner, is locked by a running process,
   *     or is not writable; the message says which
   */
  public static DataDirectoryLock claim(Path directory, String owner) throws IOException {
    Files.createDirectories(directory);
    FileChannel lockFile =
        FileChannel.open(
            directory.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!lock(lockFile)) {
        throw new IOException(
            "the data directory " + directory + " is in use by another running process");
      }
      identify(directory, owner);
      return new DataDirectoryLock(directory, lockFile);
    } catch (IOException e) {
      lockFile.close();
      throw e;
    }
  }

  private static boolean lock(FileChannel lockFile) throws IOException {
    try {
      FileLock lock = lockFile.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  private static void identify(Path directory, String owner) throws IOException {
    Path file = directory.resolve(IDENTITY_FILE);
    if (Files.exists(file)) {
      String found = Files.readString(file).strip();
      if (!found.equals(owner)) {
        throw new IOException(
            "the data directory " + directory + " belongs to " + found + ", not to " + owner);
      }
      return;
    }
    Path temporary = directory.resolve(IDENTITY_FILE + ".tmp");
    byte[] line = (owner + "\n").getBytes(StandardCharsets.UTF_8);
    DurableFile.replace(file, temporary, ByteBuffer.wrap(line));
  }

  public Path path() {
    return directory;
  }

  /** Releases the lock, so that another process can use the directory. */
  @Override
  public void close() throws IOException {
    lockFile.close();
  }
}
