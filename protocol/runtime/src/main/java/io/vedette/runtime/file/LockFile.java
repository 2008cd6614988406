package io.vedette.runtime.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An exclusive lock on a file that names the holder. The kernel holds the lock, so a killed process
 * leaves no stale lock behind. All methods block and are thread-safe.
 */
public final class LockFile implements Closeable {
  /** Another process, or another server in this JVM, holds the lock. */
  public static final class InUseException extends IOException {
    private static final long serialVersionUID = 1;

    private InUseException(String subject, String holder) {
      super(
          subject
              + " is in use by another running process"
              + (holder.matches("[\\w ,.-]+") ? " (" + holder + ")" : "")
              + "; stop that process, or choose another 'dir'");
    }
  }

  private static final int MAX_HOLDER_BYTES = 200;

  /**
   * The locks of this JVM by file key. A second server must not even open such a file, because
   * closing any descriptor releases the process's lock.
   */
  private static final Map<Object, LockFile> HELD = new ConcurrentHashMap<>();

  private final Path path;
  private final String subject;
  private final String holder;
  private Object key;
  private FileChannel channel;
  private boolean isClosed;

  /**
   * @param subject what the lock protects, for the error message
   * @param holder describes this holder beside its process ID, such as {@code port 6379}
   */
  public LockFile(Path path, String subject, String holder) {
    this.path = path;
    this.subject = subject;
    this.holder = "pid " + ProcessHandle.current().pid() + ", " + holder;
  }

  /** Takes the lock, unless it is held already. Takes it again if its file has been replaced. */
  public synchronized void acquire() throws IOException {
    if (isClosed) {
      throw new ClosedChannelException();
    }
    Optional<Object> present = FileKeys.of(path);
    if (present.isPresent() && present.get().equals(key)) {
      return;
    }
    release();
    if (present.isEmpty()) {
      try {
        Files.createFile(path);
      } catch (FileAlreadyExistsException _) {
        // Another process is starting too. The lock decides.
      }
    }
    Object wanted = FileKeys.of(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
    LockFile other = HELD.putIfAbsent(wanted, this);
    if (other != null) {
      throw new InUseException(subject, other.holder);
    }
    key = wanted;
    try {
      lock();
    } catch (IOException e) {
      release();
      throw e;
    }
  }

  private void lock() throws IOException {
    channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      throw new InUseException(subject, readHolder());
    }
    try {
      channel.truncate(0).write(StandardCharsets.US_ASCII.encode(holder + "\n"));
    } catch (IOException _) {
      // A process must be able to start on a full disk.
    }
  }

  private String readHolder() {
    ByteBuffer text = ByteBuffer.allocate(MAX_HOLDER_BYTES);
    try {
      channel.read(text);
    } catch (IOException _) {
      // Some systems do not allow reading a locked file.
    }
    return StandardCharsets.US_ASCII.decode(text.flip()).toString().strip();
  }

  /** Gives up the lock until the next {@link #acquire}. */
  public synchronized void release() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException _) {
      // The descriptor is closed in any case.
    }
    if (key != null) {
      HELD.remove(key);
    }
    channel = null;
    key = null;
  }

  /** Gives up the lock permanently. */
  @Override
  public synchronized void close() {
    isClosed = true;
    release();
  }
}
