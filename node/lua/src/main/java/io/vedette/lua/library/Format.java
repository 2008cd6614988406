package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;

/** Implements {@code string.format}. */
final class Format {
  private static final String FLAGS = "-+ #0";
  private static final int MAX_PLAIN_LENGTH = 100;

  private final LuaString format;
  private int at;

  private Format(LuaString format) {
    this.format = format;
  }

  static Object format(Object[] args) {
    return new Format(Arguments.string(args, 0)).fill(args);
  }

  private int peek() {
    return at < format.length() ? format.at(at) : 0;
  }

  private LuaString fill(Object[] args) {
    LuaBytes result = new LuaBytes();
    int argument = 0;
    while (at < format.length()) {
      int c = format.at(at++);
      if (c != '%') {
        result.add(c);
      } else if (peek() == '%') {
        at++;
        result.add('%');
      } else {
        if (++argument >= args.length) {
          throw Arguments.bad(argument, "no value");
        }
        Printf spec = readSpec();
        add(result, spec, args, argument);
      }
    }
    return result.toLuaString();
  }

  private Printf readSpec() {
    StringBuilder flags = new StringBuilder();
    while (peek() != 0 && FLAGS.indexOf(peek()) >= 0) {
      flags.append((char) peek());
      at++;
    }
    if (flags.length() > FLAGS.length()) {
      throw LuaError.here("invalid format (repeated flags)");
    }
    int width = readNumber();
    int precision = -1;
    if (peek() == '.') {
      at++;
      precision = Math.max(0, readNumber());
    }
    if (isDigit(peek())) {
      throw LuaError.here("invalid format (width or precision too long)");
    }
    return new Printf(flags.toString(), Math.max(0, width), precision);
  }

  /** Reads a number of at most two digits; returns -1 if there are none. */
  private int readNumber() {
    int number = -1;
    for (int i = 0; i < 2 && isDigit(peek()); i++) {
      number = Math.max(0, number) * 10 + peek() - '0';
      at++;
    }
    return number;
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private void add(LuaBytes result, Printf spec, Object[] args, int argument) {
    int conversion = peek();
    at++;
    switch (conversion) {
      case 'c' -> {
        String text = spec.pad(String.valueOf((char) (Arguments.integer(args, argument) & 0xff)));
        // As in C, a zero byte ends the string.
        int end = text.indexOf(0);
        result.add(end < 0 ? text : text.substring(0, end));
      }
      case 'd', 'i' -> result.add(spec.signed(Arguments.toLong(Arguments.number(args, argument))));
      case 'o', 'u', 'x', 'X' ->
          result.add(spec.unsigned(Arguments.toLong(Arguments.number(args, argument)), conversion));
      case 'e', 'E', 'f', 'g', 'G' ->
          result.add(spec.real(Arguments.number(args, argument), conversion));
      case 'q' -> quote(result, Arguments.string(args, argument));
      case 's' -> {
        LuaString text = Arguments.string(args, argument);
        if (spec.precision() < 0 && text.length() >= MAX_PLAIN_LENGTH) {
          result.add(text);
        } else {
          result.add(spec.text(text.toString()));
        }
      }
      default -> {
        String shown = conversion == 0 ? "" : String.valueOf((char) conversion);
        throw LuaError.here("invalid option '%" + shown + "' to 'format'");
      }
    }
  }

  private static void quote(LuaBytes result, LuaString text) {
    result.add('"');
    for (byte b : text.bytes()) {
      switch (b) {
        case '"', '\\', '\n' -> {
          result.add('\\');
          result.add(b);
        }
        case '\r' -> result.add("\\r");
        case 0 -> result.add("\\000");
        default -> result.add(b);
      }
    }
    result.add('"');
  }
}
