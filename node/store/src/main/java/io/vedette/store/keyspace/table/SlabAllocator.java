package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.layout.ArraySource;
import io.vedette.store.keyspace.layout.HeapLayout;

/**
 * Stores the small {@linkplain PackedEntry packed entries} of one table in {@linkplain EntrySlab
 * slabs}, one for each size class. The garbage collector sees a few large byte arrays instead of
 * one object per key.
 *
 * <p>An address holds an entry's length and its cell. It is never zero in its length bits, and only
 * the entry's slot keeps it. Commands get copies, so they cannot hold an outdated address.
 */
public final class SlabAllocator implements ArraySource {
  /**
   * The longest entry in a slab: a 1 kB value plus its key. Copying a longer one costs more than
   * letting the garbage collector trace it.
   */
  static final int MAX_ENTRY_BYTES = 1280;

  static final int LENGTH_BITS = 11;

  /**
   * Each doubling of the size has 16 size classes, so a cell wastes at most 3 bytes or a sixteenth
   * of its size.
   */
  private static final int CLASS_BITS = 4;

  private static final int MIN_STEP_BITS = 2;

  /** The longer entries share this many buffers, because one for each length would take 2.5 MB. */
  private static final int LONG_BUFFERS = 64;

  private final EntrySlab[] slabs = new EntrySlab[sizeClass(MAX_ENTRY_BYTES) + 1];
  private final byte[][] buffers = new byte[MAX_ENTRY_BYTES + LONG_BUFFERS + 1][];
  private final EntrySlab.MoveListener listener;

  /** Stores the entries that are too long for these slabs. */
  final OffHeapStrings offHeap;

  private long bufferBytes = (long) Long.BYTES * buffers.length;

  SlabAllocator(EntrySlab.MoveListener listener, OffHeapStrings offHeap) {
    this.offHeap = offHeap;
    this.listener = listener;
  }

  /** Whether a table keeps this entry in a slab instead of keeping a reference to it. */
  static boolean accepts(Object entry) {
    return entry instanceof byte[] packed && packed.length <= MAX_ENTRY_BYTES;
  }

  static long address(long cell, int length) {
    return cell << LENGTH_BITS | length;
  }

  static long cell(long address) {
    return address >>> LENGTH_BITS;
  }

  static int length(long address) {
    return (int) address & (1 << LENGTH_BITS) - 1;
  }

  private static int stepBits(int length) {
    return Math.max(MIN_STEP_BITS, 31 - Integer.numberOfLeadingZeros(length - 1) - CLASS_BITS);
  }

  static int sizeClass(int length) {
    int stepBits = stepBits(length);
    return (stepBits - MIN_STEP_BITS << CLASS_BITS) + (length - 1 >> stepBits);
  }

  EntrySlab slab(long address) {
    return slabs[sizeClass(length(address))];
  }

  byte[] chunk(long address) {
    return slab(address).chunk(cell(address));
  }

  int offset(long address) {
    return slab(address).offset(cell(address));
  }

  /** Returns the address of a new cell for an entry of this length. */
  long allocate(int length) {
    int sizeClass = sizeClass(length);
    if (slabs[sizeClass] == null) {
      slabs[sizeClass] = new EntrySlab((length - 1 | (1 << stepBits(length)) - 1) + 1, listener);
    }
    return address(slabs[sizeClass].allocate(), length);
  }

  /** See {@link EntrySlab#release}. */
  void release(long address) {
    slab(address).release(cell(address));
  }

  void write(long address, byte[] entry) {
    System.arraycopy(entry, 0, chunk(address), offset(address), length(address));
  }

  /** Fills an array with an entry or with its start, and returns the array. */
  byte[] read(long address, byte[] into) {
    System.arraycopy(chunk(address), offset(address), into, 0, into.length);
    return into;
  }

  /**
   * Returns an array of this length with any content. The array is shared between calls if an entry
   * of that length can fit a cell on or off the heap, and new otherwise.
   */
  @Override
  public byte[] buffer(int length) {
    if (length > OffHeapEntry.MAX_BYTES) {
      return new byte[length];
    }
    int index = bufferIndex(length);
    byte[] old = buffers[index];
    if (old == null || old.length != length) {
      buffers[index] = new byte[length];
      bufferBytes +=
          HeapLayout.arrayBytes(length) - (old == null ? 0 : HeapLayout.arrayBytes(old.length));
    }
    return buffers[index];
  }

  private static int bufferIndex(int length) {
    return length <= MAX_ENTRY_BYTES ? length : MAX_ENTRY_BYTES + 1 + length % LONG_BUFFERS;
  }

  /** Returns a copy of the array if it is a {@link #buffer}; otherwise the array itself. */
  byte[] unshared(byte[] array) {
    return array == buffers[bufferIndex(array.length)] ? array.clone() : array;
  }

  /** Returns the size of all cells, used or not. */
  long capacityBytes() {
    long bytes = 0;
    for (EntrySlab slab : slabs) {
      bytes += slab == null ? 0 : slab.capacityBytes();
    }
    return bytes;
  }

  /** Returns the size of the unused cells and the buffers. */
  public long spareBytes() {
    long bytes = bufferBytes;
    for (EntrySlab slab : slabs) {
      bytes += slab == null ? 0 : slab.spareBytes();
    }
    return bytes;
  }
}
