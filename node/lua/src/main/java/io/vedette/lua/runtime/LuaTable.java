package io.vedette.lua.runtime;

import java.util.Arrays;

/**
 * A Lua table. The methods for the host are raw: they ignore metatables and {@link #isReadOnly},
 * which restricts only scripts.
 */
public final class LuaTable extends TableNodes {
  private static final Object[] NO_ARRAY = {};
  private static final int MAX_NODES = 1 << 26;

  /** The array part, for keys from 1. It may contain nils. */
  private Object[] array;

  private LuaTable metatable;
  private boolean readOnly;

  public LuaTable() {
    array = NO_ARRAY;
  }

  /** Creates a table with the given capacities for the array and hash parts. */
  public LuaTable(int arraySize, int nodes) {
    array = arraySize == 0 ? NO_ARRAY : new Object[arraySize];
    if (nodes > 0) {
      replaceNodes(nodes);
    }
  }

  /** Creates a list that takes ownership of the array. */
  public static LuaTable ofList(Object... values) {
    LuaTable table = new LuaTable();
    table.array = values;
    return table;
  }

  /** Replaces the content with a list, and takes ownership of the array. */
  public void become(Object[] values) {
    array = values;
    metatable = null;
    if (!hasNoNodes()) {
      replaceNodes(0);
    }
  }

  public LuaTable metatable() {
    return metatable;
  }

  public void setMetatable(LuaTable metatable) {
    this.metatable = metatable;
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  /** From now on scripts get an error when they try to change the table. */
  public void setReadOnly(boolean readOnly) {
    this.readOnly = readOnly;
  }

  public Object get(Object key) {
    if (key instanceof LuaString string) {
      return get(string);
    }
    if (key instanceof Double number) {
      return get(number.doubleValue());
    }
    return key == null ? null : getNode(key);
  }

  public Object get(String key) {
    return get(LuaString.of(key));
  }

  public Object get(double key) {
    int index = (int) key;
    if (index == key && index - 1 >= 0 && index - 1 < array.length) {
      return array[index - 1];
    }
    return getNode(key);
  }

  public Object get(int key) {
    int index = key - 1;
    return index >= 0 && index < array.length ? array[index] : getNode((double) key);
  }

  public void set(String key, Object value) {
    set(LuaString.of(key), value);
  }

  public void set(int key, Object value) {
    int index = key - 1;
    if (index >= 0 && index < array.length) {
      array[index] = value;
    } else {
      setNode((double) key, value);
    }
  }

  public void set(double key, Object value) {
    int index = (int) key;
    if (index == key && index - 1 >= 0 && index - 1 < array.length) {
      array[index - 1] = value;
    } else {
      setNode(key, value);
    }
  }

  /** Sets a key's value. The key must be neither nil nor NaN. */
  public void set(Object key, Object value) {
    if (key instanceof Double number) {
      set(number.doubleValue(), value);
    } else {
      setNode(key, value);
    }
  }

  /** Like C Lua, inserts a new key even with a nil value, which affects iteration order. */
  private void setNode(Object key, Object value) {
    int node = find(key);
    if (node >= 0) {
      setValueAt(node, value);
    } else if (!insert(key, value)) {
      layOutFor(key);
      set(key, value);
    }
  }

  /**
   * Implements the {@code #} operator. If the table has holes, so that several results are valid,
   * it returns the same one as C Lua.
   */
  public int length() {
    int size = array.length;
    if (size > 0 && array[size - 1] == null) {
      int low = 0;
      int high = size;
      while (high - low > 1) {
        int middle = (low + high) >>> 1;
        if (array[middle - 1] == null) {
          high = middle;
        } else {
          low = middle;
        }
      }
      return low;
    }
    return hasNoNodes() ? size : borderBeyond(size);
  }

  private int borderBeyond(int size) {
    int low = size;
    int high = size + 1;
    while (get(high) != null) {
      low = high;
      if (high > Integer.MAX_VALUE / 2) {
        // The doubling search would overflow, so search linearly. Only a crafted table gets here.
        int at = 1;
        while (get(at) != null) {
          at++;
        }
        return at - 1;
      }
      high *= 2;
    }
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (get(middle) == null) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }

  /**
   * Returns the next position that has a value, or -1. Start with 0. Positions stay valid until a
   * key is added.
   */
  public int next(int position) {
    int at = position;
    for (; at < array.length; at++) {
      if (array[at] != null) {
        return at + 1;
      }
    }
    for (int node = at - array.length; node < nodeCount(); node++) {
      if (valueAt(node) != null) {
        return array.length + node + 1;
      }
    }
    return -1;
  }

  public Object keyOf(int position) {
    return position <= array.length
        ? (Object) (double) position
        : keyAt(position - array.length - 1);
  }

  /** Returns the key at an iteration position if it is a number; otherwise NaN. */
  public double numberKeyOf(int position) {
    if (position <= array.length) {
      return position;
    }
    return keyAt(position - array.length - 1) instanceof Double number ? number : Double.NaN;
  }

  public Object valueOf(int position) {
    return position <= array.length ? array[position - 1] : valueAt(position - array.length - 1);
  }

  /** The position of a key for {@link #next(int)}, 0 for nil, or -1 if the table never had it. */
  public int positionOf(Object key) {
    if (key == null) {
      return 0;
    }
    if (key instanceof Double number) {
      int index = number.intValue();
      if (index == number && index > 0 && index <= array.length) {
        return index;
      }
    }
    int node = find(key);
    return node < 0 ? -1 : array.length + node + 1;
  }

  /** Grows the array part to at least this size. */
  public void ensureArray(int size) {
    if (size > array.length) {
      layOut(size, liveNodes());
    }
  }

  private boolean hasNoNumberKeys() {
    for (int node = 0; node < nodeCount(); node++) {
      if (keyAt(node) instanceof Double) {
        return false;
      }
    }
    return true;
  }

  private int liveNodes() {
    int live = 0;
    for (int node = 0; node < nodeCount(); node++) {
      if (valueAt(node) != null) {
        live++;
      }
    }
    return live;
  }

  /**
   * Rehashes all keys into the array and the hash nodes. The array's size becomes the largest power
   * of two for which more than half of it is in use.
   */
  private void layOutFor(Object newKey) {
    if (array.length == 0 && !(newKey instanceof Double) && hasNoNumberKeys()) {
      layOut(0, liveNodes() + 1);
      return;
    }
    int[] counts = new int[32];
    int candidates = 0;
    int total = 1;
    for (int i = 0; i < array.length; i++) {
      if (array[i] != null) {
        counts[32 - Integer.numberOfLeadingZeros(i)]++;
        candidates++;
        total++;
      }
    }
    for (int node = 0; node < nodeCount(); node++) {
      if (valueAt(node) != null) {
        candidates += count(keyAt(node), counts);
        total++;
      }
    }
    candidates += count(newKey, counts);
    int arraySize = 0;
    int inArray = 0;
    int seen = 0;
    for (int i = 0, power = 1; i < 31 && power / 2 < candidates; i++, power *= 2) {
      seen += counts[i];
      if (counts[i] > 0 && seen > power / 2) {
        arraySize = power;
        inArray = seen;
      }
      if (seen == candidates) {
        break;
      }
    }
    layOut(arraySize, total - inArray);
  }

  /**
   * Counts a key that could be stored in the array part. {@code counts[i]} is the number of keys in
   * (2^(i-1), 2^i].
   */
  private static int count(Object key, int[] counts) {
    if (key instanceof Double number) {
      int index = number.intValue();
      if (index == number && index > 0 && index <= MAX_NODES) {
        counts[32 - Integer.numberOfLeadingZeros(index - 1)]++;
        return 1;
      }
    }
    return 0;
  }

  private void layOut(int arraySize, int nodes) {
    ScriptMemoryLimit.checkLarge(8L * arraySize + 20L * nodes);
    Object[] oldArray = array;
    if (arraySize != oldArray.length) {
      array = arraySize == 0 ? NO_ARRAY : Arrays.copyOf(oldArray, arraySize);
    }
    Object[] oldNodes = replaceNodes(nodes);
    for (int i = arraySize; i < oldArray.length; i++) {
      if (oldArray[i] != null) {
        set(i + 1, oldArray[i]);
      }
    }
    for (int i = oldNodes.length - 2; i >= 0; i -= 2) {
      if (oldNodes[i + 1] != null) {
        set(oldNodes[i], oldNodes[i + 1]);
      }
    }
  }
}
