package io.vedette.lua.runtime;

/**
 * The limits and callbacks that the embedding application provides to a Lua environment. All
 * methods are called on the script's thread.
 */
public interface LuaHost {
  /**
   * Called about every 100,000 steps of a script. It may pause the script by yielding a
   * continuation, which no frame of this package pins. It may abort the script with any exception
   * other than {@link LuaError}; {@code pcall} does not catch those.
   */
  void onInterval();

  /**
   * Returns the live memory above which a script fails with "not enough memory". Called at most
   * once per script.
   */
  default long memoryLimitBytes() {
    return Runtime.getRuntime().maxMemory() / 4;
  }

  /**
   * Returns the stack usage above which a script fails with "stack overflow". It must leave room
   * for host functions. A simple Lua function uses about 400 bytes.
   */
  default int stackLimitBytes() {
    return ScriptMemoryLimit.threadStackBytes() / 5 * 2;
  }
}
