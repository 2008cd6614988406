package io.vedette.protocol.aof;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The padding after the last written byte of an incremental AOF file: preallocated space (see
 * {@link #FILL}), or zeros that the file system left in place of unwritten data.
 *
 * @param contentBytes the size of the file without the padding
 * @param kind what the padding consists of
 */
record AofTail(long contentBytes, Kind kind) {
  /** The type of padding. */
  enum Kind {
    /** No padding. */
    NONE,
    /** {@link #FILL} only. */
    RESERVE,
    /** Zeros, at least in part. */
    ZEROS
  }

  /**
   * The byte that fills preallocated space. Redis skips any run of it at the end of a file as an
   * unterminated annotation.
   */
  static final byte FILL = '#';

  /** The granularity at which a disk can lose writes. */
  static final int SECTOR_BYTES = 512;

  private static final int PIECE_BYTES = 64 * 1024;

  /** Finds the padding. Reads at most one chunk of the content before it. */
  static AofTail of(AofSource source) throws IOException {
    long size = source.sizeBytes();
    boolean zeros = false;
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    for (long end = size; end > 0; ) {
      int length = (int) Math.min(PIECE_BYTES, end);
      source.readFully(piece.clear().limit(length), end - length);
      for (int i = length - 1; i >= 0; i--) {
        byte b = piece.get(i);
        if (b != FILL && b != 0) {
          return of(end - length + i + 1, size, zeros);
        }
        zeros |= b == 0;
      }
      end -= length;
    }
    return of(0, size, zeros);
  }

  private static AofTail of(long content, long size, boolean zeros) {
    Kind filled = zeros ? Kind.ZEROS : Kind.RESERVE;
    return new AofTail(content, content == size ? Kind.NONE : filled);
  }

  /**
   * Whether a power loss explains an invalid last block: some of its sectors reached the disk,
   * while others still hold preallocation padding. Only one block can be torn, because the writer
   * syncs each block before it starts the next.
   *
   * @param from the end of the last valid block
   * @param streamOffset the replication offset at that position
   */
  boolean isHalfWritten(AofSource source, long from, long streamOffset) throws IOException {
    // Zeros may be real data at the end of a sector that reached the disk.
    if (kind == Kind.NONE || contentBytes - from > AofPreallocation.MAX_BLOCK_BYTES) {
      return false;
    }
    byte[] bytes = new byte[(int) (contentBytes - from)];
    source.readFully(ByteBuffer.wrap(bytes), from);
    return hasHole(bytes, from) && !hasTwoBlocks(source, from, streamOffset);
  }

  private static boolean hasHole(byte[] bytes, long from) {
    for (int start = 0; start < bytes.length; ) {
      long sectorEnd = ((from + start) / SECTOR_BYTES + 1) * SECTOR_BYTES;
      int end = (int) Math.min(sectorEnd - from, bytes.length);
      int i = start;
      while (i < end && bytes[i] == FILL) {
        i++;
      }
      if (i == end) {
        return true;
      }
      start = end;
    }
    return false;
  }

  private boolean hasTwoBlocks(AofSource source, long from, long streamOffset) throws IOException {
    long first = BlockSearch.find(source, from, contentBytes, streamOffset);
    return first >= 0 && first < contentBytes;
  }
}
