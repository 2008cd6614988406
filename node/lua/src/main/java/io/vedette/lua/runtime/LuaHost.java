package io.vedette.lua.runtime;

/**
 * The limits and callbacks that the embedding application provides to a Lua environment. All
 * methods are called on the script's thread.
 */
public interface LuaHost {
  /**
   * Called at short intervals while a script runs, about every hundred thousand steps. It may pause
   * the script (yield a continuation: no frame of this package pins it), or end it by an exception
   * that is no {@link LuaError}: no {@code pcall} catches that.
   */
  void onInterval();

  /** How much a running script may hold before it gets the error "not enough memory". */
  default long memoryLimitBytes() {
    return Runtime.getRuntime().maxMemory() / 4;
  }

  /**
   * How much of the thread's stack scripts may take, before they get the error "stack overflow".
   * What the host's functions need must be left beyond it. A simple function takes about 400 bytes.
   */
  default int stackLimitBytes() {
    return ScriptMemoryLimit.threadStackBytes() / 5 * 2;
  }
}
