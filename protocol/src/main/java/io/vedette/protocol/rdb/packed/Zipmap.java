package io.vedette.protocol.rdb.packed;

import io.vedette.protocol.rdb.error.RdbException;

/**
 * Reads a zipmap (before Redis 2.6): a 1-byte count, length-prefixed fields and values, and {@code
 * 0xff}. Values may be followed by padding.
 */
public final class Zipmap {
  private static final int END = 0xFF;
  private static final int LONG_LENGTH = 0xFE;
  private static final int UNKNOWN_COUNT = 0xFE;

  private Zipmap() {}

  /**
   * Visits each field and its value, and returns the number of fields.
   *
   * @throws RdbException if the data is malformed or the visitor rejects it
   */
  public static int read(byte[] bytes, int offset, int length, PackedVisitor visitor)
      throws RdbException {
    PackedBytes in = new PackedBytes("zipmap", bytes, offset, length);
    int announced = in.byte1(0);
    int at = 1;
    int count = 0;
    while (in.byte1(at) != END) {
      at = string(in, at, 0, visitor);
      int lengthBytes = in.byte1(at) == LONG_LENGTH ? 5 : 1;
      at = string(in, at, 1, visitor) + in.byte1(at + lengthBytes);
      count++;
    }
    if (at != length - 1) {
      throw in.broken("unexpected end marker");
    }
    if (announced < UNKNOWN_COUNT && announced != count) {
      throw in.broken("found " + count + " fields, expected " + announced);
    }
    return count;
  }

  /** Visits a string that starts {@code gap} bytes after its length; returns its end. */
  private static int string(PackedBytes in, int at, int gap, PackedVisitor visitor)
      throws RdbException {
    int first = in.byte1(at);
    if (first == END) {
      throw in.broken("a field has no value");
    }
    boolean isLong = first == LONG_LENGTH;
    long length = isLong ? in.littleEndian(at + 1, 4) : first;
    int from = at + (isLong ? 5 : 1) + gap;
    return from + in.visitString(from, 0, length, visitor);
  }
}
