package io.vedette.lua;

import io.vedette.lua.compile.ChunkCompiler;
import io.vedette.lua.compile.TieredChunk;
import io.vedette.lua.library.RandomNumbers;
import io.vedette.lua.library.StandardLibraries;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaHost;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;

/**
 * An isolated Lua state: a set of global variables and the scripts that share them. It compiles and
 * calls scripts. Only one thread at a time may use it.
 *
 * <p>A new environment contains the standard libraries. The host adds its own tables and functions
 * and then calls {@link #freeze}.
 */
public final class LuaEnvironment {
  private final LuaTable globals = new LuaTable();
  private final LuaTable stringMetatable = new LuaTable();
  private final RandomNumbers random = new RandomNumbers();
  private final ResourceMeter meter;

  public LuaEnvironment(LuaHost host) {
    meter = new ResourceMeter(host, stringMetatable);
    globals.set("_G", globals);
    StandardLibraries.install(globals, stringMetatable, meter, random, this::compile);
  }

  public LuaTable globals() {
    return globals;
  }

  /**
   * Compiles a script to a function.
   *
   * @param chunkName {@code @user_script} appears in messages as {@code user_script}
   * @throws LuaError for a syntax error; its value is the message
   */
  public LuaFunction compile(byte[] source, String chunkName) {
    return ChunkCompiler.compile(source, chunkName, globals, meter);
  }

  /**
   * Like {@link #compile}, for a script that only the host calls and that may run only once. It is
   * interpreted at first.
   */
  public LuaFunction load(byte[] source, String chunkName) {
    return TieredChunk.load(source, chunkName, globals, meter);
  }

  /**
   * Calls a function from the host and returns its results. While a script is running, host
   * functions may call Lua functions directly instead.
   *
   * @throws LuaError if no {@code pcall} in the script catches it
   */
  public Object call(LuaFunction function, Object... arguments) {
    ResourceMeter before = meter.start();
    try {
      return function.call(arguments);
    } catch (StackOverflowError _) {
      throw new LuaError(LuaString.of("stack overflow"));
    } catch (OutOfMemoryError _) {
      throw new LuaError(LuaString.of("not enough memory"));
    } finally {
      meter.end(before);
    }
  }

  /**
   * Sets the running script aside, so that other scripts can run in this environment while the host
   * has paused it. The host must run the returned action before the script continues.
   */
  public Runnable suspend() {
    Runnable resumeMeter = meter.suspend();
    Runnable resumeRandom = random.suspend();
    return () -> {
      resumeMeter.run();
      resumeRandom.run();
    };
  }

  /**
   * Sandboxes the environment as Redis does: all tables reachable from the globals become read-only
   * for scripts, and accessing an undefined global is an error. The host can still modify them.
   */
  public void freeze() {
    LuaTable metatable = new LuaTable();
    metatable.set(
        "__index",
        new JavaFunction(arguments -> {
          throw LuaError.here(
              "Script attempted to access nonexistent global variable '"
                  + LuaNumber.text(arguments[1])
                  + "'");
        }));
    globals.setMetatable(metatable);
    protect(globals);
    protect(stringMetatable);
  }

  private static void protect(LuaTable table) {
    if (table.isReadOnly()) {
      return;
    }
    table.setReadOnly(true);
    if (table.metatable() != null) {
      protect(table.metatable());
    }
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      if (table.valueOf(at) instanceof LuaTable inner) {
        protect(inner);
      }
    }
  }
}
