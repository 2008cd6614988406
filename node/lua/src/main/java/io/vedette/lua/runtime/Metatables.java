package io.vedette.lua.runtime;

/** Looks up the metamethods of values. */
public final class Metatables {
  private Metatables() {}

  /** The metatable of a table, or the one of all strings; null for other values. */
  public static LuaTable of(Object value) {
    if (value instanceof LuaTable table) {
      return table.metatable();
    }
    return value instanceof LuaString ? ResourceMeter.running().stringMetatable() : null;
  }

  public static Object event(Object value, LuaString event) {
    LuaTable metatable = of(value);
    return metatable == null ? null : metatable.get(event);
  }

  static Object either(Object left, Object right, LuaString event) {
    Object handler = event(left, event);
    return handler == null ? event(right, event) : handler;
  }

  static Object call(Object handler, Object a, Object b) {
    return Calls.nested(handler, a, b);
  }
}
