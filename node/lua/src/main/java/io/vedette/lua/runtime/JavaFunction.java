package io.vedette.lua.runtime;

/**
 * A Lua function implemented in Java. Every call goes through {@link #call(Object[])}, which lets
 * error reporting recognize the stack level as non-Lua code.
 */
public final class JavaFunction extends LuaFunction {
  /** The function's implementation. It raises Lua errors by throwing {@link LuaError}. */
  @FunctionalInterface
  public interface Body {
    Object call(Object[] args);
  }

  private final Body body;
  private final LuaFunction unusedResults;

  public JavaFunction(Body body) {
    this.body = body;
    this.unusedResults = this;
  }

  /** Creates a function that has another implementation for calls that are statements. */
  public JavaFunction(Body body, Body withUnusedResults) {
    this.body = body;
    this.unusedResults = new JavaFunction(withUnusedResults);
  }

  @Override
  public LuaFunction withUnusedResults() {
    return unusedResults;
  }

  @Override
  public Object call(Object[] args) {
    return body.call(args);
  }
}
