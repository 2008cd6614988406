package io.vedette.lua.library;

import io.vedette.lua.runtime.Access;
import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Comparisons;
import io.vedette.lua.runtime.IpairsIterator;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.LuaType;
import io.vedette.lua.runtime.Metatables;
import io.vedette.lua.runtime.NextFunction;
import java.util.Arrays;

/** Lua's global functions, except those in {@link ErrorFunctions} and {@link ChunkFunctions}. */
final class BaseLibrary {
  private static final LuaString METATABLE = LuaString.of("__metatable");
  private static final LuaString TO_STRING = LuaString.of("__tostring");
  private static final LuaString COUNT = LuaString.of("#");

  /** The maximum number of values that C Lua lets a C function put on its stack. */
  private static final int MAX_STACKED = 8000;

  private static final NextFunction NEXT = new NextFunction();
  private static final IpairsIterator LIST_WALK = new IpairsIterator();

  private BaseLibrary() {}

  static void install(LuaTable globals) {
    globals.set("_VERSION", LuaString.of("Lua 5.1"));
    globals.set("next", NEXT);
    add(globals, "type", args -> LuaType.nameOf(Arguments.any(args, 0)));
    add(globals, "tostring", args -> toText(Arguments.any(args, 0)));
    add(globals, "tonumber", BaseLibrary::toNumber);
    add(globals, "pairs", args -> new Object[] {NEXT, Arguments.table(args, 0), null});
    add(globals, "ipairs", args -> new Object[] {LIST_WALK, Arguments.table(args, 0), 0.0});
    add(globals, "rawget", args -> Arguments.table(args, 0).get(Arguments.any(args, 1)));
    add(globals, "rawset", BaseLibrary::rawSet);
    add(
        globals,
        "rawequal",
        args -> Comparisons.rawEqual(Arguments.any(args, 0), Arguments.any(args, 1)));
    add(globals, "select", BaseLibrary::select);
    add(globals, "unpack", BaseLibrary::unpack);
    add(globals, "getmetatable", BaseLibrary::getMetatable);
    add(globals, "setmetatable", BaseLibrary::setMetatable);
    add(globals, "collectgarbage", BaseLibrary::collectGarbage);
    add(globals, "gcinfo", _ -> (double) (heapBytes() >> 10));
  }

  static void add(LuaTable table, String name, JavaFunction.Body body) {
    table.set(name, new JavaFunction(body));
  }

  /** Implements {@code tostring}. */
  static Object toText(Object value) {
    Object handler = Metatables.event(value, TO_STRING);
    if (handler != null) {
      return Calls.nested(handler, value);
    }
    if (value instanceof LuaString) {
      return value;
    }
    if (value instanceof Double number) {
      return LuaNumber.toLuaString(number);
    }
    return LuaString.of(LuaType.shown(value));
  }

  private static Object toNumber(Object[] args) {
    int base = Arguments.integer(args, 1, 10);
    if (base == 10) {
      return LuaNumber.of(Arguments.any(args, 0));
    }
    LuaString text = Arguments.string(args, 0);
    if (base < 2 || base > 36) {
      throw Arguments.bad(1, "base out of range");
    }
    return parse(text, base);
  }

  /** Parses a number like C's {@code strtoul}. */
  private static Double parse(LuaString text, int base) {
    int at = 0;
    int end = text.length();
    while (at < end && LuaNumber.isSpace(text.at(at))) {
      at++;
    }
    boolean negative = at < end && text.at(at) == '-';
    if (negative || at < end && text.at(at) == '+') {
      at++;
    }
    if (base == 16 && at + 2 < end && text.at(at) == '0' && (text.at(at + 1) | 0x20) == 'x') {
      at += 2;
    }
    int first = at;
    long value = 0;
    boolean overflow = false;
    for (; at < end && Character.digit(text.at(at), base) >= 0; at++) {
      int digit = Character.digit(text.at(at), base);
      overflow |= Long.compareUnsigned(value, Long.divideUnsigned(-1 - digit, base)) > 0;
      value = value * base + digit;
    }
    if (at == first) {
      return null;
    }
    while (at < end && LuaNumber.isSpace(text.at(at))) {
      at++;
    }
    if (at < end && text.at(at) != 0) {
      return null;
    }
    long bits = overflow ? -1 : negative ? -value : value;
    return bits >= 0 ? (double) bits : (double) (bits >>> 1 | bits & 1) * 2;
  }

  private static Object rawSet(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    Object key = Arguments.any(args, 1);
    Access.setRaw(table, key, Arguments.any(args, 2));
    return table;
  }

  private static Object select(Object[] args) {
    if (args.length > 0 && COUNT.equals(args[0])) {
      return (double) (args.length - 1);
    }
    int index = Arguments.integer(args, 0);
    if (index < 0) {
      index = args.length + index;
    } else if (index > args.length) {
      index = args.length;
    }
    if (index < 1) {
      throw Arguments.bad(0, "index out of range");
    }
    return Arrays.copyOfRange(args, index, args.length);
  }

  private static Object unpack(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    int from = Arguments.integer(args, 1, 1);
    int to = Arguments.isNoneOrNil(args, 2) ? table.length() : Arguments.integer(args, 2);
    if (from > to) {
      return LuaFunction.NOTHING;
    }
    long count = (long) to - from + 1;
    if (count + args.length > MAX_STACKED) {
      throw LuaError.here("too many results to unpack");
    }
    Object[] values = new Object[(int) count];
    for (int i = 0; i < values.length; i++) {
      values[i] = table.get(from + i);
    }
    return values;
  }

  private static Object getMetatable(Object[] args) {
    LuaTable metatable = Metatables.of(Arguments.any(args, 0));
    if (metatable == null) {
      return null;
    }
    Object shown = metatable.get(METATABLE);
    return shown == null ? metatable : shown;
  }

  private static Object setMetatable(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    if (args.length < 2 || args[1] != null && !(args[1] instanceof LuaTable)) {
      throw Arguments.bad(1, "nil or table expected");
    }
    if (table.metatable() != null && table.metatable().get(METATABLE) != null) {
      throw LuaError.here("cannot change a protected metatable");
    }
    Access.checkWritable(table);
    table.setMetatable((LuaTable) args[1]);
    return table;
  }

  private static Object collectGarbage(Object[] args) {
    String option =
        Arguments.isNoneOrNil(args, 0) ? "collect" : Arguments.string(args, 0).toString();
    return switch (option) {
      case "collect", "stop", "restart" -> 0.0;
      case "count" -> heapBytes() / 1024.0;
      case "step" -> true;
      case "setpause", "setstepmul" -> 200.0;
      default -> throw Arguments.bad(0, "invalid option '" + option + "'");
    };
  }

  /** Returns the heap size. Scripts can read it but cannot control garbage collection. */
  private static long heapBytes() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
