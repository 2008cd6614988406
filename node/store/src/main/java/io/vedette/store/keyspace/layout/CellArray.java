package io.vedette.store.keyspace.layout;

import java.util.Arrays;

/**
 * A growable array of equally sized cells, stored in chunks of bytes. Slabs extend it, so that a
 * lookup follows no further reference.
 */
public abstract class CellArray {
  /** Small chunks limit the unused space, and the bytes that one write to a copy clones. */
  public static final int MAX_CHUNK_BYTES = 16 * 1024;

  protected final int cellBytes;

  /** The log2 of the number of cells per chunk. Only the first chunk can have fewer. */
  protected final int chunkShift;

  protected SplitArray<byte[]> chunks;
  protected long capacity;

  protected CellArray(int cellBytes) {
    this(cellBytes, new SplitArray<>(1), 1);
    chunks.set(0, new byte[cellBytes]);
  }

  protected CellArray(int cellBytes, SplitArray<byte[]> chunks, long capacity) {
    this.cellBytes = cellBytes;
    this.chunkShift = 31 - Integer.numberOfLeadingZeros(MAX_CHUNK_BYTES / cellBytes);
    this.chunks = chunks;
    this.capacity = capacity;
  }

  /** Returns the array that holds a cell. It is valid until the next change. */
  public final byte[] chunk(long cell) {
    return chunks.get((int) (cell >>> chunkShift));
  }

  /** Returns the position of a cell in its chunk. */
  public final int offset(long cell) {
    return ((int) cell & (1 << chunkShift) - 1) * cellBytes;
  }

  /**
   * Adds room, and returns the index of the new or replaced chunk. If memory runs out, no cell is
   * added.
   */
  protected final int grow() {
    int next = (int) (capacity >>> chunkShift);
    if (next == 0) {
      resizeFirstChunk(2 * (int) capacity);
      return 0;
    }
    if (next == chunks.length()) {
      chunks = chunks.copyOf(2 * next);
    }
    chunks.set(next, new byte[cellBytes << chunkShift]);
    capacity += 1 << chunkShift;
    return next;
  }

  protected final void resizeFirstChunk(int cells) {
    chunks = chunks.copyOf(1);
    chunks.set(0, Arrays.copyOf(chunks.get(0), cells * cellBytes));
    capacity = cells;
  }

  protected final void dropLastChunk() {
    capacity -= 1 << chunkShift;
    chunks.set((int) (capacity >>> chunkShift), null);
  }
}
