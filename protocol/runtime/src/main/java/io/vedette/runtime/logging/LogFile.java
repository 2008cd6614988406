package io.vedette.runtime.logging;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Appends to a log file and supports log rotation: if the file is moved or deleted, later lines go
 * to a new file with the same name. It can also rotate the file itself.
 */
public final class LogFile extends OutputStream {
  /** The environment variable that names the file to which standard output is redirected. */
  public static final String OUTPUT_VARIABLE = "VEDETTE_LOG_FILE";

  /** The number of rotated files that are kept. */
  public static final int MAX_ROTATED_FILES = 3;

  private static final long MAX_OUTPUT_BYTES = 10 << 20;

  private final long maxBytes;
  private final Path path;
  private OutputStream out;

  /** The identity of the open file; null if the file system provides none. */
  private Object inode;

  LogFile(Path path) throws IOException {
    this(path, Long.MAX_VALUE);
  }

  LogFile(Path path, long maxBytes) throws IOException {
    this.path = path;
    this.maxBytes = maxBytes;
    open();
  }

  /**
   * Rotates the file of standard output and error from now on, if {@link #OUTPUT_VARIABLE} names
   * it.
   */
  public static void rotateStandardOutput() {
    String name = System.getenv(OUTPUT_VARIABLE);
    try {
      // A child process inherits the variable, but may have another output. Only Linux shows that.
      Path output = Path.of("/proc/self/fd/1");
      if (name != null && (Files.notExists(output) || Files.isSameFile(Path.of(name), output))) {
        PrintStream log =
            new PrintStream(
                new LogFile(Path.of(name), MAX_OUTPUT_BYTES), true, StandardCharsets.UTF_8);
        System.setOut(log);
        System.setErr(log);
      }
    } catch (IOException e) {
      System.err.println("The log " + name + " will not be rotated: " + e);
    }
  }

  /** Returns the name that a log file has after this many rotations. */
  public static Path rotated(Path log, int rotations) {
    return rotations == 0 ? log : log.resolveSibling(log.getFileName() + "." + rotations);
  }

  private void open() throws IOException {
    out = new FileOutputStream(path.toFile(), true);
    inode = inode();
  }

  private Object inode() throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    rotateIfFull();
    if (isMoved()) {
      OutputStream before = out;
      try {
        open();
        before.close();
      } catch (IOException _) {
        // A new file cannot be created, so keep writing to the old one.
        out = before;
      }
    }
    out.write(bytes, offset, length);
  }

  private void rotateIfFull() {
    try {
      if (Files.size(path) < maxBytes) {
        return;
      }
      for (int i = MAX_ROTATED_FILES; i > 0; i--) {
        if (Files.exists(rotated(path, i - 1))) {
          Files.move(rotated(path, i - 1), rotated(path, i), StandardCopyOption.ATOMIC_MOVE);
        }
      }
    } catch (IOException _) {
      // The line must be written anyway. The next line tries again.
    }
  }

  private boolean isMoved() {
    try {
      Object current = inode();
      return current != null && !current.equals(inode);
    } catch (IOException e) {
      return true;
    }
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public synchronized void close() throws IOException {
    out.close();
  }
}
