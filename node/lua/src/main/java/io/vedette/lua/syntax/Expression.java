package io.vedette.lua.syntax;

import io.vedette.lua.runtime.LuaString;
import java.util.List;

/** An expression in the syntax tree. Line numbers are used in error messages. */
public sealed interface Expression {
  /** nil, a boolean, number or string. */
  record Constant(Object value) implements Expression {}

  record Variable(Local local) implements Expression {}

  record Global(LuaString name, int line) implements Expression {}

  record Index(Expression object, Expression key, int line) implements Expression {}

  record Call(Expression function, List<Expression> arguments, int line) implements Expression {}

  record MethodCall(Expression object, LuaString name, List<Expression> arguments, int line)
      implements Expression {}

  record Closure(FunctionBody body) implements Expression {}

  record Varargs() implements Expression {}

  /** A call or {@code ...} in parentheses, which truncate it to one value. */
  record Single(Expression inner) implements Expression {}

  record Arithmetic(Operator operator, Expression left, Expression right, int line)
      implements Expression {}

  record Comparison(Operator operator, Expression left, Expression right, int line)
      implements Expression {}

  /** A flattened chain such as {@code a .. b .. c}. */
  record Concatenation(List<Expression> operands, int line) implements Expression {}

  /** A short-circuit {@code and} or {@code or}. */
  record Choice(boolean isAnd, Expression left, Expression right) implements Expression {}

  record Not(Expression operand) implements Expression {}

  record Negation(Expression operand, int line) implements Expression {}

  record Length(Expression operand, int line) implements Expression {}

  /**
   * A table constructor.
   *
   * @param items all items in source order
   * @param positional the number of items without a key
   */
  record Constructor(List<Item> items, int positional, int line) implements Expression {}

  /** An item of a constructor; its key is null if it has none. */
  record Item(Expression key, Expression value) {}

  enum Operator {
    ADD,
    SUBTRACT,
    MULTIPLY,
    DIVIDE,
    MODULO,
    POWER,
    EQUAL,
    NOT_EQUAL,
    LESS,
    LESS_EQUAL,
    GREATER,
    GREATER_EQUAL
  }

  /** Whether the expression can produce any number of values, like a call or {@code ...}. */
  default boolean isMultiple() {
    return this instanceof Call || this instanceof MethodCall || this instanceof Varargs;
  }
}
