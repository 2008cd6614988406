package io.vedette.lua.runtime;

/**
 * A function that scripts can call, written in Lua or in Java.
 *
 * <p>Arguments and results are Lua values (see the package). A single result is returned as is, any
 * other number of results as an {@code Object[]}, and no result as {@link #NOTHING}. The receiver
 * must not modify argument or result arrays.
 *
 * <p>The overloads for few arguments avoid allocating an array. A function overrides those for
 * which it has a fast path.
 */
public abstract class LuaFunction {
  /** No arguments, or no results. */
  public static final Object[] NOTHING = {};

  public abstract Object call(Object[] args);

  public Object call() {
    return call(NOTHING);
  }

  public Object call(Object a) {
    return call(new Object[] {a});
  }

  public Object call(Object a, Object b) {
    return call(new Object[] {a, b});
  }

  public Object call(Object a, Object b, Object c) {
    return call(new Object[] {a, b, c});
  }

  /** Returns the function to call in place of this one if the results are discarded. */
  public LuaFunction withUnusedResults() {
    return this;
  }

  /** The first of a call's results, nil if there is none. */
  public static Object first(Object results) {
    if (results instanceof Object[] many) {
      return many.length == 0 ? null : many[0];
    }
    return results;
  }

  /** A call's results as an array. */
  public static Object[] all(Object results) {
    return results instanceof Object[] many ? many : new Object[] {results};
  }
}
