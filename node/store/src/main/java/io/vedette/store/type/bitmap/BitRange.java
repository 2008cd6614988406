package io.vedette.store.type.bitmap;

/**
 * A range of bits in some bytes, both ends included; the last may lie before the first.
 *
 * @param first index of the first bit, from 0
 * @param last index of the last bit
 */
record BitRange(long first, long last) {

  /**
   * Resolves start and end indexes, where negative values count from the end.
   *
   * @param bytes the length of the string
   * @param inBits whether the indexes count bits rather than bytes
   */
  static BitRange of(long start, long end, long bytes, boolean inBits) {
    long total = inBits ? bytes << 3 : bytes;
    long from = Math.max(0, start < 0 ? total + start : start);
    long to = Math.min(total - 1, Math.max(0, end < 0 ? total + end : end));
    if (from > to) {
      return new BitRange(0, -1);
    }
    return inBits ? new BitRange(from, to) : new BitRange(from << 3, (to << 3) + 7);
  }

  static BitRange all(long bytes) {
    return new BitRange(0, (bytes << 3) - 1);
  }

  /**
   * Returns the part of this range in the bytes that begin at bit {@code start}, relative to it.
   */
  BitRange within(long start, int bytes) {
    return new BitRange(Math.max(0, first - start), Math.min(last - start, 8L * bytes - 1));
  }

  boolean isEmpty() {
    return first > last;
  }
}
