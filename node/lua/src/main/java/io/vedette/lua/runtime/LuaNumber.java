package io.vedette.lua.runtime;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Converts between numbers and text by the rules of C Lua ({@code %.14g} and {@code strtod}). */
public final class LuaNumber {
  /** The longest text of a number that {@link #isPlain}, with its sign. */
  public static final int MAX_PLAIN_LENGTH = 15;

  private static final int DIGITS = 14;
  private static final double PLAIN_BELOW = 1e14;

  /** For smaller numbers, the shortest decimal form can differ from the rounded one. */
  private static final double FULL_PRECISION_FROM = 0x1p-960;

  private static final MathContext ROUND = new MathContext(DIGITS, RoundingMode.HALF_EVEN);

  private LuaNumber() {}

  /** A string's or number's text. */
  public static String text(Object value) {
    return value instanceof Double number ? text(number.doubleValue()) : value.toString();
  }

  public static String text(double number) {
    long whole = (long) number;
    if (whole == number && Math.abs(number) < PLAIN_BELOW) {
      return whole == 0 && 1 / number < 0 ? "-0" : Long.toString(whole);
    }
    if (Double.isNaN(number)) {
      // The CPU sets the sign bit of a computed NaN, and C prints it.
      return Double.doubleToRawLongBits(number) < 0 ? "-nan" : "nan";
    }
    if (Double.isInfinite(number)) {
      return number > 0 ? "inf" : "-inf";
    }
    // The shortest round-trip form is correct if it fits within the precision.
    String shortest = Double.toString(number);
    if (shortest.length() <= DIGITS && shortest.indexOf('E') < 0) {
      return shortest;
    }
    BigDecimal decimal = new BigDecimal(shortest).stripTrailingZeros();
    if (decimal.precision() > DIGITS || Math.abs(number) < FULL_PRECISION_FROM) {
      decimal = new BigDecimal(number).round(ROUND).stripTrailingZeros();
    }
    return layOut(decimal, DIGITS);
  }

  public static LuaString toLuaString(double number) {
    if (!isPlain(number)) {
      return LuaString.of(text(number));
    }
    byte[] digits = new byte[MAX_PLAIN_LENGTH];
    return LuaString.copyOf(digits, 0, write((long) number, digits, 0));
  }

  /** Whether the text is just an integer's digits, at most {@link #MAX_PLAIN_LENGTH} of them. */
  public static boolean isPlain(double number) {
    long whole = (long) number;
    return whole == number
        && whole < PLAIN_BELOW
        && whole > -PLAIN_BELOW
        && (whole != 0 || 1 / number > 0);
  }

  /** Writes an integer's digits and returns the end position. */
  public static int write(long number, byte[] to, int from) {
    int at = from;
    long rest = Math.abs(number);
    if (number < 0) {
      to[at++] = '-';
    }
    int end = at + 1;
    for (long power = 10; rest >= power; power *= 10) {
      end++;
    }
    for (int i = end - 1; i >= at; i--) {
      to[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return end;
  }

  /** The text of a rounded number as {@code %g} lays it out at this precision. */
  private static String layOut(BigDecimal decimal, int precision) {
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (exponent >= -4 && exponent < precision) {
      return decimal.toPlainString();
    }
    String digits = decimal.unscaledValue().abs().toString();
    return (decimal.signum() < 0 ? "-" : "")
        + digits.charAt(0)
        + (digits.length() > 1 ? "." + digits.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  /** Coerces a value to a number; null if that is not possible. */
  public static Double of(Object value) {
    if (value instanceof Double number) {
      return number;
    }
    return value instanceof LuaString string ? parse(string.bytes()) : null;
  }

  /** Parses a number with optional surrounding whitespace; null if it is invalid. */
  public static Double parse(byte[] text) {
    int from = 0;
    int to = 0;
    // C sees the text only up to the first zero byte.
    while (to < text.length && text[to] != 0) {
      to++;
    }
    while (from < to && isSpace(text[from])) {
      from++;
    }
    while (to > from && isSpace(text[to - 1])) {
      to--;
    }
    if (from == to) {
      return null;
    }
    if (to - from <= 15) {
      long whole = 0;
      int at = text[from] == '-' ? from + 1 : from;
      boolean plain = at < to;
      for (; at < to && plain; at++) {
        int digit = text[at] - '0';
        plain = digit >= 0 && digit <= 9;
        whole = whole * 10 + digit;
      }
      if (plain) {
        return text[from] == '-' ? -(double) whole : (double) whole;
      }
    }
    return parseAny(LuaString.copyOf(text, from, to).toString());
  }

  private static Double parseAny(String text) {
    boolean negative = text.charAt(0) == '-';
    String rest = negative || text.charAt(0) == '+' ? text.substring(1) : text;
    String lower = rest.toLowerCase(Locale.ROOT);
    double size;
    if (lower.equals("inf") || lower.equals("infinity")) {
      size = Double.POSITIVE_INFINITY;
    } else if (lower.equals("nan")) {
      size = Double.NaN;
    } else if (lower.startsWith("0x")) {
      Double parsed = parseHex(lower);
      if (parsed == null) {
        return null;
      }
      size = parsed;
    } else if (isDecimal(rest)) {
      size = Double.parseDouble(rest);
    } else {
      return null;
    }
    return negative ? -size : size;
  }

  private static Double parseHex(String text) {
    int power = text.indexOf('p');
    String digits = power < 0 ? text : text.substring(0, power);
    int point = digits.indexOf('.');
    String all = digits.substring(2).replaceFirst("\\.", "");
    if (all.isEmpty() || !all.chars().allMatch(c -> Character.digit(c, 16) >= 0)) {
      return null;
    }
    String exponent = power < 0 ? "0" : text.substring(power + 1);
    if (!exponent.matches("[+-]?[0-9]{1,9}")) {
      return null;
    }
    return point < 0 && power < 0 && all.length() <= 13
        ? (double) Long.parseLong(all, 16)
        : Double.parseDouble(digits + "p" + exponent);
  }

  /**
   * Whether the text is a decimal number in C's syntax. Java's parser would also accept a type
   * suffix.
   */
  private static boolean isDecimal(String text) {
    int at = 0;
    int digits = 0;
    for (boolean point = false; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '.' && !point) {
        point = true;
      } else if (c >= '0' && c <= '9') {
        digits++;
      } else {
        break;
      }
    }
    if (digits == 0) {
      return false;
    }
    if (at < text.length() && (text.charAt(at) | 0x20) == 'e') {
      at++;
      if (at < text.length() && (text.charAt(at) == '+' || text.charAt(at) == '-')) {
        at++;
      }
      int first = at;
      while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
        at++;
      }
      return at == text.length() && at > first;
    }
    return at == text.length();
  }

  public static boolean isSpace(int c) {
    return c == ' ' || c >= '\t' && c <= '\r';
  }
}
