package io.vedette.lua.syntax;

import io.vedette.lua.syntax.Expression.Arithmetic;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Length;
import io.vedette.lua.syntax.Expression.Negation;
import io.vedette.lua.syntax.Expression.Single;
import io.vedette.lua.syntax.Expression.Variable;
import java.util.ArrayList;
import java.util.List;

/**
 * Infers which local variables always hold numbers, so that they need no boxing. Arithmetic on two
 * numbers yields a number; on other operands, a metamethod can return anything.
 */
public final class NumericInference {
  private NumericInference() {}

  /** Assumes that all candidates are numeric, then removes violations until a fixed point. */
  static void infer(List<Local> locals) {
    List<Local> candidates = new ArrayList<>();
    for (Local local : locals) {
      local.numeric = !local.isShared() && !local.values.contains(null);
      if (local.numeric) {
        candidates.add(local);
      }
    }
    boolean changed;
    do {
      changed = false;
      for (Local local : candidates) {
        if (local.numeric && !local.values.stream().allMatch(NumericInference::isNumber)) {
          local.numeric = false;
          changed = true;
        }
      }
    } while (changed);
  }

  /** Returns whether an expression is guaranteed to be numeric. */
  public static boolean isNumber(Expression expression) {
    return switch (expression) {
      case Constant(Object value) -> value instanceof Double;
      case Variable(Local local) -> local.numeric;
      case Arithmetic(_, Expression left, Expression right, _) -> isNumber(left) && isNumber(right);
      case Negation(Expression operand, _) -> isNumber(operand);
      case Single(Expression inner) -> isNumber(inner);
      case Length _ -> true;
      default -> false;
    };
  }
}
