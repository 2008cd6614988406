package io.vedette.store.type.hyperloglog;

/**
 * The sparse HyperLogLog encoding, which stores runs of equal registers. {@code 00nnnnnn} is up to
 * 64 zeros, {@code 01nnnnnn nnnnnnnn} is up to 16384 zeros, and {@code 1vvvvvnn} is up to four
 * registers with a value from 1 to 32. Lengths and values are stored minus one.
 *
 * <p>Runs are split and merged in the same steps as in Redis, so that the same additions produce
 * the same bytes.
 */
final class SparseRegisters {
  /** Largest value that a run can have. */
  static final int MAX_VALUE = 32;

  private static final int MAX_SHORT_ZEROS = 64;
  private static final int MAX_VALUES = 4;

  /** The maximum growth of the encoding from one change. */
  private static final int MAX_GROWTH_BYTES = 3;

  /** The number of runs checked for merging, starting at the one before the change. */
  private static final int MERGED_RUNS = 5;

  private byte[] bytes;
  private final int start;
  private int end;

  /**
   * @param bytes holds the runs; modified in place, or copied if it becomes too small
   * @param start the offset of the first run
   * @param end the offset after the last run
   */
  SparseRegisters(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /** The result of raising a register. */
  enum Raised {
    NO,
    YES,
    /** The value or the encoding would be too large, so the dense encoding is required. */
    NOT_POSSIBLE,
    /** The encoding is invalid. */
    CORRUPT
  }

  byte[] bytes() {
    return bytes;
  }

  int end() {
    return end;
  }

  static boolean isValue(int run) {
    return (run & 0x80) != 0;
  }

  static boolean isLongZeros(int run) {
    return (run & 0xc0) == 0x40;
  }

  /** Returns the number of registers in a run. A missing second byte counts as 0. */
  static int length(byte[] bytes, int at, int end) {
    int run = bytes[at];
    if (isValue(run)) {
      return (run & 3) + 1;
    }
    int second = at + 1 < end ? bytes[at + 1] & 0xff : 0;
    return isLongZeros(run) ? ((run & 63) << 8 | second) + 1 : (run & 63) + 1;
  }

  /** The value of a run's registers. */
  static int value(int run) {
    return isValue(run) ? (run >> 2 & 31) + 1 : 0;
  }

  private static byte values(int value, int length) {
    return (byte) (0x80 | value - 1 << 2 | length - 1);
  }

  /** Whether the run at this offset is complete. */
  private static boolean isWhole(byte[] bytes, int at, int end) {
    return !isLongZeros(bytes[at]) || at + 1 < end;
  }

  /**
   * Raises a register to a value.
   *
   * @param maxBytes the maximum size of the encoding
   */
  Raised raise(int index, int value, long maxBytes) {
    if (value > MAX_VALUE) {
      return Raised.NOT_POSSIBLE;
    }
    int before = -1;
    int at = start;
    int first = 0;
    int length = 0;
    while (at < end && isWhole(bytes, at, end)) {
      length = length(bytes, at, end);
      if (index < first + length) {
        break;
      }
      before = at;
      first += length;
      at += isLongZeros(bytes[at]) ? 2 : 1;
    }
    if (at >= end || !isWhole(bytes, at, end)) {
      return Raised.CORRUPT;
    }
    if (value(bytes[at]) >= value) {
      return Raised.NO;
    }
    if (length == 1 && !isLongZeros(bytes[at])) {
      bytes[at] = values(value, 1);
    } else if (!split(at, index - first, first + length - 1 - index, value, maxBytes)) {
      return Raised.NOT_POSSIBLE;
    }
    merge(before < 0 ? start : before);
    return Raised.YES;
  }

  /** Splits a run into the part before a register, the register, and the part after it. */
  private boolean split(int at, int left, int right, int value, long maxBytes) {
    int old = value(bytes[at]);
    int oldBytes = isLongZeros(bytes[at]) ? 2 : 1;
    int newBytes = runBytes(old, left) + 1 + runBytes(old, right);
    int growth = newBytes - oldBytes;
    if (growth > 0 && end - start + growth > maxBytes) {
      return false;
    }
    if (end + growth > bytes.length) {
      byte[] larger = new byte[end + MAX_GROWTH_BYTES + (end - start) / 2];
      System.arraycopy(bytes, 0, larger, 0, end);
      bytes = larger;
    }
    System.arraycopy(bytes, at + oldBytes, bytes, at + newBytes, end - at - oldBytes);
    moveEnd(end + growth);
    int next = put(at, old, left);
    bytes[next] = values(value, 1);
    put(next + 1, old, right);
    return true;
  }

  /** Moves the end and clears freed bytes, because a string's spare capacity must be zero. */
  private void moveEnd(int newEnd) {
    for (int at = newEnd; at < end; at++) {
      bytes[at] = 0;
    }
    end = newEnd;
  }

  private static int runBytes(int value, int length) {
    return length == 0 ? 0 : value == 0 && length > MAX_SHORT_ZEROS ? 2 : 1;
  }

  private int put(int at, int value, int length) {
    int size = runBytes(value, length);
    if (size == 2) {
      bytes[at] = (byte) (0x40 | length - 1 >> 8);
      bytes[at + 1] = (byte) (length - 1);
    } else if (size == 1) {
      bytes[at] = value > 0 ? values(value, length) : (byte) (length - 1);
    }
    return at + size;
  }

  /** Merges adjacent runs of equal value near a change. */
  private void merge(int from) {
    int at = from;
    for (int i = 0; i < MERGED_RUNS && at < end; i++) {
      if (isValue(bytes[at]) && at + 1 < end && isValue(bytes[at + 1])) {
        int value = value(bytes[at]);
        int length = length(bytes, at, end) + length(bytes, at + 1, end);
        if (value == value(bytes[at + 1]) && length <= MAX_VALUES) {
          bytes[at + 1] = values(value, length);
          System.arraycopy(bytes, at + 1, bytes, at, end - at - 1);
          moveEnd(end - 1);
          continue;
        }
      }
      at += isLongZeros(bytes[at]) ? 2 : 1;
    }
  }

  /** Receives runs in the order of their registers. */
  @FunctionalInterface
  interface RunVisitor {
    void run(int first, int length, int value);
  }

  /** Visits all runs; returns false if the encoding is invalid. */
  static boolean visit(byte[] bytes, int start, int end, RunVisitor visitor) {
    int first = 0;
    for (int at = start; at < end; ) {
      int length = length(bytes, at, end);
      if (first + length > HyperLogLog.REGISTERS) {
        return false;
      }
      visitor.run(first, length, value(bytes[at]));
      first += length;
      at += isLongZeros(bytes[at]) ? 2 : 1;
    }
    return first == HyperLogLog.REGISTERS;
  }
}
