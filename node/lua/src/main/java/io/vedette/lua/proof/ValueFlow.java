package io.vedette.lua.proof;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds the values that each variable, table and function of a chunk can have, regardless of the
 * control flow. The sets only grow, so repeated passes over the code reach a fixed point.
 */
final class ValueFlow {
  /** Ends an analysis that cannot see all commands, or that takes too long. */
  static final class Unprovable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unprovable() {
      super(null, null, false, false);
    }
  }

  static final Set<AbstractValue> UNKNOWN = Set.of(Operand.UNKNOWN);

  /** Bounds the analysis, which runs on an event loop. */
  private static final int MAX_STEPS = 500_000;

  /** Stands for the code behind an unknown value, which may call every escaped function. */
  final AbstractFunction unknownCode = new AbstractFunction(null);

  /** The functions by {@link FunctionBody#number}, starting with the chunk. */
  final List<AbstractFunction> functions;

  /** {@code ARGV}. It has no {@link AbstractTable#elements} unless the script may change it. */
  final AbstractTable clientArguments = new AbstractTable(null);

  final boolean isLibrary;

  private final Map<Local, Set<AbstractValue>> variables = new IdentityHashMap<>();
  private final Set<AbstractValue> escaped = new LinkedHashSet<>();

  /**
   * The functions that may run while a library loads. Their variables and tables outlive a call.
   */
  private final Set<AbstractFunction> loaders = new LinkedHashSet<>();

  private boolean hasGrown;
  private int steps;

  ValueFlow(List<FunctionBody> bodies, boolean isLibrary) {
    this.functions = bodies.stream().map(AbstractFunction::new).toList();
    this.isLibrary = isLibrary;
    clientArguments.contents.add(Operand.UNKNOWN);
  }

  /** Repeats a pass over the code until it finds nothing new. */
  void solve(Runnable pass) {
    do {
      hasGrown = false;
      pass.run();
      List.copyOf(escaped).forEach(this::exposeToUnknownCode);
      if (isLibrary) {
        add(loaders, functions.getFirst().reachable());
      }
    } while (hasGrown);
  }

  void spend(int count) {
    steps += count;
    if (steps > MAX_STEPS) {
      throw new Unprovable();
    }
  }

  <T> void add(Set<T> target, Set<T> values) {
    spend(1 + values.size());
    hasGrown |= target.addAll(values);
  }

  Set<AbstractValue> union(Set<AbstractValue> one, Set<AbstractValue> other) {
    return union(new ValueList(List.of(one), other));
  }

  Set<AbstractValue> union(ValueList list) {
    Set<AbstractValue> all = new LinkedHashSet<>();
    for (int i = 0; i <= list.head().size(); i++) {
      spend(1 + list.get(i).size());
      all.addAll(list.get(i));
    }
    return all;
  }

  Set<AbstractValue> variable(Local local) {
    return variables.computeIfAbsent(local, _ -> new LinkedHashSet<>());
  }

  void declare(List<Local> locals, ValueList values) {
    for (int i = 0; i < locals.size(); i++) {
      add(variable(locals.get(i)), values.get(i));
    }
  }

  void assign(AbstractFunction writer, Local local, Set<AbstractValue> values) {
    AbstractFunction owner = functions.get(local.owner.number);
    add(variable(local), owner == writer ? values : retained(writer, owner, values));
  }

  /** A key that a library keeps from one call is not a declared key of the next. */
  private Set<AbstractValue> retained(
      AbstractFunction writer, AbstractFunction owner, Set<AbstractValue> values) {
    if (writer == functions.getFirst() || !loaders.contains(owner)) {
      return values;
    }
    escape(values);
    return UNKNOWN;
  }

  AbstractTable newKeysTable() {
    AbstractTable keys = new AbstractTable(null);
    initialize(keys, null, Set.of(Operand.KEY));
    return keys;
  }

  /** Returns the values of tables at an index, which is a Lua constant, or null for any. */
  Set<AbstractValue> read(Set<AbstractValue> tables, Object index) {
    List<Set<AbstractValue>> found = tables.stream().map(each -> readOne(each, index)).toList();
    return union(new ValueList(found, Set.of()));
  }

  private Set<AbstractValue> readOne(AbstractValue object, Object index) {
    if (object == clientArguments
        && index instanceof Double number
        && number == number.intValue()) {
      return union(Set.of(new Operand.ClientArgument(number.intValue())), clientArguments.elements);
    }
    return switch (object) {
      case AbstractTable table when index instanceof LuaString name ->
          union(table.field(name.toString()), table.elements);
      case AbstractTable table -> table.contents;
      case Builtin library when index instanceof LuaString name ->
          Set.of(library.field(name.toString()));
      default -> {
        escape(Set.of(object));
        yield UNKNOWN;
      }
    };
  }

  /** Stores values in existing tables, at an index as for {@link #read}. */
  void write(
      AbstractFunction writer, Set<AbstractValue> tables, Object index, Set<AbstractValue> values) {
    for (AbstractValue object : List.copyOf(tables)) {
      if (object instanceof AbstractTable table) {
        initialize(table, index, retained(writer, table.creator, values));
      } else {
        escape(values);
      }
      if (object == clientArguments) {
        // The other arguments may have changed their positions.
        add(clientArguments.elements, UNKNOWN);
      }
    }
  }

  void initialize(AbstractTable table, Object index, Set<AbstractValue> values) {
    add(index instanceof LuaString name ? table.field(name.toString()) : table.elements, values);
    add(table.contents, values);
  }

  /** Records a call, and returns its results. */
  ValueList call(AbstractFunction caller, AbstractFunction callee, ValueList arguments) {
    add(caller.callees, Set.of(callee));
    if (callee == unknownCode) {
      escape(union(arguments));
      return ValueList.repeating(UNKNOWN);
    }
    FunctionBody body = callee.body;
    declare(body.parameters, arguments);
    if (body.isVararg) {
      add(callee.varargs, union(arguments.skip(body.parameters.size())));
      if (!body.usesVarargs) {
        escape(callee.varargs);
        add(variable(body.argumentTable), UNKNOWN);
      }
    }
    return new ValueList(List.of(callee.firstResult), callee.otherResults);
  }

  /** Records that values reach a place where the analysis does not follow them. */
  void escape(Set<AbstractValue> values) {
    spend(1 + values.size());
    for (AbstractValue value : values) {
      if (value instanceof Builtin builtin && builtin.leadsToCommands()) {
        throw new Unprovable();
      }
      hasGrown |= !(value instanceof Operand) && escaped.add(value);
    }
  }

  private void exposeToUnknownCode(AbstractValue value) {
    if (value instanceof AbstractTable table) {
      initialize(table, null, UNKNOWN);
      escape(table.contents);
    } else if (value instanceof AbstractFunction function) {
      escape(union(call(unknownCode, function, ValueList.repeating(UNKNOWN))));
    }
  }
}
