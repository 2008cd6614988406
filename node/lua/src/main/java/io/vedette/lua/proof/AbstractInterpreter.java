package io.vedette.lua.proof;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Arithmetic;
import io.vedette.lua.syntax.Expression.Call;
import io.vedette.lua.syntax.Expression.Choice;
import io.vedette.lua.syntax.Expression.Closure;
import io.vedette.lua.syntax.Expression.Comparison;
import io.vedette.lua.syntax.Expression.Concatenation;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Constructor;
import io.vedette.lua.syntax.Expression.Global;
import io.vedette.lua.syntax.Expression.Index;
import io.vedette.lua.syntax.Expression.Item;
import io.vedette.lua.syntax.Expression.Length;
import io.vedette.lua.syntax.Expression.MethodCall;
import io.vedette.lua.syntax.Expression.Negation;
import io.vedette.lua.syntax.Expression.Not;
import io.vedette.lua.syntax.Expression.Single;
import io.vedette.lua.syntax.Expression.Varargs;
import io.vedette.lua.syntax.Expression.Variable;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import io.vedette.lua.syntax.Statement;
import io.vedette.lua.syntax.Statement.Assignment;
import io.vedette.lua.syntax.Statement.Block;
import io.vedette.lua.syntax.Statement.Break;
import io.vedette.lua.syntax.Statement.CallStatement;
import io.vedette.lua.syntax.Statement.Declaration;
import io.vedette.lua.syntax.Statement.FunctionDeclaration;
import io.vedette.lua.syntax.Statement.GenericFor;
import io.vedette.lua.syntax.Statement.If;
import io.vedette.lua.syntax.Statement.NumericFor;
import io.vedette.lua.syntax.Statement.Repeat;
import io.vedette.lua.syntax.Statement.Return;
import io.vedette.lua.syntax.Statement.While;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies each statement of a chunk to a {@link ValueFlow}, as if every branch were taken. */
final class AbstractInterpreter {
  private final ValueFlow flow;
  private final CallFlow calls;
  private final AbstractTable keys;
  private final Map<Constructor, AbstractTable> tables = new IdentityHashMap<>();
  private AbstractFunction current;

  AbstractInterpreter(ValueFlow flow, CallFlow calls) {
    this.flow = flow;
    this.calls = calls;
    this.keys = flow.newKeysTable();
  }

  void runPass() {
    run(flow.functions.getFirst());
    // Callers usually follow their callees in the source, so this order needs the fewest passes.
    flow.functions.subList(1, flow.functions.size()).reversed().forEach(this::run);
  }

  private void run(AbstractFunction function) {
    current = function;
    function.commands.clear();
    execute(function.body.block);
  }

  private void execute(Statement statement) {
    flow.spend(1);
    switch (statement) {
      case Declaration(List<Local> locals, List<Expression> values) ->
          flow.declare(locals, evaluateAll(values));
      case FunctionDeclaration(Local local, FunctionBody body) ->
          flow.assign(current, local, closureOf(body));
      case Assignment assignment -> assign(assignment.targets(), evaluateAll(assignment.values()));
      case CallStatement(Expression call) -> evaluate(call);
      case Block(List<Statement> statements) -> statements.forEach(this::execute);
      case While(Expression condition, Block body, _) -> branch(List.of(condition), List.of(body));
      case Repeat(Block body, Expression condition, _) -> branch(List.of(condition), List.of(body));
      case If(List<Expression> conditions, List<Block> branches) -> branch(conditions, branches);
      case NumericFor loop -> {
        flow.assign(current, loop.local(), compute(loop.first(), loop.limit(), loop.step()));
        execute(loop.body());
      }
      case GenericFor loop -> iterate(loop);
      case Return(List<Expression> values) -> {
        ValueList results = evaluateAll(values);
        flow.add(current.firstResult, results.get(0));
        flow.add(current.otherResults, flow.union(results.skip(1)));
      }
      case Break _ -> {}
    }
  }

  private void branch(List<Expression> conditions, List<Block> branches) {
    conditions.forEach(this::evaluate);
    branches.forEach(this::execute);
  }

  private void iterate(GenericFor loop) {
    ValueList iterator = evaluateAll(loop.iterator());
    Set<AbstractValue> control =
        flow.union(iterator.get(2), flow.variable(loop.locals().getFirst()));
    ValueList arguments = new ValueList(List.of(iterator.get(1), control), Set.of());
    flow.declare(loop.locals(), calls.call(current, loop, iterator.get(0), arguments));
    execute(loop.body());
  }

  private void assign(List<Expression> targets, ValueList values) {
    for (int i = 0; i < targets.size(); i++) {
      switch (targets.get(i)) {
        case Variable(Local local) -> flow.assign(current, local, values.get(i));
        case Index(Expression table, Expression index, _) ->
            flow.write(current, evaluate(table), indexOf(index), values.get(i));
        default -> throw new ValueFlow.Unprovable();
      }
    }
  }

  /** Returns a constant index, or null. Any other escapes, because {@code next} can return it. */
  private Object indexOf(Expression index) {
    if (index instanceof Constant(Object value)) {
      return value;
    }
    flow.escape(evaluate(index));
    return null;
  }

  private ValueList evaluateAll(List<Expression> expressions) {
    if (expressions.isEmpty()) {
      return ValueList.repeating(Set.of());
    }
    List<Set<AbstractValue>> head =
        expressions.subList(0, expressions.size() - 1).stream().map(this::evaluate).toList();
    return expand(expressions.getLast()).after(head);
  }

  private ValueList expand(Expression expression) {
    return switch (expression) {
      case Varargs _ -> ValueList.repeating(current.varargs);
      case Call call ->
          calls.call(current, call, evaluate(call.function()), evaluateAll(call.arguments()));
      case MethodCall call -> {
        Set<AbstractValue> self = evaluate(call.object());
        yield calls.call(
            current,
            call,
            flow.read(self, call.name()),
            evaluateAll(call.arguments()).after(List.of(self)));
      }
      default -> new ValueList(List.of(evaluate(expression)), Set.of());
    };
  }

  private Set<AbstractValue> evaluate(Expression expression) {
    flow.spend(1);
    return switch (expression) {
      case null -> Set.of();
      case Constant(Object value) -> constant(value);
      case Variable(Local local) -> flow.variable(local);
      case Global(LuaString name, _) -> Set.of(global(name.toString()));
      case Index(Expression table, Expression index, _) ->
          flow.read(evaluate(table), indexOf(index));
      case Call _, MethodCall _, Varargs _ -> expand(expression).get(0);
      case Closure(FunctionBody body) -> closureOf(body);
      case Constructor constructor -> Set.of(construct(constructor));
      case Single(Expression inner) -> evaluate(inner);
      case Choice(boolean isAnd, Expression left, Expression right) -> {
        Set<AbstractValue> first = evaluate(left);
        yield isAnd ? evaluate(right) : flow.union(first, evaluate(right));
      }
      case Arithmetic(_, Expression left, Expression right, _) -> compute(left, right);
      case Comparison(_, Expression left, Expression right, _) -> compute(left, right);
      case Concatenation(List<Expression> operands, _) ->
          compute(operands.toArray(Expression[]::new));
      case Not(Expression operand) -> compute(operand);
      case Negation(Expression operand, _) -> compute(operand);
      case Length(Expression operand, _) -> compute(operand);
    };
  }

  /** Evaluates an operator. Its operands do not escape, because they have no metamethods. */
  private Set<AbstractValue> compute(Expression... operands) {
    for (Expression operand : operands) {
      evaluate(operand);
    }
    return ValueFlow.UNKNOWN;
  }

  private static Set<AbstractValue> constant(Object value) {
    return switch (value) {
      case null -> Set.of();
      case Boolean truth when !truth -> Set.of();
      case LuaString text -> Set.of(new Operand.Literal(text.toString()));
      case Double number when number > 0 && number == number.intValue() ->
          Set.of(new Operand.Literal(Integer.toString(number.intValue())));
      default -> ValueFlow.UNKNOWN;
    };
  }

  private AbstractValue global(String name) {
    if (!flow.isLibrary && name.equals("KEYS")) {
      return keys;
    }
    if (!flow.isLibrary && name.equals("ARGV")) {
      return flow.clientArguments;
    }
    return Builtin.global(name).orElseThrow(ValueFlow.Unprovable::new);
  }

  private Set<AbstractValue> closureOf(FunctionBody body) {
    return Set.of(flow.functions.get(body.number));
  }

  private AbstractTable construct(Constructor constructor) {
    AbstractTable table = tables.computeIfAbsent(constructor, _ -> new AbstractTable(current));
    for (Item item : constructor.items()) {
      flow.initialize(table, indexOf(item.key()), flow.union(expand(item.value())));
    }
    return table;
  }
}
