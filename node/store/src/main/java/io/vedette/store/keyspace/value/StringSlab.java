package io.vedette.store.keyspace.value;

import io.vedette.offheap.PageBlock;
import io.vedette.store.keyspace.layout.SplitArray;

/**
 * The off-heap cells of one size in a table's {@link StringSlabs}. A cell can span two blocks, so
 * no space is lost between cells. The slab stays dense: when a few cells are free, the last cells
 * move into the holes and empty blocks are released.
 *
 * <p>Only the {@link StringValue} that owns a cell knows its index.
 */
final class StringSlab {
  /** The most free cells that wait for reuse. It limits one compaction to 1 MiB. */
  private static final int MAX_HOLES = 16;

  /** A small slab is compacted as soon as one of this many cells is free. */
  private static final int CELLS_PER_HOLE = 32;

  final int cellBytes;
  private final StringSlabs parent;
  private final int[] holes = new int[MAX_HOLES];
  private int holeCount;
  private SplitArray<PageBlock> blocks = new SplitArray<>(1);
  private int blockCount;

  /** The owner of each cell; null for a free cell. */
  private SplitArray<StringValue> owners = new SplitArray<>(1);

  /** The cells below this index are in use or are holes. */
  private int end;

  /** The total length of the strings. */
  private long contentBytes;

  StringSlab(StringSlabs parent, int cellBytes) {
    this.parent = parent;
    this.cellBytes = cellBytes;
  }

  boolean hasBlocks() {
    return blockCount > 0;
  }

  long spareBytes() {
    return (long) blockCount * PageBlock.BYTES - contentBytes;
  }

  private long position(int cell) {
    return (long) cell * cellBytes;
  }

  /** Returns the index of an unused cell. If memory runs out, no cell is taken. */
  int allocate(StringValue owner) {
    int cell = holeCount > 0 ? holes[--holeCount] : addCell();
    owners.set(cell, owner);
    contentBytes += owner.length();
    return cell;
  }

  void onLengthChanged(int addedBytes) {
    contentBytes += addedBytes;
  }

  private int addCell() {
    owners = owners.fittedTo(end + 1);
    if (position(end + 1) > (long) blockCount * PageBlock.BYTES) {
      blocks = blocks.fittedTo(blockCount + 1);
      blocks.set(blockCount, new PageBlock());
      parent.usedSlabs += hasBlocks() ? 0 : 1;
      blockCount++;
    }
    return end++;
  }

  void write(int cell, byte[] source, int offset, int count) {
    int block = (int) (position(cell) / PageBlock.BYTES);
    int start = (int) (position(cell) % PageBlock.BYTES);
    int first = Math.min(count, PageBlock.BYTES - start);
    blocks.get(block).write(start, source, offset, first);
    if (first < count) {
      blocks.get(block + 1).write(0, source, offset + first, count - first);
    }
  }

  void read(int cell, int from, byte[] target, int at, int count) {
    int block = (int) ((position(cell) + from) / PageBlock.BYTES);
    int start = (int) ((position(cell) + from) % PageBlock.BYTES);
    int first = Math.min(count, PageBlock.BYTES - start);
    blocks.get(block).read(start, target, at, first);
    if (first < count) {
      blocks.get(block + 1).read(0, target, at + first, count - first);
    }
  }

  /** Copies the start of a cell into an array that all slabs of the table share. */
  byte[] readInBuffer(int cell, int count) {
    read(cell, 0, parent.buffer, 0, count);
    return parent.buffer;
  }

  /** Frees a cell. Other cells may move. */
  void release(int cell, int length) {
    contentBytes -= length;
    owners.set(cell, null);
    holes[holeCount++] = cell;
    if (holeCount == MAX_HOLES || holeCount * CELLS_PER_HOLE >= end) {
      compact();
    }
  }

  private void compact() {
    end -= holeCount;
    int next = end;
    while (holeCount > 0) {
      int hole = holes[--holeCount];
      if (hole < end) {
        while (owners.get(next) == null) {
          next++;
        }
        move(next, hole);
      }
    }
    releaseBlocksFrom((int) Math.ceilDiv(position(end), PageBlock.BYTES));
    owners = owners.fittedTo(end);
    blocks = blocks.fittedTo(blockCount);
  }

  private void move(int from, int to) {
    StringValue owner = owners.get(from);
    write(to, readInBuffer(from, owner.length()), 0, owner.length());
    owners.set(to, owner);
    owners.set(from, null);
    owner.onMoved(to);
  }

  void releaseBlocksFrom(int first) {
    while (blockCount > first) {
      blocks.get(--blockCount).release();
      blocks.set(blockCount, null);
      parent.usedSlabs -= hasBlocks() ? 0 : 1;
    }
  }
}
