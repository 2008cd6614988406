package io.vedette.lua.compile;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Global;
import io.vedette.lua.syntax.Expression.Index;
import io.vedette.lua.syntax.Expression.Single;
import io.vedette.lua.syntax.Expression.Variable;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;

/** Derives the name that error messages use for an expression, such as {@code local 'x'}. */
final class ExpressionNames {
  private ExpressionNames() {}

  /** Returns a name such as {@code field 'x'}; null where C Lua has no name either. */
  static String of(Expression expression, FunctionBody body) {
    return switch (expression) {
      case Variable(Local local) ->
          (local.owner == body ? "local '" : "upvalue '") + local.name + "'";
      case Global(LuaString name, _) -> "global '" + name + "'";
      case Index(_, Constant(LuaString key), _) -> "field '" + key + "'";
      case Index _ -> "field '?'";
      case Single(Expression inner) -> of(inner, body);
      default -> null;
    };
  }
}
