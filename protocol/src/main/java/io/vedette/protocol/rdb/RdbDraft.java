package io.vedette.protocol.rdb;

import java.util.Arrays;

/**
 * An uncompressed chunk of an RDB, with the positions of the strings to compress. {@link RdbWriter}
 * fills it, and {@link RdbFinisher} completes it.
 *
 * <p>Compression and the checksum dominate the cost, and drafts move them to another thread.
 * Confined to one thread at a time; reusable after {@link #clear}.
 */
public final class RdbDraft {
  final byte[] bytes;
  int length;

  /** For each compressible string, the offset of its length prefix and then its length. */
  private int[] strings = new int[128];

  private int stringCount;

  /**
   * @param capacity the maximum size in bytes
   */
  public RdbDraft(int capacity) {
    bytes = new byte[capacity];
  }

  /** Returns the capacity in bytes. */
  public int capacity() {
    return bytes.length;
  }

  /** Returns the number of bytes written. */
  public int length() {
    return length;
  }

  void stringAt(int position, int stringLength) {
    if (2 * stringCount == strings.length) {
      strings = Arrays.copyOf(strings, strings.length * 2);
    }
    strings[2 * stringCount] = position;
    strings[2 * stringCount + 1] = stringLength;
    stringCount++;
  }

  /** How many strings may be compressed. */
  int strings() {
    return stringCount;
  }

  int position(int string) {
    return strings[2 * string];
  }

  int length(int string) {
    return strings[2 * string + 1];
  }

  public void clear() {
    length = 0;
    stringCount = 0;
  }
}
