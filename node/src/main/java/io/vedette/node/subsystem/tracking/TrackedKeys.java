package io.vedette.node.subsystem.tracking;

import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/**
 * Maps each key to the IDs of the trackers that have read it since its last change. A key and its
 * sorted IDs are one array. The table holds no reference to a client, so a closed client costs only
 * its ID, until the key changes or gets more readers.
 */
final class TrackedKeys {
  private static final int[] NO_READERS = {};
  private static final VarHandle ID =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final RandomGenerator random;
  private final IntPredicate isActive;
  private MemberTable table = new MemberTable(MemberLayout.BEFORE_VALUE);
  private long items;

  /**
   * @param isActive whether the tracker with an ID still exists
   */
  TrackedKeys(RandomGenerator random, IntPredicate isActive) {
    this.random = random;
    this.isActive = isActive;
  }

  int size() {
    return table.size();
  }

  /** Number of keys, each counted once for each of its readers. */
  long items() {
    return items;
  }

  long memoryBytes() {
    return items == 0 ? 0 : table.memoryBytes();
  }

  /** Records that a client has read a key. */
  void add(byte[] bytes, int offset, int length, int reader) {
    byte[] old = table.locate(bytes, offset, length);
    if (old != null && hasReader(old, reader)) {
      return;
    }
    int[] readers = readers(old);
    items -= readers.length;
    // Checking only at powers of two keeps a key with thousands of readers cheap.
    if (Integer.bitCount(readers.length) == 1) {
      readers = Arrays.stream(readers).filter(isActive).toArray();
    }
    int place = -Arrays.binarySearch(readers, reader) - 1;
    byte[] ids = new byte[(readers.length + 1) * Integer.BYTES];
    for (int i = 0; i < readers.length; i++) {
      ID.set(ids, (i < place ? i : i + 1) * Integer.BYTES, readers[i]);
    }
    ID.set(ids, place * Integer.BYTES, reader);
    table.putLocated(MemberLayout.beforeValue(bytes, offset, length, ids, 0, ids.length));
    items += readers.length + 1;
  }

  private static boolean hasReader(byte[] entry, int reader) {
    int start = MemberLayout.valueOffset(entry);
    int low = 0;
    int high = (entry.length - start) / Integer.BYTES - 1;
    while (low <= high) {
      int middle = low + high >>> 1;
      int id = (int) ID.get(entry, start + middle * Integer.BYTES);
      if (id == reader) {
        return true;
      } else if (id < reader) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return false;
  }

  private static int[] readers(byte[] entry) {
    if (entry == null) {
      return NO_READERS;
    }
    int start = MemberLayout.valueOffset(entry);
    int[] readers = new int[(entry.length - start) / Integer.BYTES];
    for (int i = 0; i < readers.length; i++) {
      readers[i] = (int) ID.get(entry, start + i * Integer.BYTES);
    }
    return readers;
  }

  /** Removes a key and returns the IDs of its readers. */
  int[] remove(byte[] bytes, int offset, int length) {
    int[] readers = items == 0 ? NO_READERS : readers(table.remove(bytes, offset, length));
    items -= readers.length;
    return readers;
  }

  /** Returns a random key; there must be one. */
  byte[] any() {
    return MemberLayout.BEFORE_VALUE.member(table.random(random));
  }

  void clear() {
    table = new MemberTable(MemberLayout.BEFORE_VALUE);
    items = 0;
  }
}
