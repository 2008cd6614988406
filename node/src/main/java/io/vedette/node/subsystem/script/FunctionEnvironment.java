package io.vedette.node.subsystem.script;

import io.vedette.lua.LuaEnvironment;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaHost;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.store.command.CommandError;
import io.vedette.store.script.LibraryHeader;
import java.util.ArrayList;
import java.util.List;

/**
 * The Lua environment in which functions are loaded and run. While a library loads, its only
 * globals are {@code redis} and {@code server}, reduced to what is needed to register functions.
 */
final class FunctionEnvironment {
  private static final String CHUNK = "@user_function";

  private record Global(Object name, Object value) {}

  private final RedisLibrary api;
  private final LuaEnvironment world;

  /**
   * @param redis the API table of the calls
   */
  FunctionEnvironment(RedisLibrary api, LuaTable redis, LuaHost host) {
    this.api = api;
    world = new LuaEnvironment(host);
    RedisLibrary.complete(world, redis);
  }

  LuaEnvironment world() {
    return world;
  }

  FunctionLibrary load(byte[] source, LibraryHeader header) {
    FunctionLibrary library = new FunctionLibrary(header.name(), source);
    LuaFunction chunk;
    try {
      chunk = world.compile(header.code(), CHUNK);
    } catch (LuaError e) {
      throw new CommandError("ERR Error compiling function: " + e.getMessage());
    }
    List<Global> hidden = hideGlobals();
    FunctionRegistration registration = new FunctionRegistration(library);
    RedisLibrary.bind(world.globals(), loading(registration));
    try {
      world.call(chunk);
    } catch (LuaError e) {
      throw new CommandError("ERR Error registering functions: " + ScriptErrors.text(e));
    } catch (ScriptKilled e) {
      throw new CommandError("ERR Error registering functions: " + e.getMessage());
    } finally {
      registration.end();
      for (Global global : hidden) {
        world.globals().set(global.name, global.value);
      }
    }
    if (library.functions().isEmpty()) {
      throw new CommandError("ERR No functions registered");
    }
    return library;
  }

  private List<Global> hideGlobals() {
    LuaTable globals = world.globals();
    List<Global> hidden = new ArrayList<>();
    for (int at = globals.next(0); at >= 0; at = globals.next(at)) {
      hidden.add(new Global(globals.keyOf(at), globals.valueOf(at)));
    }
    for (Global global : hidden) {
      globals.set(global.name, null);
    }
    return hidden;
  }

  private LuaTable loading(FunctionRegistration registration) {
    LuaTable redis = api.ofLoading();
    redis.set("register_function", new JavaFunction(registration::register));
    LuaTable missing = new LuaTable();
    missing.set(
        "__index",
        new JavaFunction(arguments -> {
          throw LuaError.here(
              "Script attempted to access nonexistent global variable '"
                  + (arguments.length > 1 ? arguments[1] : "")
                  + "'");
        }));
    redis.setMetatable(missing);
    redis.setReadOnly(true);
    return redis;
  }
}
