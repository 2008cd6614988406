package io.vedette.lua.library;

import io.vedette.lua.runtime.Access;
import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.LuaType;
import io.vedette.lua.runtime.ResourceMeter;

/** The Lua {@code table} library. */
final class TableLibrary {
  private TableLibrary() {}

  static void install(LuaTable globals) {
    LuaTable table = new LuaTable();
    globals.set("table", table);
    BaseLibrary.add(table, "concat", TableLibrary::concat);
    BaseLibrary.add(table, "insert", TableLibrary::insert);
    BaseLibrary.add(table, "remove", TableLibrary::remove);
    BaseLibrary.add(table, "sort", TableLibrary::sort);
    BaseLibrary.add(table, "getn", args -> (double) Arguments.table(args, 0).length());
    BaseLibrary.add(table, "maxn", TableLibrary::highestKey);
    BaseLibrary.add(table, "foreach", TableLibrary::forEach);
    BaseLibrary.add(table, "foreachi", TableLibrary::forEachIndex);
    BaseLibrary.add(
        table,
        "setn",
        args -> {
          Arguments.table(args, 0);
          throw LuaError.here("'setn' is obsolete");
        });
  }

  private static Object concat(Object[] args) {
    LuaString separator =
        Arguments.isNoneOrNil(args, 1) ? LuaString.EMPTY : Arguments.string(args, 1);
    LuaTable table = Arguments.table(args, 0);
    int from = Arguments.integer(args, 2, 1);
    int to = Arguments.isNoneOrNil(args, 3) ? table.length() : Arguments.integer(args, 3);
    LuaBytes joined = new LuaBytes();
    for (int i = from; i <= to; i++) {
      Object value = table.get(i);
      if (value instanceof LuaString string) {
        joined.add(string);
      } else if (value instanceof Double number) {
        joined.add(number.doubleValue());
      } else {
        String type = LuaType.of(value);
        throw LuaError.here(
            "invalid value (" + type + ") at index " + i + " in table for 'concat'");
      }
      if (i == to) {
        break;
      }
      joined.add(separator);
    }
    return joined.toLuaString();
  }

  private static Object insert(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    int end = table.length() + 1;
    int at = end;
    if (args.length == 3) {
      at = Arguments.integer(args, 1);
      end = Math.max(at, end);
    } else if (args.length != 2) {
      throw LuaError.here("wrong number of arguments to 'insert'");
    }
    Access.checkWritable(table);
    for (int i = end; i > at; i--) {
      table.set(i, table.get(i - 1));
    }
    table.set(at, args[args.length - 1]);
    return LuaFunction.NOTHING;
  }

  private static Object remove(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    int length = table.length();
    int at = Arguments.integer(args, 1, length);
    if (at < 1 || at > length) {
      return LuaFunction.NOTHING;
    }
    Access.checkWritable(table);
    Object removed = table.get(at);
    for (int i = at; i < length; i++) {
      table.set(i, table.get(i + 1));
    }
    table.set(length, null);
    return removed;
  }

  private static Object sort(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    int length = table.length();
    LuaFunction order = Arguments.isNoneOrNil(args, 1) ? null : Arguments.function(args, 1);
    if (length < 2) {
      return LuaFunction.NOTHING;
    }
    Access.checkWritable(table);
    ResourceMeter meter = ResourceMeter.running();
    long before = meter.beginNested();
    new Sort(table, order).sort(1, length);
    meter.endNested(before);
    return LuaFunction.NOTHING;
  }

  private static Object highestKey(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    double highest = 0;
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      if (table.keyOf(at) instanceof Double key && key > highest) {
        highest = key;
      }
    }
    return highest;
  }

  private static Object forEach(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    LuaFunction function = Arguments.function(args, 1);
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      Object result = Calls.nested(function, table.keyOf(at), table.valueOf(at));
      if (result != null) {
        return result;
      }
    }
    return LuaFunction.NOTHING;
  }

  private static Object forEachIndex(Object[] args) {
    LuaTable table = Arguments.table(args, 0);
    int length = table.length();
    LuaFunction function = Arguments.function(args, 1);
    for (int i = 1; i <= length; i++) {
      Object result = Calls.nested(function, (double) i, table.get(i));
      if (result != null) {
        return result;
      }
    }
    return LuaFunction.NOTHING;
  }
}
