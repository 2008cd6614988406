package io.vedette.lua.library;

import io.vedette.lua.runtime.Comparisons;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaTable;

/**
 * Implements {@code table.sort} with exactly the comparisons of C Lua's quicksort. Scripts can
 * observe the order of equal elements and the errors caused by an inconsistent comparator.
 */
final class Sort {
  private final LuaTable table;
  private final LuaFunction order;

  /**
   * @param order the comparator; null for the {@code <} operator
   */
  Sort(LuaTable table, LuaFunction order) {
    this.table = table;
    this.order = order;
  }

  private boolean less(Object a, Object b) {
    return order == null
        ? Comparisons.less(a, b)
        : Comparisons.isTrue(LuaFunction.first(order.call(a, b)));
  }

  private void swap(int i, int j) {
    Object kept = table.get(i);
    table.set(i, table.get(j));
    table.set(j, kept);
  }

  private void order(int lower, int upper) {
    if (less(table.get(upper), table.get(lower))) {
      swap(lower, upper);
    }
  }

  void sort(int first, int last) {
    int from = first;
    int to = last;
    while (from < to) {
      order(from, to);
      if (to - from == 1) {
        return;
      }
      int middle = (from + to) / 2;
      if (less(table.get(middle), table.get(from))) {
        swap(middle, from);
      } else {
        order(middle, to);
      }
      if (to - from == 2) {
        return;
      }
      Object pivot = table.get(middle);
      swap(middle, to - 1);
      int border = partition(from, to, pivot);
      swap(to - 1, border);
      // Recurse into the smaller partition; the next iteration sorts the larger one.
      if (border - from < to - border) {
        sort(from, border - 1);
        from = border + 1;
      } else {
        sort(border + 1, to);
        to = border - 1;
      }
    }
  }

  private int partition(int from, int to, Object pivot) {
    int up = from;
    int down = to - 1;
    while (true) {
      while (less(table.get(++up), pivot)) {
        if (up > to) {
          throw LuaError.here("invalid order function for sorting");
        }
      }
      while (less(pivot, table.get(--down))) {
        if (down < from) {
          throw LuaError.here("invalid order function for sorting");
        }
      }
      if (down < up) {
        return up;
      }
      swap(up, down);
    }
  }
}
