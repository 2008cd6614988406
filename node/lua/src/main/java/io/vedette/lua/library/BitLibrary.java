package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import java.util.Locale;
import java.util.function.IntBinaryOperator;

/** The Lua {@code bit} library: 32-bit operations with signed results. */
final class BitLibrary {
  /** Adding this to a double leaves the rounded integer in the low mantissa bits. */
  private static final double ROUNDING = 0x1.8p52;

  private BitLibrary() {}

  static void install(LuaTable globals) {
    LuaTable bit = new LuaTable();
    globals.set("bit", bit);
    BaseLibrary.add(bit, "tobit", args -> (double) bits(args, 0));
    BaseLibrary.add(bit, "bnot", args -> (double) ~bits(args, 0));
    BaseLibrary.add(bit, "bswap", args -> (double) Integer.reverseBytes(bits(args, 0)));
    BaseLibrary.add(bit, "tohex", BitLibrary::toHex);
    addFolding(bit, "band", (a, b) -> a & b);
    addFolding(bit, "bor", (a, b) -> a | b);
    addFolding(bit, "bxor", (a, b) -> a ^ b);
    addShift(bit, "lshift", (a, n) -> a << n);
    addShift(bit, "rshift", (a, n) -> a >>> n);
    addShift(bit, "arshift", (a, n) -> a >> n);
    addShift(bit, "rol", Integer::rotateLeft);
    addShift(bit, "ror", Integer::rotateRight);
  }

  private static int bits(Object[] args, int index) {
    return (int) Double.doubleToRawLongBits(Arguments.number(args, index) + ROUNDING);
  }

  private static void addFolding(LuaTable bit, String name, IntBinaryOperator operator) {
    BaseLibrary.add(
        bit,
        name,
        args -> {
          int result = bits(args, 0);
          for (int i = 1; i < args.length; i++) {
            result = operator.applyAsInt(result, bits(args, i));
          }
          return (double) result;
        });
  }

  private static void addShift(LuaTable bit, String name, IntBinaryOperator operator) {
    BaseLibrary.add(
        bit, name, args -> (double) operator.applyAsInt(bits(args, 0), bits(args, 1) & 31));
  }

  private static Object toHex(Object[] args) {
    int value = bits(args, 0);
    int digits = args.length < 2 ? 8 : bits(args, 1);
    String text = String.format(Locale.ROOT, digits < 0 ? "%08X" : "%08x", value);
    int count = digits == Integer.MIN_VALUE ? 8 : Math.min(8, Math.abs(digits));
    return LuaString.of(text.substring(8 - count));
  }
}
