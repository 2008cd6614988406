package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;

/** Iterates over the options of a {@code struct} format string. */
final class StructFormat {
  private static final int MAX_INTEGER_SIZE = 32;
  private static final int NATURAL_ALIGNMENT = 8;

  private final LuaString format;
  private int at;
  private char option;
  private int size;
  private int alignment = 1;
  private boolean isBigEndian;

  StructFormat(LuaString format) {
    this.format = format;
  }

  /** Goes to the next option; false at the end. */
  boolean next() {
    if (at >= format.length() || format.at(at) == 0) {
      return false;
    }
    option = (char) format.at(at++);
    size = readSize();
    return true;
  }

  char option() {
    return option;
  }

  /** Bytes of the current option; 0 if it has no size of its own. */
  int size() {
    return size;
  }

  boolean isBigEndian() {
    return isBigEndian;
  }

  private int readSize() {
    return switch (option) {
      case 'b', 'B', 'x' -> 1;
      case 'h', 'H' -> 2;
      case 'f' -> 4;
      case 'l', 'L', 'T', 'd' -> 8;
      case 'c' -> readNumber(1);
      case 'i', 'I' -> {
        int bytes = readNumber(4);
        if (bytes > MAX_INTEGER_SIZE) {
          throw LuaError.here(
              "integral size " + bytes + " is larger than limit of " + MAX_INTEGER_SIZE);
        }
        yield bytes;
      }
      default -> 0;
    };
  }

  private int readNumber(int missing) {
    if (!atDigit()) {
      return missing;
    }
    long number = 0;
    for (; atDigit(); at++) {
      number = number * 10 + format.at(at) - '0';
      if (number > Integer.MAX_VALUE) {
        throw LuaError.here("integral size overflow");
      }
    }
    return (int) number;
  }

  private boolean atDigit() {
    return at < format.length() && format.at(at) >= '0' && format.at(at) <= '9';
  }

  /** Returns the alignment padding for the current option at this offset. */
  int padding(long place) {
    int bound = option == 'c' ? 0 : Math.min(size, alignment);
    return bound == 0 ? 0 : (int) (bound - (place & (bound - 1))) & (bound - 1);
  }

  /** Applies an option that has no value, such as endianness or alignment. */
  void control() {
    switch (option) {
      case ' ' -> {}
      case '>' -> isBigEndian = true;
      case '<' -> isBigEndian = false;
      case '!' -> {
        int given = readNumber(NATURAL_ALIGNMENT);
        if (given == 0 || Integer.bitCount(given) != 1) {
          throw LuaError.here("alignment " + given + " is not a power of 2");
        }
        alignment = given;
      }
      default -> throw Arguments.bad(0, "invalid format option '" + option + "'");
    }
  }
}
