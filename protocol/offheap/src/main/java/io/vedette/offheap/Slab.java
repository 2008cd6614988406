package io.vedette.offheap;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A region of off-heap memory that a {@link BuddyAllocator} divides into pages. For the first page
 * of each free block, it stores the block's size and its links in the free list.
 */
final class Slab {
  static final int PAGES = 8 * 1024;
  static final int NONE = -1;

  private static final byte UNUSED = 1;

  /** Number of the slab's first page among all pages. */
  final int firstPage;

  final ByteBuffer memory;
  final int[] next = new int[PAGES];
  final int[] previous = new int[PAGES];

  /** The block's order plus one for the first page of a free block; otherwise 0. */
  private final byte[] free = new byte[PAGES];

  /** For the first page of a block, whether the block may be resident. */
  private final byte[] touched = new byte[PAGES];

  Slab(int firstPage, ByteBuffer memory) {
    this.firstPage = firstPage;
    this.memory = memory;
    Arrays.fill(next, NONE);
    Arrays.fill(previous, NONE);
  }

  /** Order of the free block that begins at a page, or {@link #NONE}. */
  int freeOrder(int page) {
    return free[page] - 1;
  }

  boolean isTouched(int page) {
    return touched[page] == UNUSED;
  }

  void free(int page, int order, boolean wasTouched) {
    free[page] = (byte) (order + 1);
    touched[page] = wasTouched ? UNUSED : 0;
  }

  void markAllocated(int page) {
    free[page] = 0;
  }

  ByteBuffer slice(int page, int pages) {
    return memory.slice(page * BuddyAllocator.PAGE_BYTES, pages * BuddyAllocator.PAGE_BYTES);
  }
}
