package io.vedette.protocol.rdb.packed;

import io.vedette.protocol.rdb.error.RdbException;

/**
 * Reads an intset: a 4-byte integer width (2, 4 or 8), a 4-byte count, and the integers in
 * ascending order.
 */
public final class Intset {
  private static final int HEADER_BYTES = 8;

  private Intset() {}

  /**
   * Visits all integers and returns their count.
   *
   * @throws RdbException if the data is malformed or the visitor rejects it
   */
  public static int read(byte[] bytes, int offset, int length, PackedVisitor visitor)
      throws RdbException {
    PackedBytes in = new PackedBytes("intset", bytes, offset, length);
    long width = in.littleEndian(0, 4);
    long count = in.littleEndian(4, 4);
    if (width != 2 && width != 4 && width != 8) {
      throw in.broken("unsupported integer width of " + width + " bytes");
    }
    if (count == 0 || HEADER_BYTES + width * count != length) {
      throw in.broken("the size in the header does not match the payload");
    }
    long previous = Long.MIN_VALUE;
    for (int i = 0; i < count; i++) {
      long number = in.signed(HEADER_BYTES + i * (int) width, (int) width);
      if (i > 0 && number <= previous) {
        throw in.broken("the integers are not in ascending order");
      }
      visitor.integer(number);
      previous = number;
    }
    return (int) count;
  }
}
