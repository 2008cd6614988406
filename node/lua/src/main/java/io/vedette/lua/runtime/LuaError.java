package io.vedette.lua.runtime;

/**
 * An error that Lua code can catch. It carries any Lua value, usually a string or table, and the
 * location of the innermost Lua code on the stack.
 */
public final class LuaError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Object value;
  private final String source;
  private final int line;

  /** Creates an error without a position prefix. */
  public LuaError(Object value) {
    this(value, SourceLocation.nearest());
  }

  private LuaError(Object value, SourceLocation where) {
    super(null, null, false, false);
    this.value = value;
    this.source = where.source();
    this.line = where.line();
  }

  /** Creates an error prefixed with the position of the calling Lua code. */
  public static LuaError here(String text) {
    SourceLocation where = SourceLocation.nearest();
    return new LuaError(LuaString.of(where.prefix() + text), where);
  }

  /** An error that was raised at a known place, such as a syntax error. */
  public static LuaError at(String source, int line, Object value) {
    return new LuaError(value, new SourceLocation(source, line));
  }

  public Object value() {
    return value;
  }

  /** The chunk's name as it was given to the compiler, or {@code =[C]} outside Lua code. */
  public String source() {
    return source;
  }

  /** Returns the line of the error; -1 outside Lua code. */
  public int line() {
    return line;
  }

  /** The value as text, one char for each byte. */
  @Override
  public String getMessage() {
    return value instanceof Double || value instanceof Boolean || value instanceof LuaString
        ? LuaNumber.text(value)
        : value == null ? "nil" : "(error object is a " + LuaType.of(value) + " value)";
  }
}
