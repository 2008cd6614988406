package io.vedette.lua.runtime;

import java.util.Arrays;

/**
 * The hash part of a table. It places keys as C Lua 5.1 does (chained scatter with Brent's
 * variation, free nodes taken from the end), because scripts see the order in which {@code next}
 * visits them.
 */
public abstract class TableNodes {
  private static final Object[] NO_NODES = new Object[2];
  private static final int[] NO_CHAIN = {-1};

  /**
   * Node {@code i} has its key at {@code 2i} and its value at {@code 2i + 1}. The node count is a
   * power of two.
   */
  private Object[] nodes = NO_NODES;

  /** The next node in each collision chain, or -1. */
  private int[] chain = NO_CHAIN;

  /** All nodes from here on are taken. */
  private int lastFree;

  final int nodeCount() {
    return chain.length;
  }

  final boolean hasNoNodes() {
    return nodes == NO_NODES;
  }

  final Object keyAt(int node) {
    return nodes[2 * node];
  }

  final Object valueAt(int node) {
    return nodes[2 * node + 1];
  }

  final void setValueAt(int node, Object value) {
    nodes[2 * node + 1] = value;
  }

  /** Looks up a string key, with a fast path for an identical object. */
  public final Object get(LuaString key) {
    Object[] nodes = this.nodes;
    int node = key.hashCode() & (chain.length - 1);
    do {
      Object candidate = nodes[2 * node];
      if (candidate == key || candidate instanceof LuaString string && string.same(key)) {
        return nodes[2 * node + 1];
      }
      node = chain[node];
    } while (node >= 0);
    return null;
  }

  final Object getNode(Object key) {
    int node = find(key);
    return node < 0 ? null : nodes[2 * node + 1];
  }

  final Object getNode(double key) {
    if (nodes == NO_NODES) {
      return null;
    }
    int node = mainPosition(key);
    do {
      if (nodes[2 * node] instanceof Double number && number == key) {
        return nodes[2 * node + 1];
      }
      node = chain[node];
    } while (node >= 0);
    return null;
  }

  /** Returns a key's node, even if its value is nil; -1 if there is none. */
  final int find(Object key) {
    int node = mainPosition(key);
    do {
      Object candidate = nodes[2 * node];
      if (candidate == key || candidate != null && sameKey(candidate, key)) {
        return node;
      }
      node = chain[node];
    } while (node >= 0);
    return -1;
  }

  private static boolean sameKey(Object a, Object b) {
    if (a instanceof LuaString string) {
      return b instanceof LuaString other && string.same(other);
    }
    if (a instanceof Double number) {
      return b instanceof Double other && number.doubleValue() == other.doubleValue();
    }
    return a instanceof Boolean && a.equals(b);
  }

  private int mainPosition(Object key) {
    int size = chain.length;
    if (key instanceof LuaString string) {
      return string.hashCode() & (size - 1);
    }
    if (key instanceof Double number) {
      return mainPosition(number.doubleValue());
    }
    if (key instanceof Boolean bool) {
      return (bool ? 1 : 0) & (size - 1);
    }
    return Integer.remainderUnsigned(System.identityHashCode(key), (size - 1) | 1);
  }

  private int mainPosition(double key) {
    if (key == 0) {
      return 0;
    }
    long bits = Double.doubleToRawLongBits(key);
    return Integer.remainderUnsigned((int) bits + (int) (bits >>> 32), (chain.length - 1) | 1);
  }

  /**
   * Inserts a key that is not in the table yet.
   *
   * @return false if no node is free, so that the table must be rehashed
   */
  final boolean insert(Object key, Object value) {
    int main = mainPosition(key);
    if (nodes == NO_NODES) {
      return false;
    }
    if (nodes[2 * main + 1] != null) {
      int free = takeFree();
      if (free < 0) {
        return false;
      }
      int owner = mainPosition(nodes[2 * main]);
      if (owner == main) {
        chain[free] = chain[main];
        chain[main] = free;
        main = free;
      } else {
        // The colliding node belongs to another chain. Move it, and give its place to the new key.
        while (chain[owner] != main) {
          owner = chain[owner];
        }
        chain[owner] = free;
        chain[free] = chain[main];
        nodes[2 * free] = nodes[2 * main];
        nodes[2 * free + 1] = nodes[2 * main + 1];
        chain[main] = -1;
      }
    }
    nodes[2 * main] = key;
    nodes[2 * main + 1] = value;
    return true;
  }

  private int takeFree() {
    while (lastFree > 0) {
      lastFree--;
      if (nodes[2 * lastFree] == null) {
        return lastFree;
      }
    }
    return -1;
  }

  /** Allocates at least this many empty nodes and returns the previous ones. */
  final Object[] replaceNodes(int atLeast) {
    Object[] before = nodes;
    if (atLeast == 0) {
      nodes = NO_NODES;
      chain = NO_CHAIN;
      lastFree = 0;
    } else {
      int size = atLeast == 1 ? 1 : Integer.highestOneBit(atLeast - 1) << 1;
      nodes = new Object[2 * size];
      chain = new int[size];
      Arrays.fill(chain, -1);
      lastFree = size;
    }
    return before;
  }
}
