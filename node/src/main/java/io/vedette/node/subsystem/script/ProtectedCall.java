package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;

/**
 * Redis's {@code pcall}: an error that is a table with a text comes out of it as the text. It calls
 * Lua's own directly, so that both are one level of the stack, which {@code error} counts.
 */
final class ProtectedCall extends LuaFunction {
  private final LuaFunction pcall;

  ProtectedCall(LuaFunction pcall) {
    this.pcall = pcall;
  }

  /** Without arguments Redis calls what it has put in the place of the result. */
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
