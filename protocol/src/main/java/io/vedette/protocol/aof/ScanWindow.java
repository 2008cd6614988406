package io.vedette.protocol.aof;

import io.vedette.protocol.rdb.Crc64;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Keeps the latest bytes that an {@link AofScanner} has read, and reads earlier bytes from the file
 * again. A block of ordinary size is read only once, and a larger one needs no more memory.
 */
final class ScanWindow {
  private static final int PIECE_BYTES = 256 * 1024;
  private static final int MAX_BYTES = 2 * AofBlock.MAX_BYTES;

  /** Receives a range of the file in pieces. The array is valid during the call only. */
  interface PieceVisitor {
    void visit(byte[] bytes, int offset, int length) throws AofException;
  }

  private byte[] bytes = new byte[PIECE_BYTES];
  private byte[] earlier;

  /** The file position of {@code bytes[0]}. */
  private long start;

  private int limit;

  ScanWindow(long position) {
    start = position;
  }

  byte[] bytes() {
    return bytes;
  }

  int limit() {
    return limit;
  }

  /** Returns the file position after the last byte that was read. */
  long end() {
    return start + limit;
  }

  int indexOf(long position) {
    return (int) (position - start);
  }

  long positionOf(int index) {
    return start + index;
  }

  /**
   * Reads the next piece, and returns false at the end of the source.
   *
   * @param wantedFrom the bytes from this position on stay in memory if they fit
   * @param neededFrom the bytes from this position on, which are few, stay in memory
   */
  boolean readMore(AofSource source, long wantedFrom, long neededFrom) throws IOException {
    int length = (int) Math.min(PIECE_BYTES, source.sizeBytes() - end());
    if (length <= 0) {
      return false;
    }
    if (bytes.length - limit < length) {
      boolean fits = wantedFrom >= start && end() - wantedFrom + length <= MAX_BYTES;
      dropBefore(fits ? wantedFrom : neededFrom, length);
    }
    int count = source.read(ByteBuffer.wrap(bytes, limit, length), end());
    limit += Math.max(0, count);
    return count >= 0;
  }

  private void dropBefore(long position, int roomBytes) {
    int kept = (int) (end() - position);
    byte[] target = kept + roomBytes > bytes.length ? new byte[2 * bytes.length] : bytes;
    System.arraycopy(bytes, indexOf(position), target, 0, kept);
    bytes = target;
    start = position;
    limit = kept;
  }

  boolean contains(long position) {
    return position >= start;
  }

  /** Visits the first piece of a range that was read before, and returns its length. */
  int visitPiece(AofSource source, long from, long to, PieceVisitor visitor)
      throws IOException, AofException {
    if (contains(from)) {
      visitor.visit(bytes, indexOf(from), (int) (to - from));
      return (int) (to - from);
    }
    int length = readAgain(source, from, to);
    visitor.visit(earlier, 0, length);
    return length;
  }

  /** Returns the CRC-64 of a range that was read before. */
  long checksum(AofSource source, long from, long to) throws IOException {
    long crc = 0;
    for (long at = from; at < to; ) {
      if (contains(at)) {
        return Crc64.update(crc, bytes, indexOf(at), (int) (to - at));
      }
      int length = readAgain(source, at, to);
      crc = Crc64.update(crc, earlier, 0, length);
      at += length;
    }
    return crc;
  }

  private int readAgain(AofSource source, long from, long to) throws IOException {
    int length = (int) Math.min(PIECE_BYTES, to - from);
    earlier = earlier == null ? new byte[PIECE_BYTES] : earlier;
    source.readFully(ByteBuffer.wrap(earlier, 0, length), from);
    return length;
  }
}
