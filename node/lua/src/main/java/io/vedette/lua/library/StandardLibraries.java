package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import java.util.function.BiFunction;

/** Installs all libraries in the globals of a Lua environment. */
public final class StandardLibraries {
  private StandardLibraries() {}

  /**
   * @param compiler makes a function of source text and a chunk's name
   */
  public static void install(
      LuaTable globals,
      LuaTable stringMetatable,
      ResourceMeter meter,
      RandomNumbers random,
      BiFunction<byte[], String, LuaFunction> compiler) {
    BaseLibrary.install(globals);
    ErrorFunctions.install(globals, meter);
    ChunkFunctions.install(globals, compiler);
    StringLibrary.install(globals, stringMetatable);
    TableLibrary.install(globals);
    MathLibrary.install(globals, random);
    CoroutineLibrary.install(globals, meter);
    JsonLibrary.install(globals);
    MessagePackLibrary.install(globals);
    StructLibrary.install(globals);
    BitLibrary.install(globals);
    LuaTable os = new LuaTable();
    globals.set("os", os);
    BaseLibrary.add(os, "clock", _ -> meter.cpuSeconds());
  }
}
