package io.vedette.lua.proof;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Applies calls to a {@link ValueFlow}, and records the commands and registered functions. */
final class CallFlow {
  /**
   * One use of {@code redis.register_function}.
   *
   * @param options the possible names and callbacks, among the other arguments
   * @param entry stands for the FCALL
   */
  record RegisteredFunction(
      Set<AbstractValue> options, AbstractFunction entry, AbstractTable keys) {}

  private final ValueFlow flow;
  private final Map<Object, RegisteredFunction> registeredBySite = new IdentityHashMap<>();
  private final List<RegisteredFunction> registered = new ArrayList<>();

  CallFlow(ValueFlow flow) {
    this.flow = flow;
  }

  List<RegisteredFunction> registered() {
    return registered;
  }

  /** Returns the results of a call at {@code site}, a node of the syntax tree. */
  ValueList call(
      AbstractFunction caller, Object site, Set<AbstractValue> callees, ValueList arguments) {
    ValueList results = ValueList.repeating(Set.of());
    for (AbstractValue callee : List.copyOf(callees)) {
      results =
          merge(
              results,
              switch (callee) {
                case AbstractFunction function -> flow.call(caller, function, arguments);
                case Builtin builtin -> callBuiltin(caller, site, builtin, arguments);
                case Operand.Unknown _ -> flow.call(caller, flow.unknownCode, arguments);
                case Operand _, AbstractTable _ -> ValueList.repeating(Set.of());
              });
    }
    return results;
  }

  private ValueList merge(ValueList one, ValueList other) {
    return new ValueList(
        IntStream.range(0, Math.max(one.head().size(), other.head().size()))
            .mapToObj(i -> flow.union(one.get(i), other.get(i)))
            .toList(),
        flow.union(one.tail(), other.tail()));
  }

  private ValueList callBuiltin(
      AbstractFunction caller, Object site, Builtin builtin, ValueList arguments) {
    Set<AbstractValue> first = arguments.get(0);
    ValueList unknown = ValueList.repeating(ValueFlow.UNKNOWN);
    return switch (builtin) {
      case REDIS, TABLE, INSPECT -> unknown;
      case UNPACK -> ValueList.repeating(flow.read(first, null));
      case PAIRS -> unknown.after(List.of(Set.of(Builtin.NEXT), first));
      case NEXT -> new ValueList(List.of(ValueFlow.UNKNOWN), flow.read(first, null));
      case PCALL ->
          merge(
              unknown,
              call(caller, site, first, arguments.skip(1)).after(List.of(ValueFlow.UNKNOWN)));
      case INSERT -> {
        flow.write(caller, first, null, flow.union(arguments.skip(1)));
        yield unknown;
      }
      case REMOVE -> {
        flow.write(caller, first, null, Set.of());
        yield ValueList.repeating(flow.read(first, null));
      }
      case CALL -> {
        recordCommand(caller, arguments);
        yield unknown;
      }
      case REGISTER_FUNCTION -> {
        register(site, arguments);
        yield unknown;
      }
    };
  }

  private void recordCommand(AbstractFunction caller, ValueList arguments) {
    boolean hasUnknownTail = !(operandOf(arguments.tail()) instanceof Operand.DeclaredKey);
    for (AbstractValue name : arguments.get(0)) {
      flow.spend(1 + arguments.head().size());
      ValueList named = arguments.skip(1).after(List.of(Set.of(name)));
      caller.commands.add(
          new CommandSite(named.head().stream().map(CallFlow::operandOf).toList(), hasUnknownTail));
    }
  }

  private static Operand operandOf(Set<AbstractValue> values) {
    if (values.isEmpty()) {
      // An argument that is nil or absent names no other key.
      return Operand.KEY;
    }
    return values.size() == 1 && values.iterator().next() instanceof Operand only
        ? only
        : Operand.UNKNOWN;
  }

  private void register(Object site, ValueList arguments) {
    RegisteredFunction function = registeredBySite.get(site);
    if (function == null) {
      function =
          new RegisteredFunction(
              new LinkedHashSet<>(), new AbstractFunction(null), flow.newKeysTable());
      registeredBySite.put(site, function);
      registered.add(function);
    }
    for (AbstractValue argument : flow.union(arguments)) {
      flow.add(
          function.options,
          argument instanceof AbstractTable named ? named.contents : Set.of(argument));
    }
    call(
        function.entry,
        site,
        function.options,
        new ValueList(List.of(Set.of(function.keys), ValueFlow.UNKNOWN), Set.of()));
  }
}
