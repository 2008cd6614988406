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
    if (old != null && search(old, reader) > 0) {
      return;
    }
    int count = old == null ? 0 : readerCount(old);
    // Checking only at powers of two keeps a key with thousands of readers cheap.
    byte[] kept = Integer.bitCount(count) == 1 ? withoutClosedReaders(old) : old;
    if (kept == null) {
      kept = MemberLayout.beforeValue(bytes, offset, length, bytes, 0, 0);
    }
    int at = -search(kept, reader);
    byte[] entry = Arrays.copyOf(kept, kept.length + Integer.BYTES);
    System.arraycopy(entry, at, entry, at + Integer.BYTES, kept.length - at);
    ID.set(entry, at, reader);
    table.putLocated(entry);
    items += readerCount(entry) - count;
  }

  private byte[] withoutClosedReaders(byte[] entry) {
    byte[] kept = entry.clone();
    int end = MemberLayout.valueOffset(entry);
    for (int reader : readers(entry)) {
      if (isActive.test(reader)) {
        ID.set(kept, end, reader);
        end += Integer.BYTES;
      }
    }
    return Arrays.copyOf(kept, end);
  }

  /** Returns the position of a reader's ID; if it is absent, the negated position for it. */
  private static int search(byte[] entry, int reader) {
    int start = MemberLayout.valueOffset(entry);
    int low = 0;
    int high = readerCount(entry) - 1;
    while (low <= high) {
      int middle = low + high >>> 1;
      int id = (int) ID.get(entry, start + middle * Integer.BYTES);
      if (id == reader) {
        return start + middle * Integer.BYTES;
      } else if (id < reader) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -(start + low * Integer.BYTES);
  }

  private static int readerCount(byte[] entry) {
    return (entry.length - MemberLayout.valueOffset(entry)) / Integer.BYTES;
  }

  private static int[] readers(byte[] entry) {
    if (entry == null) {
      return NO_READERS;
    }
    int start = MemberLayout.valueOffset(entry);
    int[] readers = new int[readerCount(entry)];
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
