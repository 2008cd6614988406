package io.vedette.lua.proof;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The possible arguments or results of a call.
 *
 * @param head the values at the first positions
 * @param tail the values at any later position
 */
record ValueList(List<Set<AbstractValue>> head, Set<AbstractValue> tail) {
  static ValueList repeating(Set<AbstractValue> values) {
    return new ValueList(List.of(), values);
  }

  Set<AbstractValue> get(int index) {
    return index < head.size() ? head.get(index) : tail;
  }

  ValueList skip(int count) {
    return new ValueList(head.subList(Math.min(count, head.size()), head.size()), tail);
  }

  ValueList after(List<Set<AbstractValue>> earlier) {
    return new ValueList(Stream.concat(earlier.stream(), head.stream()).toList(), tail);
  }
}
