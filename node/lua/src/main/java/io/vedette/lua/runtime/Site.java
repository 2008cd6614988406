package io.vedette.lua.runtime;

/**
 * An operation in a compiled function that can fail.
 *
 * @param line the source line
 * @param names each operand's name for errors, such as {@code local 'x'}; null if unnamed
 * @param tailCall whether the operation is a tail call
 */
public record Site(int line, String[] names, boolean tailCall) {
  static final Site NONE = new Site(-1, new String[0], false);

  public String name(int operand) {
    return operand < names.length ? names[operand] : null;
  }
}
