package io.vedette.store.type.set;

import io.vedette.store.command.WorkingMemory;
import io.vedette.store.keyspace.value.PackedLimits;
import java.util.Arrays;
import java.util.Collections;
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
    smallest.whileTrue((bytes, at, length) -> {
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
    first.forEach((bytes, at, length) -> {
      for (SetValue other : others) {
        if (other.contains(bytes, at, length)) {
          return;
        }
      }
      visitor.member(bytes, at, length);
    });
  }

  /** Counts the members that only the first set has, up to a limit. */
  static long diffSize(List<SetValue> sets, long limit) {
    SetValue first = sets.getFirst();
    List<SetValue> others = sets.subList(1, sets.size()).stream().filter(Objects::nonNull).toList();
    long[] count = new long[1];
    if (first != null && !others.contains(first)) {
      first.whileTrue((bytes, at, length) -> {
        for (SetValue other : others) {
          if (other.contains(bytes, at, length)) {
            return true;
          }
        }
        return ++count[0] < limit;
      });
    }
    return count[0];
  }

  /** Counts the members that any set has, up to a limit. The largest set is not visited. */
  static long unionSize(
      PackedLimits limits, List<SetValue> sets, long limit, WorkingMemory memory) {
    List<SetValue> existing = sets.stream().filter(Objects::nonNull).toList();
    if (existing.isEmpty()) {
      return 0;
    }
    SetValue largest = Collections.max(existing, Comparator.comparingLong(SetValue::elements));
    SetValue rest = new SetValue();
    for (SetValue set : existing) {
      if (set != largest && largest.elements() + rest.elements() < limit) {
        set.whileTrue((bytes, at, length) -> {
          if (!largest.contains(bytes, at, length) && rest.add(limits, bytes, at, length)) {
            memory.addElement(length);
          }
          return largest.elements() + rest.elements() < limit;
        });
      }
    }
    return Math.min(limit, largest.elements() + rest.elements());
  }

  static SetValue union(PackedLimits limits, List<SetValue> sets, WorkingMemory memory) {
    long members = 0;
    for (SetValue set : sets) {
      members = set == null || !set.isConverted() ? members : Math.max(members, set.elements());
    }
    memory.add(members * Long.BYTES);
    SetValue all = SetValue.expecting(limits, members, true);
    for (SetValue set : sets) {
      if (set != null) {
        all.addAll(limits, set, memory::addElement);
      }
    }
    return all;
  }
}
