package io.vedette.store.type.list;

import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.SplitArray;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.type.packed.PackedElement;

/**
 * The chunks of a large list, in a ring buffer that grows at both ends.
 *
 * <p>Point-in-time views use copy-on-write. A view holds the current sequence of chunks and starts
 * a new epoch; a chunk of an older epoch is copied before its first change. Views do not need to be
 * released.
 */
final class ListChunks {
  /** Returned instead of a position if the chunk was removed. */
  static final int GONE = -1;

  private static final int OBJECT_BYTES = 48 + SplitArray.OBJECT_BYTES;

  /** A chunk that shrinks to the size limit divided by this is merged with a neighbour. */
  private static final int MERGE_DIVISOR = 4;

  /** A growing chunk reserves at most the list's size divided by this. */
  private static final int SPARE_DIVISOR = 16;

  private SplitArray<ListChunk> ring = new SplitArray<>(4);
  private int head;
  private int size;
  private int epoch;
  private long elements;
  private long bytes = OBJECT_BYTES + HeapLayout.arrayBytes(4 * Integer.BYTES);

  int size() {
    return size;
  }

  long elements() {
    return elements;
  }

  /** Estimate of the heap in use. */
  long memoryBytes() {
    return bytes;
  }

  /** Recomputes {@link #memoryBytes} by visiting every chunk. */
  long countedMemoryBytes() {
    long counted = OBJECT_BYTES + HeapLayout.arrayBytes(4 * Integer.BYTES);
    counted += (long) (ring.length() - 4) * Integer.BYTES;
    for (int i = 0; i < size; i++) {
      counted += get(i).memoryBytes();
    }
    return counted;
  }

  /** Returns a chunk, which must not be modified. */
  ListChunk get(int index) {
    return ring.get(head + index & ring.length() - 1);
  }

  // ---- the ring

  private void set(int index, ListChunk chunk) {
    ring.set(head + index & ring.length() - 1, chunk);
  }

  private void ensureCapacity() {
    if (size == ring.length()) {
      SplitArray<ListChunk> larger = new SplitArray<>(size * 2);
      for (int i = 0; i < size; i++) {
        larger.set(i, get(i));
      }
      bytes += (long) size * Integer.BYTES;
      ring = larger;
      head = 0;
    }
  }

  /** Inserts a chunk of the current epoch at an index. */
  private void add(int index, ListChunk chunk) {
    ensureCapacity();
    if (index < size - index) {
      head = head - 1 & ring.length() - 1;
      size++;
      for (int i = 0; i < index; i++) {
        set(i, get(i + 1));
      }
    } else {
      size++;
      for (int i = size - 1; i > index; i--) {
        set(i, get(i - 1));
      }
    }
    set(index, chunk);
    elements += chunk.count;
    bytes += chunk.memoryBytes();
  }

  private void remove(int index) {
    ListChunk gone = get(index);
    elements -= gone.count;
    bytes -= gone.memoryBytes();
    if (index < size - 1 - index) {
      for (int i = index; i > 0; i--) {
        set(i, get(i - 1));
      }
      set(0, null);
      head = head + 1 & ring.length() - 1;
    } else {
      for (int i = index; i < size - 1; i++) {
        set(i, get(i + 1));
      }
      set(size - 1, null);
    }
    size--;
  }

  /** Returns a writable chunk with the same positions. Call {@link #changed} afterwards. */
  private ListChunk own(int index) {
    ListChunk chunk = get(index);
    if (chunk.epoch != epoch) {
      chunk = chunk.copy(epoch);
      set(index, chunk);
    }
    bytes -= chunk.memoryBytes();
    elements -= chunk.count;
    return chunk;
  }

  private void changed(ListChunk chunk) {
    bytes += chunk.memoryBytes();
    elements += chunk.count;
  }

  // ---- elements

  /** Appends a chunk backed by a range of the array, which is not copied. */
  void addLast(byte[] array, int start, int end, int count) {
    add(size, new ListChunk(epoch, array, start, end, count));
  }

  /** Adds an element at one end. */
  void push(ListEnd at, ListLimit limit, byte[] source, int offset, int length) {
    int index = at == ListEnd.HEAD ? 0 : size - 1;
    if (size == 0 || !fits(get(index), limit, source, offset, length)) {
      if (size > 0) {
        ListChunk full = own(index);
        full.trim();
        changed(full);
      }
      add(at == ListEnd.HEAD ? 0 : size, ListChunk.of(epoch, source, offset, length));
      return;
    }
    ListChunk chunk = own(index);
    int place = at == ListEnd.HEAD ? chunk.start : chunk.end;
    chunk.insert(place, source, offset, length, maxCapacity(chunk, length, limit));
    changed(chunk);
  }

  /** Returns the maximum array size for a chunk from {@link #own} that grows by this many bytes. */
  private long maxCapacity(ListChunk chunk, int more, ListLimit limit) {
    long spare = Math.max(ListChunk.MIN_ROOM, (bytes + chunk.listpackBytes()) / SPARE_DIVISOR);
    return Math.min(limit.bytes(), chunk.listpackBytes() + more + spare);
  }

  private static boolean fits(
      ListChunk chunk, ListLimit limit, byte[] source, int offset, int length) {
    long more = PackedElement.bytesFor(source, offset, length);
    return limit.allows(chunk.listpackBytes() + more, chunk.count + 1L);
  }

  /**
   * Inserts an element into a chunk.
   *
   * @param index the index of the chunk
   * @param place the position of the following element, or the chunk's end
   * @param before the number of preceding elements in the chunk
   */
  void insert(
      int index, int place, int before, ListLimit limit, byte[] source, int offset, int length) {
    ListChunk chunk = get(index);
    if (fits(chunk, limit, source, offset, length)) {
      ListChunk own = own(index);
      own.insert(place, source, offset, length, maxCapacity(own, length, limit));
      changed(own);
      return;
    }
    int next = index + 1;
    if (before == 0) {
      next = index;
    } else if (before < chunk.count) {
      ListChunk own = own(index);
      ListChunk tail = own.splitOff(place, before);
      changed(own);
      add(index + 1, tail);
    }
    add(next, ListChunk.of(epoch, source, offset, length));
    join(next, limit);
  }

  /** Replaces the element at a position in a chunk. */
  void replace(
      int index, int place, int before, ListLimit limit, byte[] source, int offset, int length) {
    ListChunk chunk = get(index);
    if (chunk instanceof LargeElementChunk || chunk.count == 1 && SplitBytes.isLarge(length)) {
      ListChunk made = ListChunk.of(epoch, source, offset, length);
      bytes += made.memoryBytes() - chunk.memoryBytes();
      set(index, made);
      return;
    }
    ListChunk own = own(index);
    long old = PackedElement.bytesAt(own.bytes, place);
    long size = PackedElement.bytesFor(source, offset, length);
    if (own.count == 1 || own.listpackBytes() - old + size <= limit.bytes()) {
      own.replace(place, source, offset, length, maxCapacity(own, length, limit));
      changed(own);
      return;
    }
    own.delete(place, place + (int) old, 1);
    changed(own);
    insert(
        index, before == 0 ? own.start : own.place(before), before, limit, source, offset, length);
  }

  /**
   * Deletes elements of one chunk, and the chunk itself if it becomes empty.
   *
   * @return the position of the following element; {@link #GONE} if the chunk was removed
   */
  int delete(int index, int from, int to, int count) {
    if (get(index).count == count) {
      remove(index);
      return GONE;
    }
    ListChunk own = own(index);
    int place = own.delete(from, to, count);
    changed(own);
    return place;
  }

  /** Joins a chunk that is small with its neighbours, where they have room. */
  private void join(int index, ListLimit limit) {
    joinPair(joinPair(index - 1, limit) ? index - 1 : index, limit);
  }

  /** Joins a chunk with the next one if one of them is small; returns whether it did. */
  boolean joinPair(int index, ListLimit limit) {
    boolean joins = index >= 0 && index + 1 < size && joins(index, limit);
    if (joins) {
      joinNext(index);
    }
    return joins;
  }

  private boolean joins(int index, ListLimit limit) {
    ListChunk first = get(index);
    ListChunk second = get(index + 1);
    long smaller = Math.min(first.listpackBytes(), second.listpackBytes());
    long together =
        (long) first.listpackBytes() + second.listpackBytes() - ListChunk.LISTPACK_BYTES;
    return smaller <= limit.bytes() / MERGE_DIVISOR
        && limit.allows(together, (long) first.count + second.count);
  }

  private void joinNext(int index) {
    ListChunk next = get(index + 1);
    ListChunk own = own(index);
    own.append(next);
    changed(own);
    remove(index + 1);
  }

  // ---- views

  /** Returns a point-in-time view of the chunks. */
  SplitArray<ListChunk> freeze() {
    SplitArray<ListChunk> chunks = new SplitArray<>(size);
    for (int i = 0; i < size; i++) {
      chunks.set(i, get(i));
    }
    epoch++;
    return chunks;
  }

  /** Returns a copy that shares the chunks by copy-on-write. */
  ListChunks copy() {
    ListChunks copy = new ListChunks();
    SplitArray<ListChunk> chunks = freeze();
    copy.ring = chunks.copyOf(ring.length());
    copy.size = size;
    copy.epoch = epoch;
    copy.elements = elements;
    copy.bytes = bytes;
    return copy;
  }
}
