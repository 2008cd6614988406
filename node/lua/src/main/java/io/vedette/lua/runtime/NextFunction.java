package io.vedette.lua.runtime;

/** Implements Lua's {@code next} function. */
public final class NextFunction extends LuaFunction {
  @Override
  public Object call(Object[] arguments) {
    LuaTable table = Arguments.table(arguments, 0);
    int position = table.positionOf(Calls.argument(arguments, 1));
    if (position < 0) {
      throw OperatorErrors.text("invalid key to 'next'");
    }
    int next = table.next(position);
    return next < 0 ? null : new Object[] {table.keyOf(next), table.valueOf(next)};
  }
}
