package io.vedette.store.type.table;

import java.util.Arrays;

/**
 * Reads entries of a {@link MemberTable} in place, one at a time. It remembers the last chunk,
 * because neighboring entries often share it. It is invalid once the table changes.
 */
public class MemberReader {
  private final MemberSlabs slabs;
  private byte[] bytes;
  private int from;
  private int length;

  /** The cells that {@link #bytes} holds; none if it is not a chunk. */
  private int firstCell;

  private int endCell;

  protected MemberReader(MemberStorage storage) {
    slabs = storage.slabs;
  }

  protected final void moveTo(byte[] entry) {
    bytes = entry;
    from = 0;
    length = entry.length;
    endCell = 0;
  }

  protected final void moveTo(int address) {
    int cell = MemberSlabs.cell(address);
    if (cell < firstCell || cell >= endCell || MemberSlabs.length(address) != length) {
      MemberSlab slab = slabs.slab(address);
      bytes = slab.chunk(cell);
      length = MemberSlabs.length(address);
      firstCell = cell & -slab.chunkCells();
      endCell = firstCell + slab.chunkCells();
    }
    from = (cell - firstCell) * length;
  }

  /** Returns the array that holds the entry; read-only. */
  public final byte[] bytes() {
    return bytes;
  }

  public final int from() {
    return from;
  }

  public final int length() {
    return length;
  }

  /** Returns the entry as an array; read-only. An entry in a slab is copied. */
  protected final byte[] entry() {
    return endCell == 0 ? bytes : Arrays.copyOfRange(bytes, from, from + length);
  }
}
