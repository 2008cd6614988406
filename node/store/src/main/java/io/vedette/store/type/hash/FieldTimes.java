package io.vedette.store.type.hash;

import io.vedette.store.keyspace.Bytes;
import io.vedette.store.keyspace.PackedEntry;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import io.vedette.store.type.table.MemberWalk;
import java.util.Arrays;

/**
 * The expiry times of the fields of one hash, as a min-heap. Each entry is a field name followed by
 * its time. A few entries are searched linearly; with many, there is also a table. Deletion from
 * the heap is then lazy: an entry that is no longer in the table stays until it is reached, or
 * until stale entries are the majority.
 */
final class FieldTimes {
  /** A field that does not expire. */
  static final long NONE = -1;

  private static final int OBJECT_BYTES = 32;

  /** Up to so many there is no table. */
  private static final int FEW = 16;

  private byte[][] heap;
  private int size;

  /** Null while there are few. */
  private MemberTable table;

  FieldTimes() {
    this(new byte[1][], 0, null);
  }

  private FieldTimes(byte[][] heap, int size, MemberTable table) {
    this.heap = heap;
    this.size = size;
    this.table = table;
  }

  FieldTimes copy() {
    return new FieldTimes(heap.clone(), size, table == null ? null : table.copy());
  }

  /** The times as they are now, to be asked for single fields only; takes no longer if many. */
  FieldTimes freeze() {
    return table == null ? copy() : new FieldTimes(null, 0, table.copy());
  }

  /** How many fields expire. */
  int fields() {
    return table == null ? size : table.size();
  }

  private static long timeMs(byte[] entry) {
    return Bytes.getLong(entry, entry.length - Long.BYTES);
  }

  /** Place of a field among few; -1: it is not there. */
  private int find(byte[] field, int offset, int length) {
    for (int i = 0; i < size; i++) {
      int at = MemberLayout.BEFORE_VALUE.memberOffset(heap[i]);
      if (heap[i].length - Long.BYTES - at == length
          && Bytes.equal(heap[i], at, field, offset, length)) {
        return i;
      }
    }
    return -1;
  }

  /** When a field expires; {@link #NONE}: it does not. */
  long get(byte[] field, int offset, int length) {
    if (table != null) {
      byte[] entry = table.get(field, offset, length);
      return entry == null ? NONE : timeMs(entry);
    }
    int place = find(field, offset, length);
    return place < 0 ? NONE : timeMs(heap[place]);
  }

  void put(byte[] field, int offset, int length, long timeMs) {
    byte[] time = new byte[Long.BYTES];
    Bytes.putLong(time, 0, timeMs);
    if (table == null) {
      remove(field, offset, length);
    }
    byte[] entry = MemberLayout.beforeValue(field, offset, length, time, 0, time.length);
    if (size == heap.length) {
      heap = Arrays.copyOf(heap, 2 * size);
    }
    rise(size++, entry);
    if (table != null) {
      table.put(entry);
      dropLeftovers();
    } else if (size > FEW) {
      table = new MemberTable(MemberLayout.BEFORE_VALUE, size);
      for (int i = 0; i < size; i++) {
        table.put(heap[i]);
      }
    }
  }

  /** The field does not expire any more; says whether it did. */
  boolean remove(byte[] field, int offset, int length) {
    if (table == null) {
      int place = find(field, offset, length);
      if (place >= 0) {
        removeAt(place);
      }
      return place >= 0;
    }
    boolean did = table.remove(field, offset, length) != null;
    if (did) {
      dropLeftovers();
    }
    return did;
  }

  /** No field expires before this. */
  long earliestMs() {
    return size == 0 ? Long.MAX_VALUE : timeMs(heap[0]);
  }

  /** Takes away the time of a field that expires up to now, and returns the field; null: none. */
  byte[] pollUntil(long nowMs) {
    while (earliestMs() <= nowMs) {
      byte[] entry = heap[0];
      removeAt(0);
      int at = MemberLayout.BEFORE_VALUE.memberOffset(entry);
      int length = entry.length - Long.BYTES - at;
      if (table == null) {
        return Arrays.copyOfRange(entry, at, at + length);
      }
      if (table.get(entry, at, length) == entry) {
        table.remove(entry, at, length);
        return Arrays.copyOfRange(entry, at, at + length);
      }
    }
    return null;
  }

  // ---- the heap

  private void removeAt(int place) {
    byte[] last = heap[--size];
    heap[size] = null;
    if (place < size) {
      sink(place, last);
      if (heap[place] == last) {
        rise(place, last);
      }
    }
  }

  private void rise(int from, byte[] entry) {
    long timeMs = timeMs(entry);
    int at = from;
    while (at > 0 && timeMs(heap[at - 1 >>> 1]) > timeMs) {
      heap[at] = heap[at - 1 >>> 1];
      at = at - 1 >>> 1;
    }
    heap[at] = entry;
  }

  private void sink(int from, byte[] entry) {
    long timeMs = timeMs(entry);
    int at = from;
    for (int child = 2 * at + 1; child < size; child = 2 * at + 1) {
      if (child + 1 < size && timeMs(heap[child + 1]) < timeMs(heap[child])) {
        child++;
      }
      if (timeMs(heap[child]) >= timeMs) {
        break;
      }
      heap[at] = heap[child];
      at = child;
    }
    heap[at] = entry;
  }

  /** Rebuilds the heap once most of its entries are stale. */
  private void dropLeftovers() {
    if (size <= FEW || size <= 2 * table.size()) {
      return;
    }
    heap = new byte[Math.max(FEW, table.size() + table.size() / 2)][];
    size = 0;
    MemberWalk walk = table.walk();
    for (byte[] entry = walk.next(); entry != null; entry = walk.next()) {
      rise(size++, entry);
    }
  }

  /** Estimate of the memory in use. */
  long memoryBytes() {
    long bytes = OBJECT_BYTES + 16 + 8L * heap.length;
    if (table != null) {
      return bytes + table.memoryBytes();
    }
    for (int i = 0; i < size; i++) {
      bytes += PackedEntry.arrayBytes(heap[i].length);
    }
    return bytes;
  }
}
