package io.vedette.store.type.zset;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.number.CDouble;
import io.vedette.store.number.DoubleText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;

/**
 * Parses scores like C's {@code strtod} and formats them like other doubles. As in Redis, digests
 * and scans of large sets use {@code %.17g} instead.
 */
public final class ScoreText {
  private static final int DIGITS = 17;
  private static final MathContext ROUNDED = new MathContext(DIGITS, RoundingMode.HALF_EVEN);

  /** Whole numbers below this have at most 17 digits, so they are printed without an exponent. */
  private static final double PLAIN_BELOW = 1e17;

  private static final int MIN_PLAIN_EXPONENT = -4;

  private static final int MAX_EXACT_DIGITS = 15;

  private ScoreText() {}

  /** Parses the whole range; returns NaN if it is invalid, out of range or "nan". */
  public static double parse(byte[] text, int offset, int length) {
    if (Decimal.isLong(text, offset, length)) {
      return Decimal.parse(text, offset, length);
    }
    double plain = parsePlain(text, offset, length);
    if (!Double.isNaN(plain)) {
      return plain;
    }
    if (length == 0 || CDouble.isBlank(text[offset])) {
      return Double.NaN;
    }
    CDouble read = new CDouble(text, offset, length);
    boolean whole = read.end() == offset + length;
    return !whole || read.isOverflow() || read.isUnderflow() ? Double.NaN : read.value();
  }

  /**
   * Parses up to 15 digits with an optional point, such as a price or a timestamp; returns NaN for
   * any other text. The digits and the power of ten are both exact doubles, so their quotient is
   * rounded correctly.
   */
  private static double parsePlain(byte[] text, int offset, int length) {
    if (length > MAX_EXACT_DIGITS + 1) {
      return Double.NaN;
    }
    long mantissa = 0;
    long divisor = 1;
    boolean hasPoint = false;
    for (int i = offset; i < offset + length; i++) {
      if (text[i] >= '0' && text[i] <= '9') {
        mantissa = 10 * mantissa + text[i] - '0';
        divisor *= hasPoint ? 10 : 1;
      } else if (text[i] == '.' && !hasPoint) {
        hasPoint = true;
      } else {
        return Double.NaN;
      }
    }
    int digits = hasPoint ? length - 1 : length;
    return digits == 0 || digits > MAX_EXACT_DIGITS ? Double.NaN : (double) mantissa / divisor;
  }

  /** Parses a range limit, allowing leading spaces and empty text; NaN if it is invalid. */
  static double parseLimit(byte[] text, int offset, int length) {
    if (Decimal.isLong(text, offset, length)) {
      return Decimal.parse(text, offset, length);
    }
    CDouble read = new CDouble(text, offset, length);
    boolean whole = read.end() == offset + length || text[read.end()] == 0;
    return whole ? read.value() : Double.NaN;
  }

  public static void reply(ReplyBuffer reply, double score) {
    boolean isPlain = DoubleText.isWhole(score) && (score != 0 || 1 / score > 0);
    if (reply.protocol() == 2 && isPlain) {
      reply.bulkLong((long) score);
    } else {
      reply.doubleText(DoubleText.of(score));
    }
  }

  /** Returns the text of a score in a listpack. */
  static byte[] packed(double score) {
    return DoubleText.of(score).getBytes(StandardCharsets.US_ASCII);
  }

  /** Formats a score with up to 17 significant digits. */
  static String inFull(double score) {
    boolean isPlain =
        DoubleText.isWhole(score) && Math.abs(score) < PLAIN_BELOW && (score != 0 || 1 / score > 0);
    return isPlain ? Long.toString((long) score) : fraction(score);
  }

  private static String fraction(double score) {
    if (Double.isInfinite(score)) {
      return score > 0 ? "inf" : "-inf";
    }
    if (score == 0) {
      return "-0";
    }
    BigDecimal rounded = new BigDecimal(Math.abs(score)).round(ROUNDED).stripTrailingZeros();
    String digits = rounded.unscaledValue().toString();
    int exponent = rounded.precision() - rounded.scale() - 1;
    StringBuilder out = new StringBuilder(DIGITS + 8);
    if (score < 0) {
      out.append('-');
    }
    if (exponent < MIN_PLAIN_EXPONENT || exponent >= DIGITS) {
      scientific(out, digits, exponent);
    } else {
      out.append(rounded.toPlainString());
    }
    return out.toString();
  }

  private static void scientific(StringBuilder out, String digits, int exponent) {
    out.append(digits.charAt(0));
    if (digits.length() > 1) {
      out.append('.').append(digits, 1, digits.length());
    }
    out.append('e').append(exponent < 0 ? '-' : '+');
    if (Math.abs(exponent) < 10) {
      out.append('0');
    }
    out.append(Math.abs(exponent));
  }
}
