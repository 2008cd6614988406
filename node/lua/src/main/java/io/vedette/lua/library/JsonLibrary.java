package io.vedette.lua.library;

import io.vedette.lua.library.JsonSettings.InvalidNumbers;
import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaPointer;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import java.util.Locale;
import java.util.function.IntConsumer;

/** The Lua {@code cjson} library. */
final class JsonLibrary {
  private final JsonSettings settings = new JsonSettings();

  private JsonLibrary() {}

  static void install(LuaTable globals) {
    globals.set("cjson", create());
  }

  /** Creates a library with independent settings, as {@code cjson.new} does. */
  private static LuaTable create() {
    JsonLibrary library = new JsonLibrary();
    JsonSettings settings = library.settings;
    LuaTable json = new LuaTable();
    json.set("null", LuaPointer.NULL);
    json.set("_NAME", LuaString.of("cjson"));
    json.set("_VERSION", LuaString.of("2.1.0"));
    BaseLibrary.add(json, "new", _ -> create());
    BaseLibrary.add(
        json,
        "encode",
        args -> {
          checkOne(args);
          return new JsonWriter(settings).write(args[0]);
        });
    BaseLibrary.add(
        json,
        "decode",
        args -> {
          checkOne(args);
          return new JsonReader(Arguments.string(args, 0), settings).read();
        });
    BaseLibrary.add(json, "encode_sparse_array", library::sparseArray);
    BaseLibrary.add(
        json,
        "encode_max_depth",
        args -> {
          checkMaxArguments(args, 1);
          setInteger(args, 0, 1, Integer.MAX_VALUE, n -> settings.maxEncodeLevels = n);
          return (double) settings.maxEncodeLevels;
        });
    BaseLibrary.add(
        json,
        "decode_max_depth",
        args -> {
          checkMaxArguments(args, 1);
          setInteger(args, 0, 1, Integer.MAX_VALUE, n -> settings.maxDecodeLevels = n);
          return (double) settings.maxDecodeLevels;
        });
    BaseLibrary.add(
        json,
        "encode_number_precision",
        args -> {
          checkMaxArguments(args, 1);
          setInteger(args, 0, 1, 14, n -> settings.numberPrecision = n);
          return (double) settings.numberPrecision;
        });
    BaseLibrary.add(
        json,
        "encode_keep_buffer",
        args -> {
          checkMaxArguments(args, 1);
          settings.keepsBuffer = option(args, 0, settings.keepsBuffer);
          return settings.keepsBuffer;
        });
    BaseLibrary.add(json, "encode_invalid_numbers", library::encodeInvalidNumbers);
    BaseLibrary.add(
        json,
        "decode_invalid_numbers",
        args -> {
          checkMaxArguments(args, 1);
          settings.decodesInvalidNumbers = option(args, 0, settings.decodesInvalidNumbers);
          return settings.decodesInvalidNumbers;
        });
    BaseLibrary.add(json, "decode_array_with_array_mt", library::markArrays);
    return json;
  }

  private Object markArrays(Object[] args) {
    checkMaxArguments(args, 1);
    if (!option(args, 0, settings.arrayMetatable != null)) {
      settings.arrayMetatable = null;
    } else if (settings.arrayMetatable == null) {
      settings.arrayMetatable = new LuaTable();
      settings.arrayMetatable.set(JsonSettings.ARRAY_MARK, true);
      settings.arrayMetatable.setReadOnly(true);
    }
    return settings.arrayMetatable != null;
  }

  private static void checkOne(Object[] args) {
    if (args.length != 1) {
      throw Arguments.bad(0, "expected 1 argument");
    }
  }

  private static void checkMaxArguments(Object[] args, int maximum) {
    if (args.length > maximum) {
      throw Arguments.bad(maximum, "found too many arguments");
    }
  }

  private static void setInteger(
      Object[] args, int index, int minimum, int maximum, IntConsumer set) {
    if (!Arguments.isNoneOrNil(args, index)) {
      int value = Arguments.integer(args, index);
      if (value < minimum || value > maximum) {
        throw Arguments.bad(index, "expected integer between " + minimum + " and " + maximum);
      }
      set.accept(value);
    }
  }

  private static boolean option(Object[] args, int index, boolean current) {
    if (Arguments.isNoneOrNil(args, index)) {
      return current;
    }
    if (args[index] instanceof Boolean given) {
      return given;
    }
    String name = Arguments.string(args, index).toString();
    if (!name.equals("on") && !name.equals("off")) {
      throw Arguments.bad(index, "invalid option '" + name + "'");
    }
    return name.equals("on");
  }

  private Object sparseArray(Object[] args) {
    checkMaxArguments(args, 3);
    settings.convertsSparseLists = option(args, 0, settings.convertsSparseLists);
    setInteger(args, 1, 0, Integer.MAX_VALUE, n -> settings.sparseRatio = n);
    setInteger(args, 2, 0, Integer.MAX_VALUE, n -> settings.sparseSafe = n);
    return new Object[] {
      settings.convertsSparseLists, (double) settings.sparseRatio, (double) settings.sparseSafe
    };
  }

  private Object encodeInvalidNumbers(Object[] args) {
    checkMaxArguments(args, 1);
    if (args.length > 0 && LuaString.of("null").equals(args[0])) {
      settings.encodeInvalidNumbers = InvalidNumbers.NULL;
    } else if (!Arguments.isNoneOrNil(args, 0)) {
      settings.encodeInvalidNumbers =
          option(args, 0, false) ? InvalidNumbers.ON : InvalidNumbers.OFF;
    }
    InvalidNumbers current = settings.encodeInvalidNumbers;
    return current == InvalidNumbers.NULL
        ? LuaString.of(current.name().toLowerCase(Locale.ROOT))
        : (Object) (current == InvalidNumbers.ON);
  }
}
