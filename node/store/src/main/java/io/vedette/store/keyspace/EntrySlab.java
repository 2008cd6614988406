package io.vedette.store.keyspace;

import java.util.Arrays;

/**
 * A growable array of equally sized cells, stored in chunks of bytes. It stays dense: when a few
 * cells are free, the last cells move into the holes and empty chunks are dropped.
 */
final class EntrySlab {
  /** The number of free cells that triggers a compaction. Fewer holes are left for reuse. */
  static final int MAX_HOLES = 16;

  /** Small chunks limit the unused space of a table with entries of many sizes. */
  static final int MAX_CHUNK_BYTES = 16 * 1024;

  private static final int OBJECT_BYTES = 256;

  /** Updates the only reference to a cell that has moved. */
  @FunctionalInterface
  interface MoveListener {
    void onMoved(EntrySlab slab, long from, long to);
  }

  private final int cellBytes;

  /** The log2 of the number of cells per chunk. */
  private final int chunkShift;

  private final MoveListener listener;
  private final long[] holes = new long[MAX_HOLES];
  private int holeCount;
  private SplitArray<byte[]> chunks;
  private long capacity = 1;

  /** The cells below this index are in use or are holes. */
  private long end;

  EntrySlab(int cellBytes, MoveListener listener) {
    this.cellBytes = cellBytes;
    this.chunkShift = 31 - Integer.numberOfLeadingZeros(MAX_CHUNK_BYTES / cellBytes);
    this.listener = listener;
    this.chunks = new SplitArray<>(1);
    chunks.set(0, new byte[cellBytes]);
  }

  /** Returns the array that holds a cell. It is valid until the next allocation or release. */
  byte[] chunk(long cell) {
    return chunks.get((int) (cell >>> chunkShift));
  }

  /** Returns the position of a cell in its chunk. */
  int offset(long cell) {
    return ((int) cell & (1 << chunkShift) - 1) * cellBytes;
  }

  long capacityBytes() {
    return capacity * cellBytes;
  }

  /** Returns the size of the cells that hold no entry, and of the slab's own objects. */
  long spareBytes() {
    return OBJECT_BYTES + (capacity - end + holeCount) * cellBytes;
  }

  /** Returns the index of an unused cell. If memory runs out, the slab is unchanged. */
  long allocate() {
    if (holeCount > 0) {
      return holes[--holeCount];
    }
    if (end == capacity) {
      grow();
    }
    return end++;
  }

  private void grow() {
    int next = (int) (capacity >>> chunkShift);
    if (next == 0) {
      chunks.set(0, Arrays.copyOf(chunks.get(0), 2 * chunks.get(0).length));
      capacity *= 2;
      return;
    }
    if (next == chunks.length()) {
      chunks = chunks.copyOf(2 * next);
    }
    chunks.set(next, new byte[cellBytes << chunkShift]);
    capacity += 1 << chunkShift;
  }

  /** Frees a cell. Other cells may move, so the listener must be able to find all of them. */
  void release(long cell) {
    holes[holeCount++] = cell;
    if (holeCount == MAX_HOLES) {
      compact();
    }
  }

  private void compact() {
    Arrays.sort(holes);
    int lowest = 0;
    while (lowest < holeCount) {
      long last = --end;
      if (holes[holeCount - 1] == last) {
        holeCount--;
      } else {
        long hole = holes[lowest++];
        System.arraycopy(chunk(last), offset(last), chunk(hole), offset(hole), cellBytes);
        listener.onMoved(this, last, hole);
      }
    }
    holeCount = 0;
    // One empty chunk stays, so that a slab whose size hovers at a boundary does not allocate.
    while (capacity - end >= 2 << chunkShift) {
      capacity -= 1 << chunkShift;
      chunks.set((int) (capacity >>> chunkShift), null);
    }
  }
}
