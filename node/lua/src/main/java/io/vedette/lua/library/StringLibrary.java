package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Closure;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ScriptMemoryLimit;

/** The Lua {@code string} library, which also provides the methods of strings. */
final class StringLibrary {
  /**
   * The result of {@code string.dump}: only the header of C Lua's bytecode, because bytecode cannot
   * be loaded anyway.
   */
  private static final LuaString BYTECODE = LuaString.of("\33LuaQ\0");

  private StringLibrary() {}

  static void install(LuaTable globals, LuaTable stringMetatable) {
    LuaTable string = new LuaTable();
    globals.set("string", string);
    stringMetatable.set("__index", string);
    PatternFunctions.install(string);
    BaseLibrary.add(string, "len", args -> (double) Arguments.string(args, 0).length());
    BaseLibrary.add(string, "sub", StringLibrary::substring);
    BaseLibrary.add(string, "byte", StringLibrary::bytes);
    BaseLibrary.add(string, "char", StringLibrary::fromBytes);
    BaseLibrary.add(string, "rep", StringLibrary::repeat);
    BaseLibrary.add(string, "reverse", StringLibrary::reverse);
    BaseLibrary.add(string, "lower", args -> changeCase(Arguments.string(args, 0), 'A'));
    BaseLibrary.add(string, "upper", args -> changeCase(Arguments.string(args, 0), 'a'));
    BaseLibrary.add(string, "format", Format::format);
    BaseLibrary.add(
        string,
        "dump",
        args -> {
          if (Arguments.function(args, 0) instanceof Closure) {
            return BYTECODE;
          }
          throw LuaError.here("unable to dump given function");
        });
  }

  /** Resolves a 1-based index. A negative index counts from the end. */
  static int place(int given, int length) {
    return given < 0 ? Math.max(0, length + given + 1) : given;
  }

  private static Object substring(Object[] args) {
    LuaString text = Arguments.string(args, 0);
    int from = Math.max(1, place(Arguments.integer(args, 1), text.length()));
    int to = Math.min(place(Arguments.integer(args, 2, -1), text.length()), text.length());
    return from > to ? LuaString.EMPTY : text.substring(from - 1, to);
  }

  private static Object bytes(Object[] args) {
    LuaString text = Arguments.string(args, 0);
    int from = place(Arguments.integer(args, 1, 1), text.length());
    int to = Math.min(place(Arguments.integer(args, 2, from), text.length()), text.length());
    from = Math.max(1, from);
    if (from == to) {
      return (double) text.at(from - 1);
    }
    if (from > to) {
      return LuaFunction.NOTHING;
    }
    Object[] values = new Object[to - from + 1];
    for (int i = 0; i < values.length; i++) {
      values[i] = (double) text.at(from - 1 + i);
    }
    return values;
  }

  private static Object fromBytes(Object[] args) {
    byte[] bytes = new byte[args.length];
    for (int i = 0; i < bytes.length; i++) {
      int value = Arguments.integer(args, i);
      if (value < 0 || value > 255) {
        throw Arguments.bad(i, "invalid value");
      }
      bytes[i] = (byte) value;
    }
    return LuaString.wrap(bytes);
  }

  private static Object repeat(Object[] args) {
    LuaString text = Arguments.string(args, 0);
    int count = Math.max(0, Arguments.integer(args, 1));
    long length = (long) text.length() * count;
    ScriptMemoryLimit.checkLarge(length);
    byte[] repeated = new byte[(int) length];
    int done = Math.min(text.length(), repeated.length);
    System.arraycopy(text.bytes(), 0, repeated, 0, done);
    while (done > 0 && done < repeated.length) {
      int more = Math.min(done, repeated.length - done);
      System.arraycopy(repeated, 0, repeated, done, more);
      done += more;
    }
    return LuaString.wrap(repeated);
  }

  private static Object reverse(Object[] args) {
    LuaString text = Arguments.string(args, 0);
    byte[] reversed = new byte[text.length()];
    for (int i = 0; i < reversed.length; i++) {
      reversed[i] = text.bytes()[reversed.length - 1 - i];
    }
    return LuaString.wrap(reversed);
  }

  /** Flips the case of the 26 letters that start at {@code first}. */
  private static LuaString changeCase(LuaString text, int first) {
    byte[] changed = text.bytes().clone();
    for (int i = 0; i < changed.length; i++) {
      if (changed[i] >= first && changed[i] < first + 26) {
        changed[i] ^= 0x20;
      }
    }
    return LuaString.wrap(changed);
  }
}
