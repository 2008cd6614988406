package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Coroutine;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import java.util.Arrays;

/** The Lua {@code coroutine} library. */
final class CoroutineLibrary {
  private CoroutineLibrary() {}

  static void install(LuaTable globals, ResourceMeter meter) {
    LuaTable coroutine = new LuaTable();
    globals.set("coroutine", coroutine);
    BaseLibrary.add(coroutine, "create", args -> create(args, meter));
    BaseLibrary.add(coroutine, "wrap", args -> wrap(create(args, meter)));
    BaseLibrary.add(coroutine, "yield", args -> Coroutine.yield(meter, args));
    BaseLibrary.add(coroutine, "status", args -> LuaString.of(coroutine(args).status().text()));
    BaseLibrary.add(coroutine, "running", _ -> meter.coroutine());
    BaseLibrary.add(coroutine, "resume", CoroutineLibrary::resume);
  }

  private static Coroutine create(Object[] args, ResourceMeter meter) {
    if (args.length == 0 || !(args[0] instanceof LuaFunction) || args[0] instanceof JavaFunction) {
      throw Arguments.bad(0, "Lua function expected");
    }
    return new Coroutine((LuaFunction) args[0], meter);
  }

  private static Coroutine coroutine(Object[] args) {
    if (args.length > 0 && args[0] instanceof Coroutine coroutine) {
      return coroutine;
    }
    throw Arguments.bad(0, "coroutine expected");
  }

  private static Object resume(Object[] args) {
    Coroutine coroutine = coroutine(args);
    try {
      Object[] results = coroutine.resume(Arrays.copyOfRange(args, 1, args.length));
      return Calls.append(new Object[] {true}, results);
    } catch (LuaError e) {
      return new Object[] {false, e.value()};
    }
  }

  private static LuaFunction wrap(Coroutine coroutine) {
    return new JavaFunction(args -> {
      try {
        return coroutine.resume(args);
      } catch (LuaError e) {
        throw e.value() instanceof LuaString || e.value() instanceof Double
            ? LuaError.here(LuaNumber.text(e.value()))
            : e;
      }
    });
  }
}
