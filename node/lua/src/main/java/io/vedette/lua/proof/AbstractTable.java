package io.vedette.lua.proof;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Stands for all tables that one constructor creates, or for a call's keys or arguments. */
final class AbstractTable implements AbstractValue {
  final AbstractFunction creator;

  /** The values stored under any index. */
  final Set<AbstractValue> contents = new LinkedHashSet<>();

  /** The values stored under an index that is not a constant string. */
  final Set<AbstractValue> elements = new LinkedHashSet<>();

  private final Map<String, Set<AbstractValue>> fields = new HashMap<>();

  AbstractTable(AbstractFunction creator) {
    this.creator = creator;
  }

  /** Returns the values stored under a constant string. */
  Set<AbstractValue> field(String name) {
    return fields.computeIfAbsent(name, _ -> new LinkedHashSet<>());
  }
}
