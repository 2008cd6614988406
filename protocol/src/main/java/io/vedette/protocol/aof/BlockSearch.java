package io.vedette.protocol.aof;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Searches for checksum lines in AOF data that may be corrupt. */
final class BlockSearch {
  private static final int PIECE_BYTES = 64 * 1024;

  private BlockSearch() {}

  /**
   * Finds a plausible checksum line: since the last valid one, its replication offset has advanced
   * no more than the file position.
   *
   * @param closedAt the file position after the last valid line
   * @param end the file position at which the search ends
   * @param closedOffset the replication offset at {@code closedAt}
   * @return the file position after the line, or -1 if there is none
   */
  static long find(AofSource source, long closedAt, long end, long closedOffset)
      throws IOException {
    int lineBytes = AofAnnotation.CHECKSUM_BYTES;
    byte[] bytes = new byte[(int) Math.min(PIECE_BYTES + lineBytes, end - closedAt)];
    byte previous = '\n';
    for (long from = closedAt; from + lineBytes <= end; from += PIECE_BYTES) {
      int limit = (int) Math.min(bytes.length, end - from);
      source.readFully(ByteBuffer.wrap(bytes, 0, limit), from);
      for (int i = 0; i < PIECE_BYTES && i + lineBytes <= limit; previous = bytes[i++]) {
        if (previous == '\n'
            && AnnotationLine.begins(bytes, i, "#VC")
            && AofAnnotation.parse(bytes, i, lineBytes) instanceof AofAnnotation.Checksum line) {
          long distance = line.streamOffset() - closedOffset;
          if (distance >= 0 && distance <= from + i - closedAt) {
            return from + i + lineBytes;
          }
        }
      }
    }
    return -1;
  }
}
