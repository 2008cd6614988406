package io.vedette.protocol.resp;

import java.util.stream.LongStream;

/** Whole numbers in decimal ASCII, without allocation. */
public final class Decimal {
  private static final long[] POWERS_OF_TEN =
      LongStream.iterate(1, power -> 10 * power).limit(19).toArray();

  private Decimal() {}

  /** Number of characters of {@code n}, its sign included. */
  public static int length(long n) {
    if (n == Long.MIN_VALUE) {
      return 20;
    }
    long magnitude = Math.abs(n) | 1;
    // 1233 / 4096 approximates log10(2), so this is the number of digits or one less.
    int digits = (Long.SIZE - Long.numberOfLeadingZeros(magnitude)) * 1233 >>> 12;
    return digits + (magnitude >= POWERS_OF_TEN[digits] ? 1 : 0) + (n < 0 ? 1 : 0);
  }

  /** Writes {@code n} at {@code at} and answers the index after it. */
  public static int write(long n, byte[] target, int at) {
    int end = at + length(n);
    int i = end;
    // Negative, because Long.MIN_VALUE has no positive counterpart.
    long rest = n < 0 ? n : -n;
    while (rest <= -100) {
      long quotient = rest / 100;
      int pair = (int) (quotient * 100 - rest);
      target[--i] = (byte) ('0' + pair % 10);
      target[--i] = (byte) ('0' + pair / 10);
      rest = quotient;
    }
    int last = (int) -rest;
    target[--i] = (byte) ('0' + last % 10);
    if (last >= 10) {
      target[--i] = (byte) ('0' + last / 10);
    }
    if (n < 0) {
      target[--i] = '-';
    }
    return end;
  }

  /**
   * Whether the bytes are the canonical decimal of a long: no leading zeros or plus sign, no
   * blanks, within range. Then {@link #parse} gives it.
   */
  public static boolean isLong(byte[] source, int offset, int length) {
    if (length == 0 || length > 20) {
      return false;
    }
    int i = offset;
    int end = offset + length;
    boolean negative = source[i] == '-';
    if (negative && ++i == end) {
      return false;
    }
    if (source[i] == '0') {
      return length == 1;
    }
    long n = 0;
    for (; i < end; i++) {
      int digit = source[i] - '0';
      if (digit < 0 || digit > 9 || n < Long.MIN_VALUE / 10) {
        return false;
      }
      n = n * 10 - digit;
      if (n > 0) {
        return false;
      }
    }
    return negative || n != Long.MIN_VALUE;
  }

  /** The number that {@link #isLong} bytes stand for. */
  public static long parse(byte[] source, int offset, int length) {
    int i = offset;
    int end = offset + length;
    boolean negative = source[i] == '-';
    if (negative) {
      i++;
    }
    long n = 0;
    for (; i < end; i++) {
      n = n * 10 - (source[i] - '0');
    }
    return negative ? n : -n;
  }
}
