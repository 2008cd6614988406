package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaNumber;
import java.util.Arrays;

/** Parses a number at the start of a string, like C's {@code strtod}. */
final class NumberText {
  /**
   * The powers of ten. They and integers below 2^53 are exact, so a single division rounds
   * correctly.
   */
  private static final double[] POWERS = new double[16];

  static {
    POWERS[0] = 1;
    for (int i = 1; i < POWERS.length; i++) {
      POWERS[i] = 10 * POWERS[i - 1];
    }
  }

  private NumberText() {}

  private static int at(byte[] text, int index) {
    return index < text.length ? text[index] & 0xff : 0;
  }

  static boolean isWord(byte[] text, int from, String lowerCase) {
    for (int i = 0; i < lowerCase.length(); i++) {
      if ((at(text, from + i) | 0x20) != lowerCase.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the end of the number at {@code from}; {@code from} if there is none. */
  static int end(byte[] text, int from) {
    int first = at(text, from) == '-' || at(text, from) == '+' ? from + 1 : from;
    if (isWord(text, first, "infinity")) {
      return first + 8;
    }
    if (isWord(text, first, "inf") || isWord(text, first, "nan")) {
      return first + 3;
    }
    boolean isHex = at(text, first) == '0' && (at(text, first + 1) | 0x20) == 'x';
    int digitsEnd = digitsEnd(text, isHex ? first + 2 : first, isHex ? 16 : 10);
    if (digitsEnd < 0) {
      return isHex ? first + 1 : from;
    }
    if ((at(text, digitsEnd) | 0x20) != (isHex ? 'p' : 'e')) {
      return digitsEnd;
    }
    int exponent = digitsEnd + 1;
    if (at(text, exponent) == '-' || at(text, exponent) == '+') {
      exponent++;
    }
    int end = exponent;
    while (at(text, end) >= '0' && at(text, end) <= '9') {
      end++;
    }
    return end == exponent ? digitsEnd : end;
  }

  /** Returns the end of a digit sequence with an optional point; -1 if there are no digits. */
  private static int digitsEnd(byte[] text, int from, int base) {
    int end = from;
    int digits = 0;
    boolean point = false;
    while (true) {
      int c = at(text, end);
      if (c == '.' && !point) {
        point = true;
      } else if (Character.digit(c, base) >= 0) {
        digits++;
      } else {
        return digits == 0 ? -1 : end;
      }
      end++;
    }
  }

  static Double parse(byte[] text, int from, int to) {
    if (to - from <= 16) {
      long digits = 0;
      int fractionDigits = -1;
      int at = text[from] == '-' ? from + 1 : from;
      for (; at < to; at++) {
        int c = text[at];
        if (c == '.') {
          fractionDigits = 0;
        } else if (c >= '0' && c <= '9') {
          digits = digits * 10 + c - '0';
          fractionDigits += fractionDigits < 0 ? 0 : 1;
        } else {
          return LuaNumber.parse(Arrays.copyOfRange(text, from, to));
        }
      }
      double size = fractionDigits > 0 ? digits / POWERS[fractionDigits] : digits;
      return text[from] == '-' ? -size : size;
    }
    return LuaNumber.parse(Arrays.copyOfRange(text, from, to));
  }
}
