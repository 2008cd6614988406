package io.vedette.lua.compile;

import io.vedette.lua.runtime.LuaFunction;
import java.lang.invoke.MethodHandles;

/**
 * Loads the class of a compiled chunk. The class's static initializer fetches its constants from
 * here and passes back the chunk's main function. This class is public only for that generated
 * code.
 */
public final class ChunkLoading {
  private static final ThreadLocal<ChunkLoading> CURRENT = new ThreadLocal<>();

  private final Object[] constants;
  private LuaFunction function;

  private ChunkLoading(Object[] constants) {
    this.constants = constants;
  }

  static LuaFunction load(byte[] classFile, Object[] constants) {
    ChunkLoading loading = new ChunkLoading(constants);
    CURRENT.set(loading);
    try {
      MethodHandles.lookup().defineHiddenClass(classFile, true);
      return loading.function;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    } finally {
      CURRENT.remove();
    }
  }

  public static Object[] constants() {
    return CURRENT.get().constants;
  }

  public static void loaded(LuaFunction function) {
    CURRENT.get().function = function;
  }
}
