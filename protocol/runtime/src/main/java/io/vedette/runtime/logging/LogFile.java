package io.vedette.runtime.logging;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Appends to a log file and supports log rotation: if the file is moved or deleted, later lines go
 * to a new file with the same name.
 */
final class LogFile extends OutputStream {
  private final Path path;
  private OutputStream out;

  /** The identity of the open file; null if the file system provides none. */
  private Object inode;

  LogFile(Path path) throws IOException {
    this.path = path;
    open();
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
