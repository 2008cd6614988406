package io.vedette.backup;

import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.rdb.Crc64;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Copies a snapshot from a replication connection in constant memory, and verifies only its
 * checksum. A parser would hold each value, which can be larger than a sentinel's heap.
 */
final class UnparsedSnapshot {
  private static final int BUFFER_BYTES = 16 * 1024;

  private UnparsedSnapshot() {}

  /** Returns the size of the RDB file. Nothing may follow the snapshot on the connection. */
  static long copy(PayloadHeader header, InputStream in, OutputStream out)
      throws IOException, BackupException {
    byte[] mark =
        header instanceof PayloadHeader.Mark(String text)
            ? text.getBytes(StandardCharsets.ISO_8859_1)
            : new byte[0];
    long expectedBytes = header instanceof PayloadHeader.Length(long bytes) ? bytes : -1;
    // The last bytes are held back, because they may be the checksum and the mark.
    int trailerBytes = Long.BYTES + mark.length;
    byte[] buffer = new byte[BUFFER_BYTES];
    int held = 0;
    long copiedBytes = 0;
    long crc = 0;
    boolean isComplete = false;
    while (!isComplete) {
      int length = in.read(buffer, held, buffer.length - held);
      if (length < 0) {
        throw new EOFException("the master closed the connection in the middle of the snapshot");
      }
      int ready = Math.max(0, held + length - trailerBytes);
      out.write(buffer, 0, ready);
      crc = Crc64.update(crc, buffer, 0, ready);
      copiedBytes += ready;
      held += length - ready;
      System.arraycopy(buffer, ready, buffer, 0, held);
      isComplete =
          held == trailerBytes
              && copiedBytes + held >= expectedBytes
              && Arrays.equals(buffer, Long.BYTES, held, mark, 0, mark.length);
    }
    long checksum = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN).getLong();
    // With 'rdbchecksum no' the checksum is zero.
    if (checksum != 0 && checksum != crc) {
      throw new BackupException("the master sent a snapshot with a wrong checksum");
    }
    out.write(buffer, 0, Long.BYTES);
    return copiedBytes + Long.BYTES;
  }
}
