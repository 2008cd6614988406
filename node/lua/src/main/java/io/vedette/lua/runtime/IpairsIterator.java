package io.vedette.lua.runtime;

/** The iterator function that {@code ipairs} returns. */
public final class IpairsIterator extends LuaFunction {
  @Override
  public Object call(Object[] arguments) {
    int index = Arguments.integer(arguments, 1) + 1;
    Object value = Arguments.table(arguments, 0).get(index);
    return value == null ? NOTHING : new Object[] {(double) index, value};
  }
}
