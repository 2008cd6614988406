package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.store.script.LibraryHeader;
import io.vedette.store.script.ScriptFlag;
import java.util.Locale;
import java.util.Set;

/** Implements {@code redis.register_function} during a library load. */
final class FunctionRegistration {
  private static final String OF = "redis.register_function";

  private final FunctionLibrary library;
  private boolean ended;

  FunctionRegistration(FunctionLibrary library) {
    this.library = library;
  }

  /** Ends the load. Later calls through a saved reference fail. */
  void end() {
    ended = true;
  }

  Object register(Object[] arguments) {
    if (ended) {
      throw error(OF + " can only be called on FUNCTION LOAD command");
    }
    FunctionLibrary.Function function =
        switch (arguments.length) {
          case 1 -> named(arguments[0]);
          case 2 -> positional(arguments[0], arguments[1]);
          default -> throw error("wrong number of arguments to " + OF);
        };
    if (!LibraryHeader.isName(function.name())) {
      throw error(LibraryHeader.BAD_NAME);
    }
    if (library.functions().putIfAbsent(function.name(), function) != null) {
      throw error("Function already exists in the library");
    }
    return LuaFunction.NOTHING;
  }

  private static RuntimeException error(String text) {
    return RedisLibrary.raised("ERR " + text);
  }

  private FunctionLibrary.Function positional(Object name, Object body) {
    String text = text(name);
    if (text == null) {
      throw error("first argument to " + OF + " must be a string");
    }
    if (!(body instanceof LuaFunction function)) {
      throw error("second argument to " + OF + " must be a function");
    }
    return new FunctionLibrary.Function(text, null, ScriptFlag.none(), function, library.source());
  }

  private FunctionLibrary.Function named(Object argument) {
    if (!(argument instanceof LuaTable table)) {
      throw error(
          "calling "
              + OF
              + " with a single argument is only applicable to Lua table (representing named"
              + " arguments).");
    }
    String name = null;
    byte[] description = null;
    LuaFunction body = null;
    Set<ScriptFlag> flags = ScriptFlag.none();
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      String key = text(table.keyOf(at));
      Object value = table.valueOf(at);
      if (key == null) {
        throw error("named argument key given to " + OF + " is not a string");
      }
      switch (key.toLowerCase(Locale.ROOT)) {
        case "function_name" -> name = required(value, "function_name");
        case "description" -> {
          required(value, "description");
          description = value instanceof LuaString text ? text.bytes() : null;
        }
        case "callback" -> {
          if (!(value instanceof LuaFunction function)) {
            throw error("callback argument given to " + OF + " must be a function");
          }
          body = function;
        }
        case "flags" -> {
          if (!(value instanceof LuaTable list)) {
            throw error("flags argument to " + OF + " must be a table representing function flags");
          }
          read(list, flags);
        }
        default -> throw error("unknown argument given to " + OF);
      }
    }
    if (name == null) {
      throw error(OF + " must get a function name argument");
    }
    if (body == null) {
      throw error(OF + " must get a callback argument");
    }
    return new FunctionLibrary.Function(name, description, flags, body, library.source());
  }

  private static String required(Object value, String argument) {
    String text = text(value);
    if (text == null) {
      throw error(argument + " argument given to " + OF + " must be a string");
    }
    return text;
  }

  private static void read(LuaTable list, Set<ScriptFlag> flags) {
    for (int i = 1; list.get(i) != null; i++) {
      String name = text(list.get(i));
      ScriptFlag flag = name == null ? null : ScriptFlag.of(name.toLowerCase(Locale.ROOT));
      if (flag == null) {
        throw error("unknown flag given");
      }
      flags.add(flag);
    }
  }

  private static String text(Object value) {
    return switch (value) {
      case LuaString text -> text.toString();
      case Double number -> LuaNumber.text(number);
      case null, default -> null;
    };
  }
}
