package io.vedette.lua.runtime;

import io.vedette.lua.runtime.SourceLocation.Level;

/** Builds the runtime errors of operators, with the same text as C Lua. */
final class OperatorErrors {
  private OperatorErrors() {}

  /** Builds {@code attempt to index local 'x' (a nil value)}, naming the operand if possible. */
  static LuaError type(String action, int operand, Object value) {
    Level level = SourceLocation.level(0);
    String name = level.site().name(operand);
    String type = LuaType.of(value);
    String what = name == null ? "a " + type + " value" : name + " (a " + type + " value)";
    return text("attempt to " + action + " " + what, level);
  }

  static LuaError order(Object left, Object right) {
    String a = LuaType.of(left);
    String b = LuaType.of(right);
    // C Lua decides whether the types are equal by the third letter of their names.
    return text(
        a.charAt(2) == b.charAt(2)
            ? "attempt to compare two " + a + " values"
            : "attempt to compare " + a + " with " + b);
  }

  /** Adds a position only if the operator runs in Lua code, not in a Java function. */
  static LuaError text(String text) {
    return text(text, SourceLocation.level(0));
  }

  private static LuaError text(String text, Level level) {
    return new LuaError(LuaString.of(level.where().prefix() + text));
  }
}
