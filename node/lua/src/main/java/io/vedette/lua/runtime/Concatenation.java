package io.vedette.lua.runtime;

/** The {@code ..} operator. */
public final class Concatenation {
  private static final LuaString CONCAT = LuaString.of("__concat");

  /** Copying this many bytes takes much longer than reading the clock. */
  private static final int SLOW_BYTES = 16 << 10;

  private Concatenation() {}

  public static Object concat(Object a, Object b) {
    LuaString x = textOf(a);
    LuaString y = textOf(b);
    return x == null || y == null ? other(a, b) : join(x, y);
  }

  private static LuaString join(LuaString x, LuaString y) {
    byte[] joined = room((long) x.length() + y.length());
    System.arraycopy(x.bytes(), 0, joined, 0, x.length());
    System.arraycopy(y.bytes(), 0, joined, x.length(), y.length());
    return LuaString.wrap(joined);
  }

  /** Concatenates from the right, joining each run of strings and numbers in one step. */
  public static Object concat(Object[] operands) {
    Object right = operands[operands.length - 1];
    int at = operands.length - 2;
    while (at >= 0) {
      if (textOf(operands[at]) == null || textOf(right) == null) {
        right = other(operands[at--], right, at + 1);
        continue;
      }
      long length = textOf(right).length();
      int from = at + 1;
      for (LuaString text; from > 0 && (text = textOf(operands[from - 1])) != null; from--) {
        operands[from - 1] = text;
        length += text.length();
      }
      byte[] joined = room(length);
      int end = 0;
      for (int i = from; i <= at; i++) {
        end = append((LuaString) operands[i], joined, end);
      }
      append(textOf(right), joined, end);
      right = LuaString.wrap(joined);
      at = from - 1;
    }
    return right;
  }

  private static int append(LuaString text, byte[] joined, int at) {
    System.arraycopy(text.bytes(), 0, joined, at, text.length());
    return at + text.length();
  }

  private static byte[] room(long length) {
    if (length >= SLOW_BYTES) {
      ResourceMeter.checkTime();
    }
    ScriptMemoryLimit.checkLarge(length);
    return new byte[(int) length];
  }

  private static LuaString textOf(Object value) {
    if (value instanceof LuaString string) {
      return string;
    }
    return value instanceof Double number ? LuaNumber.toLuaString(number) : null;
  }

  private static Object other(Object a, Object b) {
    return other(a, b, 0);
  }

  private static Object other(Object a, Object b, int operand) {
    Object handler = Metatables.either(a, b, CONCAT);
    if (handler != null) {
      return Metatables.call(handler, a, b);
    }
    boolean isFirst = textOf(a) == null;
    throw OperatorErrors.type("concatenate", isFirst ? operand : operand + 1, isFirst ? a : b);
  }
}
