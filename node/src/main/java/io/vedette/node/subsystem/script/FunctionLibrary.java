package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.store.script.ScriptFlag;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A loaded function library.
 *
 * @param functions its functions by name, in registration order
 */
record FunctionLibrary(String name, byte[] source, Map<String, Function> functions) {
  /**
   * A function that FCALL finds.
   *
   * @param description null if it has none
   * @param source the source of its library
   */
  record Function(
      String name, byte[] description, Set<ScriptFlag> flags, LuaFunction body, byte[] source)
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
