package io.vedette.store.type.set;

import io.vedette.store.keyspace.PackedLimits;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Intersection, union and difference of sets; null stands for a set that does not exist. */
final class SetAlgebra {
  private SetAlgebra() {}

  /**
   * Visits the members that all sets have, until the test is false.
   *
   * @param sets not empty
   */
  static void inter(List<SetValue> sets, SetValue.MemberTest test) {
    if (sets.contains(null)) {
      return;
    }
    SetValue[] bySize = sets.toArray(SetValue[]::new);
    Arrays.sort(bySize, Comparator.comparingLong(SetValue::elements));
    SetValue smallest = bySize[0];
    smallest.whileTrue(
        (bytes, at, length) -> {
          for (SetValue other : bySize) {
            if (other != smallest && !other.contains(bytes, at, length)) {
              return true;
            }
          }
          return test.test(bytes, at, length);
        });
  }

  /** Visits the members that the first set has and no other. */
  static void diff(List<SetValue> sets, SetValue.MemberVisitor visitor) {
    SetValue first = sets.getFirst();
    List<SetValue> others = sets.subList(1, sets.size()).stream().filter(Objects::nonNull).toList();
    if (first == null || others.contains(first)) {
      return;
    }
    long members = others.stream().mapToLong(SetValue::elements).sum();
    if (!first.isPacked() && members < first.elements() * others.size() / 2) {
      // It is faster to remove the few other members from a copy-on-write copy.
      SetValue rest = first.copy();
      others.forEach(other -> other.forEach(rest::remove));
      rest.forEach(visitor);
      return;
    }
    first.forEach(
        (bytes, at, length) -> {
          for (SetValue other : others) {
            if (other.contains(bytes, at, length)) {
              return;
            }
          }
          visitor.member(bytes, at, length);
        });
  }

  static SetValue union(PackedLimits limits, List<SetValue> sets) {
    long members = 0;
    for (SetValue set : sets) {
      members = set == null || set.isPacked() ? members : Math.max(members, set.elements());
    }
    SetValue all = SetValue.expecting(limits, members, true);
    for (SetValue set : sets) {
      if (set != null) {
        all.addAll(limits, set);
      }
    }
    return all;
  }
}
