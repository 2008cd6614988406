package io.vedette.store.number;

import java.math.BigDecimal;

/** Doubles as Redis 7.2 writes them: the shortest digits that read back as the same number. */
public final class DoubleText {
  /** Whole numbers up to this magnitude are formatted as integers. */
  private static final double MAX_WHOLE = 0x1p62;

  private static final int MAX_TRAILING_ZEROS = 7;
  private static final int MAX_ZEROS_BEFORE = 7;
  private static final int PLAIN_EXPONENTS = 4;

  private DoubleText() {}

  /** Whether a number is formatted as an integer, which loses the sign of zero. */
  public static boolean isWhole(double number) {
    return Math.abs(number) <= MAX_WHOLE && number == (long) number;
  }

  public static String of(double number) {
    if (number == 0) {
      return 1 / number < 0 ? "-0" : "0";
    }
    if (isWhole(number)) {
      return Long.toString((long) number);
    }
    if (Double.isNaN(number)) {
      return "nan";
    }
    if (Double.isInfinite(number)) {
      return number > 0 ? "inf" : "-inf";
    }
    String text = Double.toString(number);
    boolean isShort = text.length() - text.indexOf('.') <= MAX_ZEROS_BEFORE;
    return isShort && text.indexOf('E') < 0 ? text : toRedisNotation(number, text);
  }

  /** Lays out Java's digits in Redis's notation. The two differ in when they use an exponent. */
  private static String toRedisNotation(double number, String text) {
    BigDecimal shortest = new BigDecimal(text).abs().stripTrailingZeros();
    String digits = shortest.unscaledValue().toString();
    int power = -shortest.scale();
    int exponent = power + digits.length() - 1;
    String sign = number < 0 ? "-" : "";
    boolean whole = power >= 0 && exponent < digits.length() + MAX_TRAILING_ZEROS;
    boolean fraction =
        power < 0 && (power > -MAX_ZEROS_BEFORE || Math.abs(exponent) < PLAIN_EXPONENTS);
    if (whole || fraction) {
      return sign + shortest.toPlainString();
    }
    return sign
        + digits.charAt(0)
        + (digits.length() > 1 ? "." + digits.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + Math.abs(exponent);
  }
}
