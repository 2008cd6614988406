package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Comparisons;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import io.vedette.lua.runtime.SourceLocation;
import java.util.Arrays;

/** Implements {@code error}, {@code assert}, {@code pcall} and {@code xpcall}. */
final class ErrorFunctions {
  private final ResourceMeter meter;

  private ErrorFunctions(ResourceMeter meter) {
    this.meter = meter;
  }

  static void install(LuaTable globals, ResourceMeter meter) {
    ErrorFunctions functions = new ErrorFunctions(meter);
    BaseLibrary.add(globals, "error", ErrorFunctions::raise);
    BaseLibrary.add(globals, "assert", ErrorFunctions::check);
    BaseLibrary.add(
        globals,
        "pcall",
        args -> {
          LuaFunction function = Calls.function(Arguments.any(args, 0));
          return functions.protect(function, Arrays.copyOfRange(args, 1, args.length), null);
        });
    BaseLibrary.add(
        globals,
        "xpcall",
        args -> {
          Object handler = Arguments.any(args, 1);
          return functions.protect(Calls.function(args[0]), LuaFunction.NOTHING, handler);
        });
  }

  private static Object raise(Object[] args) {
    Object value = args.length == 0 ? null : args[0];
    int level = Arguments.integer(args, 1, 1);
    if (level > 0 && (value instanceof LuaString || value instanceof Double)) {
      value = LuaString.of(SourceLocation.level(level).where().prefix() + LuaNumber.text(value));
    }
    throw new LuaError(value);
  }

  private static Object check(Object[] args) {
    if (Comparisons.isTrue(Arguments.any(args, 0))) {
      return args;
    }
    String message =
        Arguments.isNoneOrNil(args, 1) ? "assertion failed!" : Arguments.string(args, 1).toString();
    throw LuaError.here(message);
  }

  private Object protect(LuaFunction function, Object[] args, Object handler) {
    long before = -1;
    Object error;
    try {
      before = meter.beginNested();
      return Calls.append(new Object[] {true}, function.call(args));
    } catch (LuaError e) {
      error = e.value();
    } catch (StackOverflowError _) {
      error = LuaString.of("stack overflow");

    } finally {
      if (before >= 0) {
        meter.endNested(before);
      }
    }
    if (handler != null) {
      try {
        return Calls.append(new Object[] {false}, Calls.function(handler).call(error));
      } catch (LuaError _) {
        return new Object[] {false, LuaString.of("error in error handling")};
      }
    }
    return new Object[] {false, error};
  }
}
