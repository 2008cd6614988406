package io.vedette.node.subsystem.script;

/** Converts numbers between Lua and commands. */
final class ReplyNumbers {
  private ReplyNumbers() {}

  /** Parses a RESP3 double. */
  static double parse(String text) {
    return switch (text) {
      case "inf" -> Double.POSITIVE_INFINITY;
      case "-inf" -> Double.NEGATIVE_INFINITY;
      case "nan", "-nan" -> Double.NaN;
      default -> Double.parseDouble(text);
    };
  }

  /** Converts a double to an integer as a C cast does on x86-64. */
  static long whole(double number) {
    return Math.abs(number) < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }
}
