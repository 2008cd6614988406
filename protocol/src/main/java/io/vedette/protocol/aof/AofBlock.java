package io.vedette.protocol.aof;

import io.vedette.protocol.rdb.Crc64;

/**
 * Tracks the replication offset, the file size and the checksum of the current block while an
 * incremental AOF file is written. Use one instance per file. Pass every written byte through
 * {@link #annotation} or {@link #stream}, in order, and end each block with {@link #close}.
 *
 * <p>Close the header of a new file as a block of its own, so that a later bit flip cannot hide
 * that the file is checksummed. Confined to one thread at a time.
 */
public final class AofBlock {
  /** The maximum block size, unless a single command or transaction is larger. */
  public static final int MAX_BYTES = 1024 * 1024;

  private long streamOffset;
  private long fileBytes;
  private long crc;

  /**
   * Starts a new file.
   *
   * @param streamOffset the replication offset of its first stream byte
   */
  public AofBlock(long streamOffset) {
    this(streamOffset, 0);
  }

  /**
   * Continues a file that is empty or ends with a closed block.
   *
   * @param streamOffset the replication offset of the next stream byte
   * @param fileBytes the file's size
   */
  public AofBlock(long streamOffset, long fileBytes) {
    this.streamOffset = streamOffset;
    this.fileBytes = fileBytes;
  }

  /** Accounts for replication stream bytes that are written next. */
  public void stream(byte[] bytes, int offset, int length) {
    crc = Crc64.update(crc, bytes, offset, length);
    streamOffset += length;
    fileBytes += length;
  }

  /**
   * Writes an annotation, which adds to the file size but not to the replication offset.
   *
   * @return the number of bytes written
   */
  public int annotation(AofAnnotation line, byte[] out, int at) {
    int length = line.format(out, at);
    crc = Crc64.update(crc, out, at, length);
    fileBytes += length;
    return length;
  }

  /**
   * Writes the checksum line that ends the block.
   *
   * @return its length, {@link AofAnnotation#CHECKSUM_BYTES}
   */
  public int close(byte[] out, int at) {
    int length = new AofAnnotation.Checksum(streamOffset, crc).format(out, at);
    fileBytes += length;
    crc = 0;
    return length;
  }

  /** Replication offset of the next stream byte. */
  public long streamOffset() {
    return streamOffset;
  }

  /** Size of the file with everything counted so far. */
  public long fileBytes() {
    return fileBytes;
  }
}
