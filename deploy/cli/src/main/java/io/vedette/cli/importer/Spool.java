package io.vedette.cli.importer;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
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
final class Spool implements Closeable {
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
   * @param directory where the file may lie
   */
  Spool(Path directory) {
    this(directory, MAX_BYTES_IN_MEMORY);
  }

  Spool(Path directory, long maxInMemory) {
    this.directory = directory;
    this.maxInMemory = maxInMemory;
  }

  /** Adds bytes. */
  synchronized void append(byte[] bytes, int length) throws IOException {
    if (readBytes == writtenBytes && inMemoryBytes + length <= maxInMemory) {
      pieces.add(Arrays.copyOf(bytes, length));
      inMemoryBytes += length;
    } else {
      toFile(ByteBuffer.wrap(bytes, 0, length));
    }
    notifyAll();
  }

  private void toFile(ByteBuffer from) throws IOException {
    try {
      write(from);
    } catch (IOException e) {
      throw new IOException(
          "cannot buffer the replication stream in "
              + directory
              + " (see --spool): "
              + e.getMessage(),
          e);
    }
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

  /** No more will come, for this reason, which who reads on gets. */
  synchronized void end(IOException reason) {
    end = reason;
    notifyAll();
  }

  /** Takes the next bytes; 0 if none came in time. */
  synchronized int read(byte[] into, long timeoutMs) throws IOException, InterruptedException {
    if (waitingBytes() == 0 && end == null) {
      wait(timeoutMs);
    }
    if (!pieces.isEmpty()) {
      byte[] piece = pieces.removeFirst();
      int length = Math.min(piece.length, into.length);
      System.arraycopy(piece, 0, into, 0, length);
      if (length < piece.length) {
        pieces.addFirst(Arrays.copyOfRange(piece, length, piece.length));
      }
      inMemoryBytes -= length;
      return length;
    }
    if (readBytes < writtenBytes) {
      return fromFile(into);
    }
    if (end != null) {
      throw end;
    }
    return 0;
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

  /** How much was added and not taken yet. */
  synchronized long waitingBytes() {
    return inMemoryBytes + writtenBytes - readBytes;
  }

  @Override
  public synchronized void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
