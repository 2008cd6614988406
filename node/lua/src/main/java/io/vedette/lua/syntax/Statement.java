package io.vedette.lua.syntax;

import java.util.List;

/** Statements of a syntax tree. */
public sealed interface Statement {
  record Declaration(List<Local> locals, List<Expression> values) implements Statement {}

  record FunctionDeclaration(Local local, FunctionBody body) implements Statement {}

  record Assignment(List<Expression> targets, List<Expression> values, int line)
      implements Statement {}

  record CallStatement(Expression call) implements Statement {}

  record Block(List<Statement> statements) implements Statement {}

  record While(Expression condition, Block body, int line) implements Statement {}

  /** A {@code repeat ... until} loop. Its condition can use the body's local variables. */
  record Repeat(Block body, Expression condition, int line) implements Statement {}

  /**
   * An {@code if} statement: one condition per branch, plus one more branch if there is an {@code
   * else}.
   */
  record If(List<Expression> conditions, List<Block> branches) implements Statement {}

  /** A numeric {@code for} loop. The step is null if none was given. */
  record NumericFor(
      Local local, Expression first, Expression limit, Expression step, Block body, int line)
      implements Statement {}

  record GenericFor(List<Local> locals, List<Expression> iterator, Block body, int line)
      implements Statement {}

  record Return(List<Expression> values) implements Statement {}

  record Break() implements Statement {}
}
