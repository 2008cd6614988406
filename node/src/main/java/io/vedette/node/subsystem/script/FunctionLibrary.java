package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.store.script.ScriptFlag;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A library that has been loaded.
 *
 * @param functions by their names, in the order in which they were registered
 */
record FunctionLibrary(String name, byte[] source, Map<String, Function> functions) {
  /**
   * A function that FCALL finds.
   *
   * @param description null if it has none
   */
  record Function(String name, byte[] description, Set<ScriptFlag> flags, LuaFunction body)
      implements ScriptRunner.Callee {
    @Override
    public boolean isEval() {
      return false;
    }
  }

  FunctionLibrary(String name, byte[] source) {
    this(name, source, new LinkedHashMap<>());
  }
}
