package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.layout.CellArray;
import java.util.Arrays;

/**
 * The cells of one size in a keyspace's table. The slab stays dense: when a few cells are free, the
 * last cells move into the holes and empty chunks are dropped.
 */
final class EntrySlab extends CellArray {
  /** The number of free cells that triggers a compaction. Fewer holes are left for reuse. */
  static final int MAX_HOLES = 16;

  private static final int OBJECT_BYTES = 256;

  /** Updates the only reference to a cell that has moved. */
  @FunctionalInterface
  interface MoveListener {
    void onMoved(EntrySlab slab, long from, long to);
  }

  private final MoveListener listener;
  private final long[] holes = new long[MAX_HOLES];
  private int holeCount;

  /** The cells below this index are in use or are holes. */
  private long end;

  EntrySlab(int cellBytes, MoveListener listener) {
    super(cellBytes);
    this.listener = listener;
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
      dropLastChunk();
    }
  }
}
