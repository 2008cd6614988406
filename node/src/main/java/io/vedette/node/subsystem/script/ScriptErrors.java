package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.LuaType;

/** Formats uncaught script errors as Redis does. Each char stands for one byte. */
final class ScriptErrors {
  private ScriptErrors() {}

  /** Returns the error text, including its prefix. */
  static String text(LuaError error) {
    if (error.value() instanceof LuaTable table) {
      return text(table.get("err"), "ERR unknown error");
    }
    return "ERR " + text(error.value(), LuaType.shown(error.value()));
  }

  /** Returns the error text with the script's name and line number. */
  static String placed(LuaError error, String script) {
    return text(error) + " script: " + script + ", on " + error.source() + ":" + error.line() + ".";
  }

  /** Whether the error was already counted for one of the script's commands. */
  static boolean isCounted(LuaError error) {
    return error.value() instanceof LuaTable table
        && Boolean.TRUE.equals(table.get(ReplyToLua.COUNTED));
  }

  private static String text(Object value, String otherwise) {
    return switch (value) {
      case LuaString text -> text.toString();
      case Double number -> LuaNumber.text(number);
      case null, default -> otherwise;
    };
  }
}
