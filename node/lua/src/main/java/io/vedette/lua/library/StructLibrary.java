package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The Lua {@code struct} library, which packs and unpacks binary data according to a format string.
 */
final class StructLibrary {
  private StructLibrary() {}

  static void install(LuaTable globals) {
    LuaTable struct = new LuaTable();
    globals.set("struct", struct);
    BaseLibrary.add(struct, "pack", StructLibrary::pack);
    BaseLibrary.add(struct, "unpack", StructLibrary::unpack);
    BaseLibrary.add(struct, "size", StructLibrary::size);
  }

  private static Object pack(Object[] given) {
    StructFormat format = new StructFormat(Arguments.string(given, 0));
    LuaBytes packed = new LuaBytes();
    int argument = 1;
    // The C library pushes a nil after the arguments, which shows in its error messages.
    Object[] args = Arrays.copyOf(given, given.length + 1);
    while (format.next()) {
      int size = format.size();
      for (int i = format.padding(packed.length); i > 0; i--) {
        packed.add(0);
      }
      switch (format.option()) {
        case 'b', 'B', 'h', 'H', 'l', 'L', 'T', 'i', 'I' -> {
          double number = Arguments.number(args, argument++);
          addInteger(packed, toBits(number), size, format.isBigEndian());
        }
        case 'x' -> packed.add(0);
        case 'f' -> {
          int bits = Float.floatToRawIntBits((float) Arguments.number(args, argument++));
          addInteger(packed, bits, size, format.isBigEndian());
        }
        case 'd' -> {
          long bits = Double.doubleToRawLongBits(Arguments.number(args, argument++));
          addInteger(packed, bits, size, format.isBigEndian());
        }
        case 'c', 's' -> {
          LuaString text = Arguments.string(args, argument++);
          int length = size == 0 ? text.length() : size;
          if (text.length() < length) {
            throw Arguments.bad(argument, "string too short");
          }
          packed.add(text.bytes(), 0, length);
          if (format.option() == 's') {
            packed.add(0);
          }
        }
        default -> format.control();
      }
    }
    return packed.toLuaString();
  }

  private static long toBits(double number) {
    return number >= 0x1p63 && number < 0x1p64
        ? (long) (number - 0x1p63) ^ Long.MIN_VALUE
        : Arguments.toLong(number);
  }

  /** Bytes beyond the eighth are zero, as shifting in C leaves them. */
  private static void addInteger(LuaBytes packed, long bits, int size, boolean isBigEndian) {
    packed.ensure(size);
    for (int i = 0; i < size; i++) {
      int place = isBigEndian ? size - 1 - i : i;
      packed.add(place < 8 ? (int) (bits >>> 8 * place) : 0);
    }
  }

  private static Object unpack(Object[] args) {
    StructFormat format = new StructFormat(Arguments.string(args, 0));
    LuaString data = Arguments.string(args, 1);
    int given = Arguments.integer(args, 2, 1);
    if (given == 0) {
      throw Arguments.bad(2, "offset must be 1 or greater");
    }
    if (given < 0) {
      throw Arguments.bad(1, "data string too short");
    }
    long at = given - 1L;
    List<Object> values = new ArrayList<>();
    while (format.next()) {
      int size = format.size();
      at += format.padding(at);
      check(data, at, size);
      int from = (int) at;
      switch (format.option()) {
        case 'b', 'B', 'h', 'H', 'l', 'L', 'T', 'i', 'I' ->
            values.add(integer(data, from, size, format));
        case 'x' -> {}
        case 'f' -> values.add((double) Float.intBitsToFloat((int) bits(data, from, 4, format)));
        case 'd' -> values.add(Double.longBitsToDouble(bits(data, from, 8, format)));
        case 'c' -> {
          if (size == 0) {
            Double length = values.isEmpty() ? null : LuaNumber.of(values.getLast());
            if (length == null) {
              throw LuaError.here("format 'c0' needs a previous size");
            }
            values.removeLast();
            size = length < 0 || length > Integer.MAX_VALUE ? -1 : length.intValue();
            check(data, at, size);
          }
          values.add(data.substring(from, from + size));
        }
        case 's' -> {
          int end = from;
          while (end < data.length() && data.at(end) != 0) {
            end++;
          }
          if (end == data.length()) {
            throw LuaError.here("unfinished string in data");
          }
          values.add(data.substring(from, end));
          size = end - from + 1;
        }
        default -> format.control();
      }
      at += size;
    }
    values.add(at + 1.0);
    return values.toArray();
  }

  private static void check(LuaString data, long at, int size) {
    if (size < 0 || at + size > data.length()) {
      throw Arguments.bad(1, "data string too short");
    }
  }

  private static long bits(LuaString data, int from, int size, StructFormat format) {
    long bits = 0;
    for (int i = 0; i < size; i++) {
      bits = bits << 8 | data.at(format.isBigEndian() ? from + i : from + size - 1 - i);
    }
    return bits;
  }

  private static double integer(LuaString data, int from, int size, StructFormat format) {
    long bits = bits(data, from, size, format);
    if (Character.isLowerCase(format.option())) {
      int unused = Math.max(0, 64 - 8 * size);
      return bits << unused >> unused;
    }
    return bits >= 0 ? bits : (double) (bits >>> 1 | bits & 1) * 2;
  }

  private static Object size(Object[] args) {
    StructFormat format = new StructFormat(Arguments.string(args, 0));
    long size = 0;
    while (format.next()) {
      int one = format.size();
      size += format.padding(size);
      if (format.option() == 's') {
        throw Arguments.bad(0, "option 's' has no fixed size");
      }
      if (format.option() == 'c' && one == 0) {
        throw Arguments.bad(0, "option 'c0' has no fixed size");
      }
      if (!Character.isLetterOrDigit(format.option())) {
        format.control();
      }
      size += one;
    }
    return (double) size;
  }
}
