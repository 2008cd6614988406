package io.vedette.lua.proof;

import io.vedette.lua.syntax.FunctionBody;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Stands for all closures of one function, and is a node of the call graph. */
final class AbstractFunction implements AbstractValue {
  /** Null for a caller outside the source, such as FCALL. */
  final FunctionBody body;

  final Set<AbstractValue> varargs = new LinkedHashSet<>();
  final Set<AbstractValue> firstResult = new LinkedHashSet<>();
  final Set<AbstractValue> otherResults = new LinkedHashSet<>();
  final Set<AbstractFunction> callees = new LinkedHashSet<>();

  /** The commands that the function runs itself. */
  final Set<CommandSite> commands = new LinkedHashSet<>();

  AbstractFunction(FunctionBody body) {
    this.body = body;
  }

  /** Returns this function and those that it may call, directly or not. */
  Set<AbstractFunction> reachable() {
    Set<AbstractFunction> found = new LinkedHashSet<>();
    ArrayDeque<AbstractFunction> pending = new ArrayDeque<>(List.of(this));
    while (!pending.isEmpty()) {
      AbstractFunction next = pending.remove();
      if (found.add(next)) {
        pending.addAll(next.callees);
      }
    }
    return found;
  }

  List<CommandSite> reachableCommands() {
    return reachable().stream().flatMap(each -> each.commands.stream()).distinct().toList();
  }
}
