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

  /** Reading the clock takes longer than most library functions. */
  private static final int LIBRARY_CALLS_PER_CHECK = 128;

  /** A command takes longer than reading the clock, and some take seconds. */
  private static final int COMMANDS_PER_CHECK = 16;

  private final Body body;
  private final LuaFunction unusedResults;
  private final int callsPerCheck;
  private int uncheckedCalls;

  public JavaFunction(Body body) {
    this(body, null, LIBRARY_CALLS_PER_CHECK);
  }

  /**
   * Creates a function that runs commands, with another implementation for calls that are
   * statements.
   */
  public JavaFunction(Body body, Body withUnusedResults) {
    this(body, new JavaFunction(withUnusedResults, null, COMMANDS_PER_CHECK), COMMANDS_PER_CHECK);
  }

  private JavaFunction(Body body, LuaFunction unusedResults, int callsPerCheck) {
    this.body = body;
    this.unusedResults = unusedResults == null ? this : unusedResults;
    this.callsPerCheck = callsPerCheck;
  }

  @Override
  public LuaFunction withUnusedResults() {
    return unusedResults;
  }

  @Override
  public Object call(Object[] args) {
    if (++uncheckedCalls >= callsPerCheck) {
      uncheckedCalls = ResourceMeter.checkTime() ? 0 : callsPerCheck;
    }
    return body.call(args);
  }
}
