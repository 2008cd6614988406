package io.vedette.store.type.stream.group;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A small collection of uniquely named items, sorted by the bytes of their names. */
final class SortedNames<T extends SortedNames.Named> {
  /** An item with an immutable name. */
  interface Named {
    byte[] name();
  }

  private final List<T> sorted;

  SortedNames() {
    this(0);
  }

  /**
   * @param room the initial capacity
   */
  SortedNames(int room) {
    sorted = new ArrayList<>(room);
  }

  int size() {
    return sorted.size();
  }

  /** Returns the sorted items. The list must not be modified. */
  List<T> all() {
    return sorted;
  }

  /** Returns the item with this name, or null. */
  T get(byte[] bytes, int offset, int length) {
    int index = find(bytes, offset, length);
    return index < 0 ? null : sorted.get(index);
  }

  /** Adds an item; returns false if its name is taken. */
  boolean add(T named) {
    int index = find(named.name(), 0, named.name().length);
    if (index >= 0) {
      return false;
    }
    sorted.add(-index - 1, named);
    return true;
  }

  /** Removes an item, which must be present. */
  void remove(T named) {
    sorted.remove(find(named.name(), 0, named.name().length));
  }

  /** Returns the index of a name, or a negative number that encodes its insertion point. */
  private int find(byte[] bytes, int offset, int length) {
    int low = 0;
    int high = sorted.size() - 1;
    while (low <= high) {
      int middle = low + high >>> 1;
      byte[] there = sorted.get(middle).name();
      int order = Arrays.compareUnsigned(there, 0, there.length, bytes, offset, offset + length);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }
}
