package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.CellArray;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.SplitArray;
import java.util.BitSet;

/**
 * A dense array of equally long entries of a {@link MemberTable}, stored in chunks of bytes. A copy
 * shares the chunks, and clones each one before its first change.
 */
final class MemberSlab extends CellArray {

  private static final int OBJECT_BYTES = 112 + SplitArray.OBJECT_BYTES;

  /** The copy-on-write generation. A table may modify this slab only if its own epoch is equal. */
  final int epoch;

  private final BitSet sharedChunks = new BitSet(0);
  private int size;

  MemberSlab(int epoch, int cellBytes) {
    super(cellBytes);
    this.epoch = epoch;
  }

  private MemberSlab(int epoch, int cellBytes, SplitArray<byte[]> chunks, long capacity) {
    super(cellBytes, chunks, capacity);
    this.epoch = epoch;
  }

  /** Returns a writable copy for a newer copy-on-write generation. */
  MemberSlab copy(int inEpoch) {
    MemberSlab copy = new MemberSlab(inEpoch, cellBytes, chunks.copyOnWrite(), capacity);
    copy.size = size;
    copy.sharedChunks.set(0, chunkCount());
    return copy;
  }

  int size() {
    return size;
  }

  int chunkCells() {
    return 1 << chunkShift;
  }

  private int chunkCount() {
    return (int) Math.max(1, capacity >>> chunkShift);
  }

  long memoryBytes() {
    long chunkBytes = HeapLayout.arrayBytes(chunks.get(0).length);
    return OBJECT_BYTES + 8L * chunks.length() + chunkCount() * chunkBytes;
  }

  /** Returns the array that holds a cell, for writing. */
  byte[] ownChunk(int cell) {
    int index = cell >>> chunkShift;
    if (sharedChunks.get(index)) {
      chunks.set(index, chunks.get(index).clone());
      sharedChunks.clear(index);
    }
    return chunks.get(index);
  }

  /** Appends a writable cell and returns its index. If memory runs out, no cell is added. */
  int add() {
    if (size == capacity) {
      sharedChunks.clear(grow());
    }
    ownChunk(size);
    return size++;
  }

  /** Removes the last cell. Some room stays, so that a size that hovers does not allocate. */
  void removeLast() {
    size--;
    int chunkCells = chunkCells();
    if (capacity - size >= chunkCells + chunkCells / 2) {
      dropLastChunk();
    } else if (capacity <= chunkCells && size < capacity / 4) {
      resizeFirstChunk((int) capacity / 2);
      sharedChunks.clear(0);
    }
  }
}
