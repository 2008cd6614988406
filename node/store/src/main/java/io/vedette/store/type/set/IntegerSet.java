package io.vedette.store.type.set;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads and edits an intset that extends from a base offset to the end of an array. An edit returns
 * a new array with a copy of the bytes before the base.
 *
 * <p>The format is Redis's, in little endian: the width (4 bytes), the count (4 bytes), and the
 * numbers in ascending order. The width is 2, 4 or 8 bytes and never shrinks.
 */
final class IntegerSet {
  static final int HEADER_BYTES = 8;

  private static final int COUNT_AT = 4;
  private static final VarHandle SHORT =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private IntegerSet() {}

  /** A set without numbers, with its base at 0. */
  static byte[] empty() {
    byte[] bytes = new byte[HEADER_BYTES];
    INT.set(bytes, 0, Short.BYTES);
    return bytes;
  }

  static int count(byte[] bytes, int base) {
    return (int) INT.get(bytes, base + COUNT_AT);
  }

  /** Bytes of each number. */
  static int width(byte[] bytes, int base) {
    return (int) INT.get(bytes, base);
  }

  private static int widthOf(long number) {
    if (number == (short) number) {
      return Short.BYTES;
    }
    return number == (int) number ? Integer.BYTES : Long.BYTES;
  }

  /** Returns the number at a zero-based rank. */
  static long get(byte[] bytes, int base, int rank) {
    int width = width(bytes, base);
    return read(bytes, base + HEADER_BYTES + rank * width, width);
  }

  private static long read(byte[] bytes, int at, int width) {
    return switch (width) {
      case Short.BYTES -> (short) SHORT.get(bytes, at);
      case Integer.BYTES -> (int) INT.get(bytes, at);
      default -> (long) LONG.get(bytes, at);
    };
  }

  private static void write(byte[] bytes, int at, int width, long number) {
    switch (width) {
      case Short.BYTES -> SHORT.set(bytes, at, (short) number);
      case Integer.BYTES -> INT.set(bytes, at, (int) number);
      default -> LONG.set(bytes, at, number);
    }
  }

  /** Returns the rank of a number, or {@code -1 - insertionPoint} if it is absent. */
  static int find(byte[] bytes, int base, long number) {
    int low = 0;
    int high = count(bytes, base) - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      long there = get(bytes, base, middle);
      if (there == number) {
        return middle;
      }
      if (there < number) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1 - low;
  }

  /**
   * Adds a number that is not there.
   *
   * @param rank the rank that it will have
   */
  static byte[] insert(byte[] bytes, int base, int rank, long number) {
    int width = width(bytes, base);
    int count = count(bytes, base);
    int newWidth = Math.max(width, widthOf(number));
    byte[] edited = resized(bytes, base, newWidth, count + 1);
    int from = base + HEADER_BYTES;
    if (newWidth == width) {
      int place = from + rank * width;
      System.arraycopy(bytes, from, edited, from, place - from);
      System.arraycopy(bytes, place, edited, place + width, bytes.length - place);
    } else {
      for (int i = 0; i < count; i++) {
        int to = i < rank ? i : i + 1;
        write(edited, from + to * newWidth, newWidth, get(bytes, base, i));
      }
    }
    write(edited, from + rank * newWidth, newWidth, number);
    return edited;
  }

  /** Removes the number at a rank. */
  static byte[] delete(byte[] bytes, int base, int rank) {
    int width = width(bytes, base);
    byte[] edited = resized(bytes, base, width, count(bytes, base) - 1);
    int from = base + HEADER_BYTES;
    int place = from + rank * width;
    System.arraycopy(bytes, from, edited, from, place - from);
    System.arraycopy(bytes, place + width, edited, place, bytes.length - place - width);
    return edited;
  }

  private static byte[] resized(byte[] bytes, int base, int width, int count) {
    byte[] edited = new byte[Math.addExact(base + HEADER_BYTES, Math.multiplyExact(count, width))];
    System.arraycopy(bytes, 0, edited, 0, base);
    INT.set(edited, base, width);
    INT.set(edited, base + COUNT_AT, count);
    return edited;
  }

  /** Whether untrusted bytes are a complete intset in ascending order. */
  static boolean isValid(byte[] bytes) {
    if (bytes.length < HEADER_BYTES) {
      return false;
    }
    int width = width(bytes, 0);
    int count = count(bytes, 0);
    boolean known = width == Short.BYTES || width == Integer.BYTES || width == Long.BYTES;
    if (!known || count < 0 || bytes.length != HEADER_BYTES + (long) count * width) {
      return false;
    }
    for (int i = 1; i < count; i++) {
      if (get(bytes, 0, i - 1) >= get(bytes, 0, i)) {
        return false;
      }
    }
    return true;
  }
}
