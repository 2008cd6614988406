package io.vedette.protocol.aof;

/**
 * The start of an unfinished transaction in an AOF file. Commands after this point are held back,
 * and the file is truncated here if the transaction never completes.
 */
final class OpenTransactionStart {
  private final long position;
  private final long streamOffset;
  private int part;
  private boolean inBlock;
  private long crcBefore;

  /**
   * @param position the file position
   * @param part the number of scanned parts before the transaction
   */
  OpenTransactionStart(long position, long streamOffset, int part) {
    this.position = position;
    this.streamOffset = streamOffset;
    this.part = part;
  }

  long position() {
    return position;
  }

  long streamOffset() {
    return streamOffset;
  }

  int part() {
    return part;
  }

  void onPartsDelivered(int count) {
    part -= count;
  }

  /** Records that the enclosing block is valid. {@code crc} covers its bytes up to this point. */
  void sawBlock(long blockStart, long crc) {
    inBlock = position > blockStart;
    crcBefore = crc;
  }

  /** Returns the checksum line needed to truncate here; empty at a block boundary. */
  byte[] closingLine() {
    return inBlock ? new AofAnnotation.Checksum(streamOffset, crcBefore).toBytes() : new byte[0];
  }
}
