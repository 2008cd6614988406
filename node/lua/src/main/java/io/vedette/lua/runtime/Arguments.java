package io.vedette.lua.runtime;

import io.vedette.lua.runtime.SourceLocation.Level;

/** A Java function's arguments, checked as C functions check theirs. Indexes start at 0. */
public final class Arguments {
  private Arguments() {}

  public static boolean isNoneOrNil(Object[] arguments, int index) {
    return index >= arguments.length || arguments[index] == null;
  }

  public static Object any(Object[] arguments, int index) {
    if (index >= arguments.length) {
      throw bad(index, "value expected");
    }
    return arguments[index];
  }

  /** A string, or the text of a number. */
  public static LuaString string(Object[] arguments, int index) {
    if (index < arguments.length) {
      if (arguments[index] instanceof LuaString string) {
        return string;
      }
      if (arguments[index] instanceof Double number) {
        return LuaNumber.toLuaString(number);
      }
    }
    throw wrongType(arguments, index, "string");
  }

  public static double number(Object[] arguments, int index) {
    Double number = index < arguments.length ? LuaNumber.of(arguments[index]) : null;
    if (number == null) {
      throw wrongType(arguments, index, "number");
    }
    return number;
  }

  /** Truncates a number to 32 bits, as C Lua does for most indexes. */
  public static int integer(Object[] arguments, int index) {
    return (int) toLong(number(arguments, index));
  }

  public static int integer(Object[] arguments, int index, int missing) {
    return isNoneOrNil(arguments, index) ? missing : integer(arguments, index);
  }

  /** Converts like C on x86: NaN and out-of-range values become {@code Long.MIN_VALUE}. */
  public static long toLong(double number) {
    return number >= -0x1p63 && number < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }

  public static LuaTable table(Object[] arguments, int index) {
    if (index < arguments.length && arguments[index] instanceof LuaTable table) {
      return table;
    }
    throw wrongType(arguments, index, "table");
  }

  public static LuaFunction function(Object[] arguments, int index) {
    if (index < arguments.length && arguments[index] instanceof LuaFunction function) {
      return function;
    }
    throw wrongType(arguments, index, "function");
  }

  public static LuaError wrongType(Object[] arguments, int index, String expected) {
    String got = index < arguments.length ? LuaType.of(arguments[index]) : "no value";
    return bad(index, expected + " expected, got " + got);
  }

  /** Builds {@code bad argument #1 to 'insert' (...)} with the name used at the call site. */
  public static LuaError bad(int index, String problem) {
    Level caller = SourceLocation.level(1);
    String name = caller.site().name(0);
    int number = index + 1;
    boolean isMethod = name != null && name.startsWith("method ");
    if (isMethod) {
      number--;
    }
    String shown = name == null ? "?" : name.substring(name.indexOf('\'') + 1, name.length() - 1);
    String text =
        isMethod && number == 0
            ? "calling '" + shown + "' on bad self (" + problem + ")"
            : "bad argument #" + number + " to '" + shown + "' (" + problem + ")";
    return LuaError.here(text);
  }
}
