package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.LuaType;

/** Formats uncaught script errors as Redis does. Each char stands for one byte. */
final class ScriptErrors {
  private ScriptErrors() {}

  /** The text, its code word first. */
  static String text(LuaError error) {
    if (error.value() instanceof LuaTable table) {
      return text(table.get("err"), "ERR unknown error");
    }
    return "ERR " + text(error.value(), LuaType.shown(error.value()));
  }

  /** The text with the script's name and the place in it. */
  static String placed(LuaError error, String script) {
    return text(error) + " script: " + script + ", on " + error.source() + ":" + error.line() + ".";
  }

  /** Whether a command of the script has been counted with the error. */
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
