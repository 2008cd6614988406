package io.vedette.protocol.rdb.packed;

import io.vedette.protocol.rdb.error.RdbException;

/** A bounds-checked reader for the fields that the compact encodings have in common. */
final class PackedBytes {
  /** Marks a count that does not fit in two bytes. */
  private static final int UNKNOWN_COUNT = 0xFFFF;

  private final String form;
  private final byte[] bytes;
  private final int start;
  private final int end;

  PackedBytes(String form, byte[] bytes, int offset, int length) {
    this.form = form;
    this.bytes = bytes;
    this.start = offset;
    this.end = offset + length;
  }

  RdbException broken(String why) {
    return new RdbException("Invalid " + form + ": " + why);
  }

  /** Throws unless {@code width} bytes are available at {@code at}. */
  void requireBytes(int at, long width) throws RdbException {
    if (at < 0 || at + width > end - start) {
      throw broken("an entry extends past the end of the payload");
    }
  }

  int byte1(int at) throws RdbException {
    requireBytes(at, 1);
    return bytes[start + at] & 0xFF;
  }

  /** Reads an unsigned integer of {@code width} bytes. */
  long littleEndian(int at, int width) throws RdbException {
    requireBytes(at, width);
    long value = 0;
    for (int i = 0; i < width; i++) {
      value |= (bytes[start + at + i] & 0xFFL) << 8 * i;
    }
    return value;
  }

  /** Reads a signed little-endian integer of {@code width} bytes. */
  long signed(int at, int width) throws RdbException {
    int unused = 64 - 8 * width;
    return littleEndian(at, width) << unused >> unused;
  }

  /** Reads an unsigned integer of {@code width} bytes. */
  long bigEndian(int at, int width) throws RdbException {
    requireBytes(at, width);
    long value = 0;
    for (int i = 0; i < width; i++) {
      value = value << 8 | bytes[start + at + i] & 0xFF;
    }
    return value;
  }

  /** Visits the string after an entry's header, and returns the entry's size. */
  int visitString(int at, int header, long length, PackedVisitor visitor) throws RdbException {
    requireBytes(at, header + length);
    visitor.string(bytes, start + at + header, (int) length);
    return header + (int) length;
  }

  /** Visits the integer after an entry's encoding byte, and returns the entry's size. */
  int visitInteger(int at, int width, PackedVisitor visitor) throws RdbException {
    visitor.integer(signed(at + 1, width));
    return 1 + width;
  }

  /** Throws if the declared count is known and differs from the actual one. */
  void requireCount(long announced, int count) throws RdbException {
    if (announced != UNKNOWN_COUNT && announced != count) {
      throw broken("found " + count + " entries, expected " + announced);
    }
  }
}
