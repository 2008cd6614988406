package io.vedette.store.keyspace.value;

import io.vedette.offheap.PageBlock;

/**
 * Stores the strings of 1 to 64 kB of one table off-heap, in one {@link StringSlab} for each size
 * class. A cell is never shared: replies, snapshots and other tables get copies. Confined to the
 * table's thread.
 */
public final class StringSlabs {
  /** The shortest string in a slab. A shorter one is cheaper as a packed entry. */
  public static final int MIN_BYTES = 1281;

  /** Each doubling of the size has 16 size classes, so a cell wastes less than a sixteenth. */
  private static final int CLASS_BITS = 4;

  final byte[] buffer = new byte[PageBlock.BYTES];
  private final StringSlab[] slabs = new StringSlab[sizeClass(PageBlock.BYTES) + 1];

  /** The number of slabs that hold a block. */
  int usedSlabs;

  /** Whether a string of this length can be stored in a slab. */
  public static boolean accepts(int length) {
    return length >= MIN_BYTES && length <= PageBlock.BYTES && PageBlock.isReturnable();
  }

  private static int stepBits(int length) {
    return 31 - Integer.numberOfLeadingZeros(length - 1) - CLASS_BITS;
  }

  private static int sizeClass(int length) {
    return (stepBits(length) << CLASS_BITS) + (length - 1 >> stepBits(length));
  }

  static int cellBytes(int length) {
    return (length - 1 | (1 << stepBits(length)) - 1) + 1;
  }

  /** Whether the slab for this length is in use, or the limit allows one more slab. */
  public boolean hasSlabFor(int length, long maxSlabs) {
    StringSlab slab = slabs[sizeClass(length)];
    return usedSlabs < maxSlabs || slab != null && slab.hasBlocks();
  }

  /** Copies a string into a new cell. The value must be stored in the table of these slabs. */
  public StringValue store(byte[] source, int offset, int length) {
    int sizeClass = sizeClass(length);
    if (slabs[sizeClass] == null) {
      slabs[sizeClass] = new StringSlab(this, cellBytes(length));
    }
    return new StringValue(slabs[sizeClass], source, offset, length);
  }

  /** Returns the size of the buffer and of the off-heap memory that holds no string. */
  public long spareBytes() {
    long bytes = buffer.length;
    for (StringSlab slab : slabs) {
      bytes += slab == null ? 0 : slab.spareBytes();
    }
    return bytes;
  }

  /** Frees all cells at once. Their values must not be used afterwards. */
  public void release() {
    for (StringSlab slab : slabs) {
      if (slab != null) {
        slab.releaseBlocksFrom(0);
      }
    }
  }
}
