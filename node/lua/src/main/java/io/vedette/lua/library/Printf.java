package io.vedette.lua.library;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * A conversion of C's {@code printf}.
 *
 * @param precision -1 if none was given
 */
record Printf(String flags, int width, int precision) {
  private boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }

  /** Fills up to the width with spaces. */
  String pad(String text) {
    String fill = " ".repeat(Math.max(0, width - text.length()));
    return has('-') ? text + fill : fill + text;
  }

  /** Formats a string, which ends at its first zero byte as in C. */
  String text(String given) {
    int end = given.indexOf(0);
    String text = end < 0 ? given : given.substring(0, end);
    return pad(precision >= 0 && precision < text.length() ? text.substring(0, precision) : text);
  }

  String signed(long value) {
    String digits = value < 0 ? Long.toString(value).substring(1) : Long.toString(value);
    return number(sign(value < 0), digits(digits, value == 0), precision < 0);
  }

  String unsigned(long value, int conversion) {
    String digits =
        switch (conversion) {
          case 'o' -> Long.toOctalString(value);
          case 'u' -> Long.toUnsignedString(value);
          default -> Long.toHexString(value);
        };
    digits = digits(digits, value == 0);
    String prefix = "";
    if (has('#') && value != 0) {
      if (conversion == 'o') {
        digits = digits.startsWith("0") ? digits : "0" + digits;
      } else if (conversion != 'u') {
        prefix = "0x";
      }
    }
    String text = number(prefix, digits, precision < 0);
    return conversion == 'X' ? text.toUpperCase(Locale.ROOT) : text;
  }

  private String digits(String digits, boolean isZero) {
    if (isZero && precision == 0) {
      return "";
    }
    return "0".repeat(Math.max(0, precision - digits.length())) + digits;
  }

  private String sign(boolean negative) {
    return negative ? "-" : has('+') ? "+" : has(' ') ? " " : "";
  }

  /** Prepends the sign and any zero padding. */
  private String number(String sign, String digits, boolean mayFillWithZeros) {
    String zeros = "";
    if (mayFillWithZeros && has('0') && !has('-')) {
      zeros = "0".repeat(Math.max(0, width - sign.length() - digits.length()));
    }
    return pad(sign + zeros + digits);
  }

  String real(double value, int conversion) {
    boolean negative = Double.doubleToRawLongBits(value) < 0;
    String text;
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      text = number(sign(negative), Double.isNaN(value) ? "nan" : "inf", false);
    } else {
      int digits = precision < 0 ? 6 : precision;
      BigDecimal size = new BigDecimal(Math.abs(value));
      String shown =
          switch (conversion | 0x20) {
            case 'f' -> fixed(size, digits);
            case 'e' -> exponential(size, digits);
            default -> general(size, Math.max(1, digits));
          };
      text = number(sign(negative), shown, true);
    }
    return conversion < 'a' ? text.toUpperCase(Locale.ROOT) : text;
  }

  private String fixed(BigDecimal size, int digits) {
    String text = size.setScale(digits, RoundingMode.HALF_EVEN).toPlainString();
    return digits == 0 && has('#') ? text + "." : text;
  }

  private String exponential(BigDecimal size, int digits) {
    BigDecimal rounded = size.round(new MathContext(digits + 1, RoundingMode.HALF_EVEN));
    String all = rounded.unscaledValue().toString();
    int exponent = rounded.signum() == 0 ? 0 : all.length() - 1 - rounded.scale();
    all = all + "0".repeat(Math.max(0, digits + 1 - all.length()));
    String point = digits > 0 || has('#') ? "." : "";
    return all.charAt(0)
        + point
        + all.substring(1, digits + 1)
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  private String general(BigDecimal size, int digits) {
    BigDecimal rounded = size.round(new MathContext(digits, RoundingMode.HALF_EVEN));
    int exponent = rounded.signum() == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
    boolean isFixed = exponent >= -4 && exponent < digits;
    String text = isFixed ? fixed(size, digits - 1 - exponent) : exponential(size, digits - 1);
    if (has('#') || text.indexOf('.') < 0) {
      return text;
    }
    int end = isFixed ? text.length() : text.indexOf('e');
    int kept = end;
    while (text.charAt(kept - 1) == '0') {
      kept--;
    }
    if (text.charAt(kept - 1) == '.') {
      kept--;
    }
    return text.substring(0, kept) + text.substring(end);
  }
}
