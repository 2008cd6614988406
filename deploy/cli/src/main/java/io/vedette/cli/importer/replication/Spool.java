package io.vedette.cli.importer.replication;

import io.vedette.cluster.ClusterException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Buffers replication data that the target has not yet consumed. A master disconnects slow
 * replicas, so the spool never applies backpressure: data beyond its memory limit goes to an
 * unlinked temporary file.
 */
public final class Spool implements Closeable {
  private static final long MAX_BYTES_IN_MEMORY = 64L << 20;

  private final Path directory;
  private final long maxInMemory;
  private final Deque<byte[]> pieces = new ArrayDeque<>();
  private long inMemoryBytes;
  private FileChannel file;
  private long writtenBytes;
  private long readBytes;
  private IOException end;

  /**
   * @param directory the directory of the temporary file
   */
  Spool(Path directory) {
    this(directory, MAX_BYTES_IN_MEMORY);
  }

  Spool(Path directory, long maxInMemory) {
    this.directory = directory;
    this.maxInMemory = maxInMemory;
  }

  /** Throws if a spool could not use the directory. */
  public static void checkWritable(Path directory) {
    try (Spool probe = new Spool(directory, 0)) {
      probe.append(new byte[1], 1);
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  private static ClusterException failure(Path directory, IOException cause) {
    String reason =
        switch (cause) {
          case NoSuchFileException _ -> "no such directory";
          case AccessDeniedException _ -> "permission denied";
          default -> cause.getMessage();
        };
    return new ClusterException(
        "cannot buffer the replication stream in "
            + directory
            + " ("
            + reason
            + "); choose another directory with --spool",
        cause);
  }

  /**
   * Adds bytes.
   *
   * @throws ClusterException if the file cannot be written
   */
  synchronized void append(byte[] bytes, int length) {
    if (readBytes == writtenBytes && inMemoryBytes + length <= maxInMemory) {
      pieces.add(Arrays.copyOf(bytes, length));
      inMemoryBytes += length;
    } else {
      try {
        write(ByteBuffer.wrap(bytes, 0, length));
      } catch (IOException e) {
        throw failure(directory, e);
      }
    }
    notifyAll();
  }

  private void write(ByteBuffer from) throws IOException {
    if (file == null) {
      Path path = Files.createTempFile(directory, "vedette-import", ".spool");
      file =
          FileChannel.open(
              path,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    }
    while (from.hasRemaining()) {
      writtenBytes += file.write(from, writtenBytes);
    }
  }

  /** Ends the data. The reader gets the reason after the last byte. */
  synchronized void end(IOException reason) {
    end = reason;
    notifyAll();
  }

  /** Reads the next bytes and returns their count; 0 on timeout. */
  public synchronized int read(byte[] into, long timeoutMs)
      throws IOException, InterruptedException {
    if (waitingBytes() == 0 && end == null) {
      wait(timeoutMs);
    }
    if (!pieces.isEmpty()) {
      return fromMemory(into);
    }
    if (readBytes < writtenBytes) {
      return fromFile(into);
    }
    if (end != null) {
      throw end;
    }
    return 0;
  }

  private int fromMemory(byte[] into) {
    int filled = 0;
    while (filled < into.length && !pieces.isEmpty()) {
      byte[] piece = pieces.removeFirst();
      int length = Math.min(piece.length, into.length - filled);
      System.arraycopy(piece, 0, into, filled, length);
      if (length < piece.length) {
        pieces.addFirst(Arrays.copyOfRange(piece, length, piece.length));
      }
      filled += length;
    }
    inMemoryBytes -= filled;
    return filled;
  }

  private int fromFile(byte[] into) throws IOException {
    int length = file.read(ByteBuffer.wrap(into), readBytes);
    readBytes += length;
    if (readBytes == writtenBytes) {
      file.truncate(0);
      readBytes = 0;
      writtenBytes = 0;
    }
    return length;
  }

  /** Returns the number of unread bytes. */
  public synchronized long waitingBytes() {
    return inMemoryBytes + writtenBytes - readBytes;
  }

  @Override
  public synchronized void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
