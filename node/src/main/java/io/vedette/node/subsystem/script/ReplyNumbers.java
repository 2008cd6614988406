package io.vedette.node.subsystem.script;

/** Converts numbers between Lua and commands. */
final class ReplyNumbers {
  private ReplyNumbers() {}

  /** The number of a RESP3 double. */
  static double parse(String text) {
    return switch (text) {
      case "inf" -> Double.POSITIVE_INFINITY;
      case "-inf" -> Double.NEGATIVE_INFINITY;
      case "nan", "-nan" -> Double.NaN;
      default -> Double.parseDouble(text);
    };
  }

  /** What C makes of a double as a whole number. */
  static long whole(double number) {
    return Math.abs(number) < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }
}
