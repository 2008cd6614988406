package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaError;

/** Aborts the running script. Lua code cannot catch it. */
final class ScriptKilled extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Ends a script whose transaction has been aborted. No client gets this error. */
  static final String ABORTED = "ERR the transaction was aborted";

  /** The corresponding Lua error, with the script's position. */
  private final transient LuaError error;

  ScriptKilled(String text) {
    super(text, null, false, false);
    this.error = RedisLibrary.raised(text);
  }

  LuaError error() {
    return error;
  }
}
