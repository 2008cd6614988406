package io.vedette.protocol.aof;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Read access to a file of AOF commands.
 *
 * @param bytes the file's content
 * @param sizeBytes the size of the content
 */
public record AofSource(Bytes bytes, long sizeBytes) {

  /** A positional read, like that of a file channel. */
  @FunctionalInterface
  public interface Bytes {
    /**
     * Performs one blocking read.
     *
     * @param position the offset in the file
     * @return the number of bytes read, or -1 at the end of the file
     */
    int read(ByteBuffer target, long position) throws IOException;
  }

  int read(ByteBuffer target, long position) throws IOException {
    return bytes.read(target, position);
  }

  /** Fills the buffer with bytes that are known to exist. */
  public void readFully(ByteBuffer target, long position) throws IOException {
    for (long at = position; target.hasRemaining(); ) {
      int count = read(target, at);
      if (count < 0) {
        throw new IOException("the file was truncated while it was being read");
      }
      at += count;
    }
  }
}
