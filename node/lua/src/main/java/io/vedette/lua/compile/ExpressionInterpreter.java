package io.vedette.lua.compile;

import io.vedette.lua.runtime.Access;
import io.vedette.lua.runtime.Arithmetic;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Comparisons;
import io.vedette.lua.runtime.Concatenation;
import io.vedette.lua.runtime.Constructors;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.Site;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates expressions during one run of a chunk without functions. It calls the same runtime
 * operations in the same order as the code of {@link Expressions}.
 */
final class ExpressionInterpreter {
  private final FunctionBody body;
  private final LuaTable globals;
  private final Object[] varargs;
  private final Map<Local, Object> locals = new IdentityHashMap<>();

  // The current operation. Its Site is built only if an error needs it.
  private int line;
  private Expression[] operands = {};
  private LuaString method;
  private boolean isTailCall;

  ExpressionInterpreter(FunctionBody body, LuaTable globals, Object[] varargs) {
    this.body = body;
    this.globals = globals;
    this.varargs = varargs;
  }

  /** Records the operation that follows, and the operands that its errors name. */
  void at(int ofLine, Expression... ofOperands) {
    line = ofLine;
    operands = ofOperands;
    method = null;
    isTailCall = false;
  }

  Site site() {
    String[] names =
        method != null
            ? new String[] {"method '" + method + "'"}
            : Arrays.stream(operands)
                .map(it -> ExpressionNames.of(it, body))
                .toArray(String[]::new);
    return new Site(line, names, isTailCall);
  }

  void store(Local local, Object value) {
    locals.put(local, value);
  }

  boolean isTrue(Expression condition) {
    return Comparisons.isTrue(value(condition));
  }

  Object value(Expression expression) {
    return switch (expression) {
      case Expression.Constant constant -> constant.value();
      case Expression.Variable variable -> locals.get(variable.local());
      case Expression.Global global -> {
        at(global.line());
        yield Access.get(globals, global.name());
      }
      case Expression.Index index -> {
        Object object = value(index.object());
        Object key = value(index.key());
        at(index.line(), index.object());
        yield Access.get(object, key);
      }
      case Expression.Call _, Expression.MethodCall _, Expression.Varargs _ ->
          LuaFunction.first(results(expression, false));
      case Expression.Single single -> value(single.inner());
      case Expression.Concatenation concatenation -> concatenate(concatenation);
      case Expression.Choice choice -> {
        Object left = value(choice.left());
        yield Comparisons.isTrue(left) == choice.isAnd() ? value(choice.right()) : left;
      }
      case Expression.Not not -> !isTrue(not.operand());
      case Expression.Comparison comparison -> compare(comparison);
      case Expression.Constructor constructor -> construct(constructor);
      case Expression.Length length -> Arithmetic.length(operand(length.operand(), length.line()));
      case Expression.Negation minus -> Arithmetic.negate(operand(minus.operand(), minus.line()));
      case Expression.Arithmetic arithmetic -> compute(arithmetic);
      case Expression.Closure _ -> throw new IllegalStateException("functions must be compiled");
    };
  }

  private Object operand(Expression operand, int ofLine) {
    Object value = value(operand);
    at(ofLine, operand);
    return value;
  }

  /** Evaluates a call that is a statement. */
  void discard(Expression expression) {
    if (expression instanceof Expression.Call call) {
      call(Calls.statementFunction(value(call.function())), call, false);
    } else {
      results(expression, false);
    }
  }

  private Object call(LuaFunction function, Expression.Call call, boolean isReturned) {
    Object[] arguments = list(call.arguments());
    at(call.line(), call.function());
    isTailCall = isReturned;
    return function.call(arguments);
  }

  /** Returns all values of an expression: one value as is, or any other number as an array. */
  Object results(Expression expression, boolean isReturned) {
    return switch (expression) {
      case Expression.Call call -> call(Calls.function(value(call.function())), call, isReturned);

      case Expression.MethodCall call -> {
        Object object = operand(call.object(), call.line());
        LuaFunction function = Access.method(object, call.name());
        Object[] arguments = Calls.append(new Object[] {object}, list(call.arguments()));
        at(call.line());
        method = call.name();
        isTailCall = isReturned;
        yield function.call(arguments);
      }
      case Expression.Varargs _ -> varargs;
      default -> value(expression);
    };
  }

  /** Returns one value for each expression, and all values of the last. */
  Object[] list(List<Expression> list) {
    boolean endsWithMany = !list.isEmpty() && list.getLast().isMultiple();
    Object[] values = values(list, list.size() - (endsWithMany ? 1 : 0));
    return endsWithMany ? Calls.append(values, results(list.getLast(), false)) : values;
  }

  private Object[] values(List<Expression> list, int count) {
    Object[] values = new Object[count];
    for (int i = 0; i < count; i++) {
      values[i] = value(list.get(i));
    }
    return values;
  }

  private Object concatenate(Expression.Concatenation concatenation) {
    List<Expression> parts = concatenation.operands();
    Object[] values = values(parts, parts.size());
    at(concatenation.line(), parts.toArray(new Expression[0]));
    return values.length == 2
        ? Concatenation.concat(values[0], values[1])
        : Concatenation.concat(values);
  }

  private Object compute(Expression.Arithmetic arithmetic) {
    Object left = value(arithmetic.left());
    Object right = value(arithmetic.right());
    at(arithmetic.line(), arithmetic.left(), arithmetic.right());
    return switch (arithmetic.operator()) {
      case ADD -> Arithmetic.add(left, right);
      case SUBTRACT -> Arithmetic.subtract(left, right);
      case MULTIPLY -> Arithmetic.multiply(left, right);
      case DIVIDE -> Arithmetic.divide(left, right);
      case MODULO -> Arithmetic.modulo(left, right);
      default -> Arithmetic.power(left, right);
    };
  }

  private boolean compare(Expression.Comparison comparison) {
    Object left = value(comparison.left());
    Object right = value(comparison.right());
    at(comparison.line());
    return switch (comparison.operator()) {
      case EQUAL -> Comparisons.equal(left, right);
      case NOT_EQUAL -> !Comparisons.equal(left, right);
      case LESS -> Comparisons.less(left, right);
      case LESS_EQUAL -> Comparisons.lessOrEqual(left, right);
      case GREATER -> Comparisons.greater(left, right);
      default -> Comparisons.greaterOrEqual(left, right);
    };
  }

  private LuaTable construct(Expression.Constructor constructor) {
    List<Expression.Item> items = constructor.items();
    boolean endsWithMany =
        !items.isEmpty() && items.getLast().key() == null && items.getLast().value().isMultiple();
    int positional = constructor.positional() - (endsWithMany ? 1 : 0);
    LuaTable table =
        new LuaTable(
            Expressions.roundSize(positional),
            Expressions.roundSize(items.size() - constructor.positional()));
    int index = 0;
    for (Expression.Item item : items) {
      if (item.key() != null) {
        Object key = value(item.key());
        Object value = value(item.value());
        at(constructor.line());
        Access.set(table, key, value);
      } else if (++index > positional) {
        Constructors.append(table, index, results(item.value(), false));
      } else {
        table.set(index, value(item.value()));
      }
    }
    return table;
  }
}
