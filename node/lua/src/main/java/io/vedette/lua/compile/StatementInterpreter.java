package io.vedette.lua.compile;

import io.vedette.lua.runtime.Access;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Iteration;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import io.vedette.lua.runtime.Site;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Statement;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Executes the statements of one run of a chunk without functions. */
final class StatementInterpreter {
  /** How a statement ends. */
  private enum Flow {
    NEXT,
    BREAK,
    RETURN
  }

  private final FunctionBody body;
  private final LuaTable globals;
  private final ResourceMeter meter;
  private final ExpressionInterpreter expressions;
  private Object results = LuaFunction.NOTHING;
  private long iterations;
  private long meterAtIteration = FunctionWriter.FIRST_TURNS;

  StatementInterpreter(FunctionBody body, LuaTable globals, ResourceMeter meter, Object[] varargs) {
    this.body = body;
    this.globals = globals;
    this.meter = meter;
    this.expressions = new ExpressionInterpreter(body, globals, varargs);
  }

  /** Runs the chunk and returns its results. */
  Object chunk() {
    meter.enter(FunctionWriter.frameBytes(body));
    block(body.block);
    meter.leave(FunctionWriter.frameBytes(body));
    return results;
  }

  Site site() {
    return expressions.site();
  }

  long iterations() {
    return iterations;
  }

  private Flow block(Statement.Block block) {
    Flow flow = Flow.NEXT;
    for (int i = 0; i < block.statements().size() && flow == Flow.NEXT; i++) {
      flow = execute(block.statements().get(i));
    }
    return flow;
  }

  private Flow execute(Statement statement) {
    return switch (statement) {
      case Statement.Declaration declaration -> {
        Object[] values = expressions.list(declaration.values());
        for (int i = 0; i < declaration.locals().size(); i++) {
          expressions.store(declaration.locals().get(i), Calls.argument(values, i));
        }
        yield Flow.NEXT;
      }
      case Statement.Assignment assignment -> assign(assignment);
      case Statement.CallStatement call -> {
        expressions.discard(call.call());
        yield Flow.NEXT;
      }
      case Statement.Block block -> block(block);
      case Statement.If branches -> choose(branches);
      case Statement.Return leave -> {
        List<Expression> values = leave.values();
        results =
            values.size() == 1
                ? expressions.results(values.getFirst(), true)
                : expressions.list(values);
        yield Flow.RETURN;
      }
      case Statement.Break _ -> Flow.BREAK;
      case Statement.While loop ->
          loop(loop.body(), loop.line(), () -> expressions.isTrue(loop.condition()));
      case Statement.Repeat loop -> {
        long before = iterations;
        yield loop(
            loop.body(),
            loop.line(),
            () -> iterations == before || !expressions.isTrue(loop.condition()));
      }
      case Statement.NumericFor loop -> count(loop);
      case Statement.GenericFor loop -> iterate(loop);
      case Statement.FunctionDeclaration _ ->
          throw new IllegalStateException("functions must be compiled");
    };
  }

  /** Evaluates all targets and values first, and then assigns from the last target to the first. */
  private Flow assign(Statement.Assignment assignment) {
    List<Expression> targets = assignment.targets();
    Object[] objects = new Object[targets.size()];
    Object[] keys = new Object[targets.size()];
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i) instanceof Expression.Index index) {
        objects[i] = expressions.value(index.object());
        keys[i] = expressions.value(index.key());
      }
    }
    Object[] values = expressions.list(assignment.values());
    for (int i = targets.size() - 1; i >= 0; i--) {
      Object value = Calls.argument(values, i);
      switch (targets.get(i)) {
        case Expression.Variable variable -> expressions.store(variable.local(), value);
        case Expression.Global global -> {
          expressions.at(assignment.line());
          Access.set(globals, global.name(), value);
        }
        case Expression.Index index -> {
          expressions.at(assignment.line(), index.object());
          Access.set(objects[i], keys[i], value);
        }
        default -> throw new IllegalArgumentException("not a target");
      }
    }
    return Flow.NEXT;
  }

  private Flow choose(Statement.If statement) {
    for (int i = 0; i < statement.branches().size(); i++) {
      if (i == statement.conditions().size() || expressions.isTrue(statement.conditions().get(i))) {
        return block(statement.branches().get(i));
      }
    }
    return Flow.NEXT;
  }

  private Flow loop(Statement.Block block, int line, BooleanSupplier advance) {
    while (advance.getAsBoolean()) {
      Flow flow = block(block);
      if (flow != Flow.NEXT) {
        return flow == Flow.BREAK ? Flow.NEXT : flow;
      }
      if (++iterations >= meterAtIteration) {
        expressions.at(line);
        meterAtIteration += meter.loop();
      }
    }
    return Flow.NEXT;
  }

  private Flow count(Statement.NumericFor loop) {
    Object firstValue = expressions.value(loop.first());
    Object limitValue = expressions.value(loop.limit());
    Object stepValue = loop.step() == null ? (Object) 1.0 : expressions.value(loop.step());
    expressions.at(loop.line());
    double first = Iteration.bound(firstValue, 0);
    double limit = Iteration.bound(limitValue, 1);
    double step = Iteration.bound(stepValue, 2);
    double[] index = {first - step};
    return loop(
        loop.body(),
        loop.line(),
        () -> {
          index[0] += step;
          expressions.store(loop.local(), index[0]);
          return Iteration.goesOn(index[0], limit, step);
        });
  }

  private Flow iterate(Statement.GenericFor loop) {
    Iteration iteration = Iteration.of(expressions.list(loop.iterator()));
    return loop(
        loop.body(),
        loop.line(),
        () -> {
          expressions.at(loop.line());
          boolean hasNext = iteration.advance();
          for (int i = 0; hasNext && i < loop.locals().size(); i++) {
            Object value =
                i == 0 ? iteration.first : i == 1 ? iteration.second : iteration.other(i);
            expressions.store(loop.locals().get(i), value);
          }
          return hasNext;
        });
  }
}
