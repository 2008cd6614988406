package io.vedette.lua.runtime;

/**
 * The limits and callbacks that the embedding application provides to a Lua environment. All
 * methods are called on the script's thread.
 */
public interface LuaHost {
  /** The result of {@link #checkPace}. */
  enum Pace {
    /** The host has only just started to measure the time. */
    UNKNOWN,
    FAST,
    INTERVAL_DUE
  }

  /**
   * Called about every 100,000 steps of a script, and when {@link #checkPace} asks for it. It may
   * pause the script by yielding a continuation, which no frame of this package pins. It may abort
   * the script with any exception other than {@link LuaError}; {@code pcall} does not catch those.
   */
  void onInterval();

  /**
   * Returns whether {@link #onInterval} is due because of the time that has passed. A step can take
   * any time, so this is called after some calls of Java functions, and before large
   * concatenations.
   */
  default Pace checkPace() {
    return Pace.FAST;
  }

  /**
   * Returns the live memory above which a script fails with "not enough memory". Called at most
   * once per script.
   */
  default long memoryLimitBytes() {
    return Runtime.getRuntime().maxMemory() / 4;
  }

  /**
   * Returns an upper bound of the heap that the running script's writes occupy. The host limits
   * that memory itself, so it does not count toward {@link #memoryLimitBytes}.
   */
  default long writtenBytes() {
    return 0;
  }

  /**
   * Returns the stack usage above which a script fails with "stack overflow". It must leave room
   * for host functions. A simple Lua function uses about 400 bytes.
   */
  default int stackLimitBytes() {
    return ScriptMemoryLimit.threadStackBytes() / 5 * 2;
  }
}
