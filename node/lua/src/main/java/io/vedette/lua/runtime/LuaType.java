package io.vedette.lua.runtime;

import java.util.Locale;

/** The names of Lua's types. */
public final class LuaType {
  private LuaType() {}

  private static final LuaString NIL = LuaString.of("nil");
  private static final LuaString STRING = LuaString.of("string");
  private static final LuaString NUMBER = LuaString.of("number");
  private static final LuaString TABLE = LuaString.of("table");

  /** Implements {@code type}. */
  public static LuaString nameOf(Object value) {
    if (value instanceof LuaString) {
      return STRING;
    }
    if (value instanceof Double) {
      return NUMBER;
    }
    if (value instanceof LuaTable) {
      return TABLE;
    }
    return value == null ? NIL : LuaString.of(of(value));
  }

  public static String of(Object value) {
    if (value == null) {
      return "nil";
    }
    if (value instanceof LuaString) {
      return "string";
    }
    if (value instanceof Double) {
      return "number";
    }
    if (value instanceof LuaTable) {
      return "table";
    }
    if (value instanceof Boolean) {
      return "boolean";
    }
    if (value instanceof LuaFunction) {
      return "function";
    }
    return value instanceof Coroutine ? "thread" : "userdata";
  }

  /** Formats a value that is neither a string nor a number. */
  public static String shown(Object value) {
    if (value instanceof LuaTable || value instanceof LuaFunction || value instanceof Coroutine) {
      long address = 16L * System.identityHashCode(value);
      return String.format(Locale.ROOT, "%s: 0x7f%010x", of(value), address);
    }
    return value == null ? "nil" : value.toString();
  }
}
