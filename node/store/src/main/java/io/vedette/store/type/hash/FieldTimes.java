package io.vedette.store.type.hash;

import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.type.packed.ExpiringListpack;
import io.vedette.store.type.table.MemberLayout;
import io.vedette.store.type.table.MemberTable;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * The expiry times of the fields of one hash, as a min-heap. Each entry is a field name followed by
 * its time. A few entries are searched linearly; with many, there is also a table. Deletion from
 * the heap is then lazy: an entry that is no longer in the table stays until it is reached, or
 * until stale entries are the majority and a sweep finds it.
 */
final class FieldTimes {
  /** A field that does not expire. */
  static final long NONE = ExpiringListpack.NO_EXPIRY;

  private static final int OBJECT_BYTES = 32;

  /** Up to this many entries are searched linearly, without a table. */
  private static final int FEW = 16;

  private static final int SWEEP_ENTRIES = 8;

  private byte[][] heap;
  private int size;

  /** Null while the entries are searched linearly. */
  private MemberTable table;

  /** No field expires after this time. */
  private long latestMs = Long.MAX_VALUE;

  /**
   * A cached entry with a late expiry. It usually proves without a search that some field is still
   * live. It may be stale.
   */
  private byte[] late;

  /** The position in the heap of the sweep for stale entries. */
  private int sweep;

  FieldTimes() {
    this(new byte[1][], 0, null);
    latestMs = NONE;
  }

  private FieldTimes(byte[][] heap, int size, MemberTable table) {
    this.heap = heap;
    this.size = size;
    this.table = table;
  }

  FieldTimes copy() {
    return new FieldTimes(heap.clone(), size, table == null ? null : table.copy());
  }

  /** Returns a point-in-time view that supports only lookups. Takes constant time. */
  FieldTimes freeze() {
    return table == null ? copy() : new FieldTimes(null, 0, table.copy());
  }

  /** Returns usable times from the result of {@link #freeze}. */
  FieldTimes thaw() {
    if (heap == null) {
      heap = new byte[Math.max(1, table.size())][];
      table.forEach(entry -> rise(size++, entry));
    }
    return this;
  }

  /** How many fields expire. */
  int fields() {
    return table == null ? size : table.size();
  }

  private static long timeMs(byte[] entry) {
    return Bytes.getLong(entry, entry.length - Long.BYTES);
  }

  /** Returns a field's heap index by linear search; -1 if it is absent. */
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

  /** Returns a field's expiry time, or {@link #NONE}. */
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
    latestMs = Math.max(latestMs, timeMs);
    if (late == null || timeMs >= timeMs(late)) {
      late = entry;
    }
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

  /** Removes a field's expiry; returns whether it had one. */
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

  /** Whether a field expires after this time. */
  boolean findLaterThan(long nowMs) {
    if (latestMs <= nowMs) {
      return false;
    }
    if (table != null && late != null && timeMs(late) > nowMs && isCurrent(late)) {
      return true;
    }
    // Search backward, because the latest times are near the end of a min-heap.
    for (int i = size - 1; i >= 0; i--) {
      if (timeMs(heap[i]) > nowMs && isCurrent(heap[i])) {
        late = heap[i];
        return true;
      }
    }
    latestMs = nowMs;
    return false;
  }

  /** Counts the fields that expire by this time among the first {@code maxEntries} due entries. */
  int countUntil(long nowMs, int maxEntries) {
    int count = 0;
    ArrayDeque<Integer> due = new ArrayDeque<>();
    if (earliestMs() <= nowMs) {
      due.push(0);
    }
    for (int visited = 0; visited < maxEntries && !due.isEmpty(); visited++) {
      int at = due.pop();
      count += isCurrent(heap[at]) ? 1 : 0;
      for (int child = 2 * at + 1; child <= 2 * at + 2 && child < size; child++) {
        if (timeMs(heap[child]) <= nowMs) {
          due.push(child);
        }
      }
    }
    return count;
  }

  private boolean isCurrent(byte[] entry) {
    int at = MemberLayout.BEFORE_VALUE.memberOffset(entry);
    return table == null || table.get(entry, at, entry.length - Long.BYTES - at) == entry;
  }

  /** Removes and returns the earliest field that has expired; null if there is none. */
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

  /**
   * Removes a few stale entries if they are the majority, so that no single change has to rebuild
   * the heap.
   */
  private void dropLeftovers() {
    for (int i = 0; i < SWEEP_ENTRIES && size > FEW && size > 2 * table.size(); i++) {
      sweep = (sweep > 0 ? Math.min(sweep, size) : size) - 1;
      if (!isCurrent(heap[sweep])) {
        removeAt(sweep);
      }
    }
    if (heap.length > 4 * Math.max(FEW, size)) {
      heap = Arrays.copyOf(heap, heap.length / 2);
    }
  }

  /** Estimate of the memory in use. */
  long memoryBytes() {
    long bytes = OBJECT_BYTES + 16 + 8L * heap.length;
    if (table != null) {
      return bytes + table.memoryBytes();
    }
    for (int i = 0; i < size; i++) {
      bytes += HeapLayout.arrayBytes(heap[i].length);
    }
    return bytes;
  }
}
