package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;

/**
 * Redis's variant of {@code pcall}, which converts an error table to its message. It calls Lua's
 * {@code pcall} directly, so that both occupy one stack level for {@code error}.
 */
final class ProtectedCall extends LuaFunction {
  private final LuaFunction pcall;

  ProtectedCall(LuaFunction pcall) {
    this.pcall = pcall;
  }

  /**
   * Calls {@code pcall}. Without arguments, it tries to call the value {@code true}, as Redis does.
   */
  @Override
  public Object call(Object[] arguments) {
    return withText(pcall.call(arguments.length == 0 ? new Object[] {true} : arguments));
  }

  private static Object withText(Object result) {
    if (result instanceof Object[] values
        && values.length == 2
        && Boolean.FALSE.equals(values[0])
        && values[1] instanceof LuaTable error
        && (error.get("err") instanceof LuaString || error.get("err") instanceof Double)) {
      return new Object[] {false, error.get("err")};
    }
    return result;
  }
}
