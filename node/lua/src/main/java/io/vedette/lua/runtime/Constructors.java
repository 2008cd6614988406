package io.vedette.lua.runtime;

/** Runtime support for table constructors in compiled code. */
public final class Constructors {
  private static final LuaString N = LuaString.of("n");

  private Constructors() {}

  /** Adds all results of a call from an index on. */
  public static void append(LuaTable table, int from, Object results) {
    Object[] values = LuaFunction.all(results);
    table.ensureArray(from - 1 + values.length);
    for (int i = 0; i < values.length; i++) {
      table.set(from + i, values[i]);
    }
  }

  /** Creates the implicit {@code arg} table of a vararg function. */
  public static LuaTable arguments(Object[] varargs) {
    LuaTable table = new LuaTable(varargs.length, 1);
    for (int i = 0; i < varargs.length; i++) {
      table.set(i + 1, varargs[i]);
    }
    table.set(N, (double) varargs.length);
    return table;
  }
}
