package io.vedette.lua.runtime;

/**
 * A function written in Lua. Each chunk is compiled to one subclass, whose methods dispatch on
 * {@link #id} to the code of the function.
 */
public abstract class Closure extends LuaFunction {
  /** Which of its chunk's functions this is. */
  public final int id;

  /** Variables of enclosing functions: a {@link Cell} for one that changes, else its value. */
  public final Object[] captured;

  protected Closure(int id, Object[] captured) {
    this.id = id;
    this.captured = captured;
  }
}
