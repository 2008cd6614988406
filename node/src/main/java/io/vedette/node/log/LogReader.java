package io.vedette.node.log;

import io.vedette.offheap.PagedBytes;

/**
 * A cursor that reads a {@link ReplicationLog} sequentially. The log retains all bytes that a
 * reader has not consumed, so a reader must be {@linkplain #close closed} after use. Confined to
 * the shard's thread.
 */
public final class LogReader implements AutoCloseable {
  private final ReplicationLog log;
  private LogChunk chunk;
  private int index;
  private boolean closed;

  LogReader(ReplicationLog log, LogChunk chunk, int index) {
    this.log = log;
    this.chunk = chunk;
    this.index = index;
  }

  /** The offset of the next byte to read. */
  public long position() {
    return chunk.start + index;
  }

  /** Returns the number of bytes that this reader has not consumed. */
  public long lagBytes() {
    return log.offset() - position();
  }

  /**
   * Returns the number of contiguous bytes available at {@link #from} in {@link #pages} or {@link
   * #array}; 0 only at the end of the log.
   */
  public int readable() {
    while (index == chunk.length && chunk.next != null) {
      chunk = chunk.next;
      index = 0;
    }
    return chunk.length - index;
  }

  /** Returns the large value that holds the {@link #readable} bytes, or null. */
  public PagedBytes pages() {
    return chunk.pages;
  }

  /** Returns the array with the {@link #readable} bytes; valid until they are consumed. */
  public byte[] array() {
    return chunk.bytes;
  }

  /** Where the readable bytes start in {@link #pages} or {@link #array}. */
  public int from() {
    return chunk.from + index;
  }

  /** Consumes {@code bytes} readable bytes. */
  public void advance(int bytes) {
    if (bytes > chunk.length - index) {
      throw new IllegalArgumentException(bytes + " bytes are not readable");
    }
    index += bytes;
  }

  /** Consumes up to {@code maxBytes} and returns a copy of them. */
  public byte[] take(int maxBytes) {
    byte[] taken = new byte[(int) Math.min(maxBytes, lagBytes())];
    for (int at = 0; at < taken.length; ) {
      int bytes = Math.min(readable(), taken.length - at);
      if (pages() == null) {
        System.arraycopy(array(), from(), taken, at, bytes);
      } else {
        pages().copyTo(from(), taken, at, bytes);
      }
      advance(bytes);
      at += bytes;
    }
    return taken;
  }

  /**
   * Closes this reader and prevents reuse of the memory between its position and the end of the
   * log, because another thread may still be reading it.
   */
  public void abandon() {
    for (LogChunk left = chunk; left != null; left = left.next) {
      left.mayBeReused = false;
    }
    close();
  }

  /** Whether the reader is closed, so that the log may have reused the bytes at its position. */
  public boolean isClosed() {
    return closed;
  }

  /** Unregisters this reader, so that the log no longer retains bytes for it. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      log.close(this);
    }
  }
}
