package io.vedette.lua.compile;

import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Choice;
import io.vedette.lua.syntax.Expression.Comparison;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Not;
import io.vedette.lua.syntax.Expression.Operator;
import io.vedette.lua.syntax.NumericInference;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;

/** Compiles conditions directly to jumps, without creating boolean values. */
final class Conditions {
  private final Emitter out;
  private final Expressions expressions;

  Conditions(Emitter out, Expressions expressions) {
    this.out = out;
    this.expressions = expressions;
  }

  /** Jumps if the condition's truth value equals {@code when}; otherwise falls through. */
  void jump(Expression condition, boolean when, Label target) {
    switch (condition) {
      case Constant(Object value) -> {
        if ((value != null && !Boolean.FALSE.equals(value)) == when) {
          out.code.goto_(target);
        }
      }
      case Not(Expression operand) -> jump(operand, !when, target);
      case Choice(boolean isAnd, Expression left, Expression right) -> {
        if (isAnd == when) {
          // The jump needs both operands. If the left one short-circuits, skip the right one.
          Label behind = out.code.newLabel();
          jump(left, !when, behind);
          jump(right, when, target);
          out.code.labelBinding(behind);
        } else {
          jump(left, when, target);
          jump(right, when, target);
        }
      }
      case Comparison comparison -> compare(comparison, when, target);
      default -> {
        expressions.value(condition);
        out.call(Jvm.COMPARISONS, "isTrue", Jvm.OBJECT_TO_BOOL);
        out.code.branch(when ? Opcode.IFNE : Opcode.IFEQ, target);
      }
    }
  }

  private void compare(Comparison comparison, boolean when, Label target) {
    Expression left = comparison.left();
    Expression right = comparison.right();
    Operator operator = comparison.operator();
    boolean isEquality = operator == Operator.EQUAL || operator == Operator.NOT_EQUAL;
    boolean wanted = when == (operator != Operator.NOT_EQUAL);
    if (NumericInference.isNumber(left) && NumericInference.isNumber(right)) {
      expressions.number(left);
      expressions.number(right);
      compareReals(operator, when, target);
    } else if (isEquality && right instanceof Constant(Object value) && value == null) {
      expressions.value(left);
      out.code.branch(wanted ? Opcode.IFNULL : Opcode.IFNONNULL, target);
    } else {
      boolean leftIsReal = !isEquality && NumericInference.isNumber(left);
      boolean rightIsReal = NumericInference.isNumber(right);
      expressions.operand(left, leftIsReal);
      expressions.operand(right, rightIsReal);
      out.site(comparison.line());
      out.call(
          Jvm.COMPARISONS,
          switch (operator) {
            case EQUAL, NOT_EQUAL -> "equal";
            case LESS -> "less";
            case LESS_EQUAL -> "lessOrEqual";
            case GREATER -> "greater";
            default -> "greaterOrEqual";
          },
          Jvm.operands(Jvm.BOOL, leftIsReal, rightIsReal));
      out.code.branch(wanted ? Opcode.IFNE : Opcode.IFEQ, target);
    }
  }

  /** Chooses dcmpg or dcmpl so that every comparison with NaN is false. */
  private void compareReals(Operator operator, boolean when, Label target) {
    if (operator == Operator.LESS || operator == Operator.LESS_EQUAL) {
      out.code.dcmpg();
    } else {
      out.code.dcmpl();
    }
    out.code.branch(
        switch (operator) {
          case EQUAL -> when ? Opcode.IFEQ : Opcode.IFNE;
          case NOT_EQUAL -> when ? Opcode.IFNE : Opcode.IFEQ;
          case LESS -> when ? Opcode.IFLT : Opcode.IFGE;
          case LESS_EQUAL -> when ? Opcode.IFLE : Opcode.IFGT;
          case GREATER -> when ? Opcode.IFGT : Opcode.IFLE;
          default -> when ? Opcode.IFGE : Opcode.IFLT;
        },
        target);
  }
}
