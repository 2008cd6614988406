package io.vedette.store.type.table;

import io.vedette.store.keyspace.PackedEntry;
import io.vedette.store.keyspace.SplitArray;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A dense array of equally long entries of a {@link MemberTable}, stored in chunks of bytes. A copy
 * shares the chunks, and clones each one before its first change.
 */
final class MemberSlab {
  /** Small chunks limit the unused space, and the bytes that one write to a copy clones. */
  private static final int MAX_CHUNK_BYTES = 16 * 1024;

  private static final int OBJECT_BYTES = 112 + SplitArray.OBJECT_BYTES;

  /** The copy-on-write generation. A table may modify this slab only if its own epoch is equal. */
  final int epoch;

  private final int cellBytes;

  /** The log2 of the number of cells per chunk. Only the first chunk can have fewer. */
  private final int chunkShift;

  private final BitSet sharedChunks = new BitSet(0);
  private SplitArray<byte[]> chunks;
  private int capacity;
  private int size;

  MemberSlab(int epoch, int cellBytes) {
    this(epoch, cellBytes, new SplitArray<>(1), 1);
    chunks.set(0, new byte[cellBytes]);
  }

  private MemberSlab(int epoch, int cellBytes, SplitArray<byte[]> chunks, int capacity) {
    this.epoch = epoch;
    this.cellBytes = cellBytes;
    this.chunkShift = 31 - Integer.numberOfLeadingZeros(MAX_CHUNK_BYTES / cellBytes);
    this.chunks = chunks;
    this.capacity = capacity;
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

  private int chunkCount() {
    return Math.max(1, capacity >>> chunkShift);
  }

  long memoryBytes() {
    long chunkBytes = PackedEntry.arrayBytes(chunks.get(0).length);
    return OBJECT_BYTES + 8L * chunks.length() + chunkCount() * chunkBytes;
  }

  /** Returns the array that holds a cell; read-only. */
  byte[] chunk(int cell) {
    return chunks.get(cell >>> chunkShift);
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

  /** Returns the position of a cell in its chunk. */
  int offset(int cell) {
    return (cell & (1 << chunkShift) - 1) * cellBytes;
  }

  /** Appends a writable cell and returns its index. If memory runs out, no cell is added. */
  int add() {
    if (size == capacity) {
      grow();
    }
    ownChunk(size);
    return size++;
  }

  private void grow() {
    int next = capacity >>> chunkShift;
    if (next == 0) {
      resizeFirstChunk(2 * capacity);
      return;
    }
    if (next == chunks.length()) {
      chunks = chunks.copyOf(2 * next);
    }
    chunks.set(next, new byte[cellBytes << chunkShift]);
    sharedChunks.clear(next);
    capacity += 1 << chunkShift;
  }

  private void resizeFirstChunk(int cells) {
    chunks = chunks.copyOf(1);
    chunks.set(0, Arrays.copyOf(chunks.get(0), cells * cellBytes));
    sharedChunks.clear(0);
    capacity = cells;
  }

  /** Removes the last cell. Some room stays, so that a size that hovers does not allocate. */
  void removeLast() {
    size--;
    int chunkCells = 1 << chunkShift;
    if (capacity - size >= chunkCells + chunkCells / 2) {
      capacity -= chunkCells;
      chunks.set(capacity >>> chunkShift, null);
    } else if (capacity <= chunkCells && size < capacity / 4) {
      resizeFirstChunk(capacity / 2);
    }
  }
}
