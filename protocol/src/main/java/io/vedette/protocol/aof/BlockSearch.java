package io.vedette.protocol.aof;

/** Searches for checksum lines in AOF data that may be corrupt. */
final class BlockSearch {
  private BlockSearch() {}

  /**
   * Finds a plausible checksum line: since the last valid one, its replication offset has advanced
   * no more than the file position.
   *
   * @param from the array index of file position {@code closedAt}, the end of the last valid line
   * @param closedOffset the replication offset at that position
   * @return the file position after the line, or -1 if there is none
   */
  static long find(byte[] bytes, int from, int limit, long closedAt, long closedOffset) {
    for (int i = from; i + AofAnnotation.CHECKSUM_BYTES <= limit; i++) {
      if (bytes[i] != '#' || bytes[i + 1] != 'V' || bytes[i + 2] != 'C') {
        continue;
      }
      if (i > from && bytes[i - 1] != '\n') {
        continue;
      }
      if (AofAnnotation.parse(bytes, i, AofAnnotation.CHECKSUM_BYTES)
          instanceof AofAnnotation.Checksum line) {
        long distance = line.streamOffset() - closedOffset;
        if (distance >= 0 && distance <= i - from) {
          return closedAt + i - from + AofAnnotation.CHECKSUM_BYTES;
        }
      }
    }
    return -1;
  }
}
