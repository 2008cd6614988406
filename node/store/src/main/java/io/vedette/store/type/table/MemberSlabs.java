package io.vedette.store.type.table;

import java.util.Arrays;

/**
 * Stores the short entries of one {@link MemberTable} in {@linkplain MemberSlab slabs}, one for
 * each length. An entry then needs no object header or reference, and the garbage collector does
 * not visit it.
 *
 * <p>An address holds an entry's cell and length. Only the entry's slot and the tree of a sorted
 * set keep it.
 */
final class MemberSlabs {
  private static final int LENGTH_BITS = 7;

  /** The longest entry in a slab. More lengths would leave more chunks partly empty. */
  static final int MAX_ENTRY_BYTES = 1 << LENGTH_BITS;

  /** Leaves the highest address unused, because it is {@link MemberStorage#NO_ADDRESS}. */
  private static final int MAX_CELLS = (1 << Integer.SIZE - LENGTH_BITS) - 1;

  private static final int OBJECT_BYTES = 48 + 8 * MAX_ENTRY_BYTES;

  /** The copy-on-write generation. A table may modify this object only if its epoch is equal. */
  final int epoch;

  /** Indexed by the length minus 1; null if no entry has that length. */
  private final MemberSlab[] slabs;

  private long bytes;
  private long clonedBytes;

  MemberSlabs(int epoch) {
    this(epoch, new MemberSlab[MAX_ENTRY_BYTES], OBJECT_BYTES);
  }

  private MemberSlabs(int epoch, MemberSlab[] slabs, long bytes) {
    this.epoch = epoch;
    this.slabs = slabs;
    this.bytes = bytes;
  }

  /** Returns a writable copy for a newer copy-on-write generation. */
  MemberSlabs copy(int inEpoch) {
    MemberSlabs copy = new MemberSlabs(inEpoch, slabs.clone(), bytes);
    copy.clonedBytes = clonedBytes;
    return copy;
  }

  long memoryBytes() {
    return bytes;
  }

  /** Returns a running total of the chunks that were cloned to change an entry. */
  long clonedBytes() {
    return clonedBytes;
  }

  static int length(int address) {
    return (address & MAX_ENTRY_BYTES - 1) + 1;
  }

  static int cell(int address) {
    return address >>> LENGTH_BITS;
  }

  private static int address(int cell, int length) {
    return cell << LENGTH_BITS | length - 1;
  }

  MemberSlab slab(int address) {
    return slabs[length(address) - 1];
  }

  /** Returns the array that holds an entry; read-only, and valid until the next change. */
  byte[] chunk(int address) {
    return slab(address).chunk(cell(address));
  }

  /** Returns the array that holds an entry, for writing. */
  byte[] ownChunk(int address) {
    byte[] before = chunk(address);
    byte[] own = own(length(address)).ownChunk(cell(address));
    clonedBytes += own == before ? 0 : own.length;
    return own;
  }

  /** Returns the position of an entry in its chunk. */
  int offset(int address) {
    return slab(address).offset(cell(address));
  }

  /** Returns a copy of an entry. */
  byte[] read(int address) {
    int from = offset(address);
    return Arrays.copyOfRange(chunk(address), from, from + length(address));
  }

  /** Whether {@link #allocate} accepts an entry of this length. */
  boolean hasRoomFor(int length) {
    return length > 0
        && length <= MAX_ENTRY_BYTES
        && (slabs[length - 1] == null || slabs[length - 1].size() < MAX_CELLS);
  }

  /** Returns the address of a new cell. */
  int allocate(int length) {
    MemberSlab slab = own(length);
    long before = slab.memoryBytes();
    int cell = slab.add();
    bytes += slab.memoryBytes() - before;
    return address(cell, length);
  }

  /** Returns the address of the last entry in the slab of this address. */
  int last(int address) {
    return address(slab(address).size() - 1, length(address));
  }

  /** Copies the {@linkplain #last last} entry of a slab over another of its entries. */
  void copyLastTo(int address) {
    int last = last(address);
    System.arraycopy(
        chunk(last), offset(last), ownChunk(address), offset(address), length(address));
  }

  /** Frees the last cell of the slab for this length. */
  void releaseLast(int length) {
    MemberSlab slab = own(length);
    long before = slab.memoryBytes();
    slab.removeLast();
    if (slab.size() == 0) {
      slabs[length - 1] = null;
      bytes -= before;
    } else {
      bytes += slab.memoryBytes() - before;
    }
  }

  private MemberSlab own(int length) {
    MemberSlab slab = slabs[length - 1];
    if (slab == null) {
      slab = new MemberSlab(epoch, length);
      bytes += slab.memoryBytes();
    } else if (slab.epoch != epoch) {
      slab = slab.copy(epoch);
    } else {
      return slab;
    }
    slabs[length - 1] = slab;
    return slab;
  }
}
