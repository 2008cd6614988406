package io.vedette.offheap;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Allocates off-heap memory in pages with the buddy algorithm. A free block has 2^n pages, and two
 * free buddies merge into one block. The unneeded pages of a block are freed immediately, so an
 * allocation wastes less than one page. The most recently freed block is reused first, because it
 * may still be in the CPU cache.
 *
 * <p>Thread-safe.
 */
final class BuddyAllocator {
  static final int PAGE_BYTES = 8 * 1024;

  /** 2^9 pages, 4 MiB: the most that is handed out at once. */
  static final int MAX_ORDER = 9;

  /** Smaller free blocks are not worth a part of their own of what was asked for. */
  private static final int MIN_PART_ORDER = 3;

  /** Nor is less than an eighth of it. */
  private static final int MAX_PART_ORDERS = 3;

  private final IntFunction<ByteBuffer> system;
  private final Runnable grown;
  private final BooleanSupplier mayGrow;
  private final int[] heads = new int[MAX_ORDER + 1];
  private Slab[] slabs = {};
  private long usedPages;
  private int uncheckedPages;
  private long touchedFreePages;

  /** The least of {@link #touchedFreePages} since {@link #takeUnused} was asked. */
  private long leastTouchedFreePages;

  /** So many used and touched pages are to be told. */
  private long reportedAtPages;

  /**
   * @param system gives memory
   * @param grown to be run when {@link #memoryBytes} grows by what was said there
   * @param mayGrow checked after every 4 MiB of allocations, which fail while it returns false
   */
  BuddyAllocator(IntFunction<ByteBuffer> system, Runnable grown, BooleanSupplier mayGrow) {
    this.mayGrow = mayGrow;
    this.system = system;
    this.grown = grown;
    Arrays.fill(heads, Slab.NONE);
  }

  /** Some pages in a row, but perhaps fewer than wanted: then more are to be asked for. */
  synchronized Extent allocate(int wantedPages) {
    int wanted = Math.min(wantedPages, 1 << MAX_ORDER);
    checkGrowth(wanted);
    int order = Integer.SIZE - Integer.numberOfLeadingZeros(wanted - 1);
    int at = find(order);
    if (at == Slab.NONE) {
      addSlab();
      at = find(order);
    }
    Slab slab = slab(at);
    int page = at - slab.firstPage;
    int found = slab.freeOrder(page);
    boolean touched = slab.isTouched(page);
    unlink(slab, page, found);
    int pages = Math.min(wanted, 1 << found);
    free(slab, page + pages, (1 << found) - pages, touched);
    usedPages += pages;
    leastTouchedFreePages = Math.min(leastTouchedFreePages, touchedFreePages);
    if (usedPages + touchedFreePages >= reportedAtPages) {
      reportedAtPages = Long.MAX_VALUE;
      grown.run();
    }
    return new Extent(at, pages, slab.slice(page, pages));
  }

  private void checkGrowth(int pages) {
    if (uncheckedPages + pages < 1 << MAX_ORDER) {
      uncheckedPages += pages;
    } else if (mayGrow.getAsBoolean()) {
      uncheckedPages = 0;
    } else {
      throw new OutOfMemoryError("a large value does not fit within the process's memory limit");
    }
  }

  /** The smallest free block of this order or more; else the largest that is worth it. */
  private int find(int order) {
    for (int o = order; o <= MAX_ORDER; o++) {
      if (heads[o] != Slab.NONE) {
        return heads[o];
      }
    }
    for (int o = order - 1; o >= Math.max(MIN_PART_ORDER, order - MAX_PART_ORDERS); o--) {
      if (heads[o] != Slab.NONE) {
        return heads[o];
      }
    }
    return Slab.NONE;
  }

  private void addSlab() {
    int first = slabs.length * Slab.PAGES;
    Slab slab = new Slab(first, system.apply(Slab.PAGES * PAGE_BYTES));
    slabs = Arrays.copyOf(slabs, slabs.length + 1);
    slabs[slabs.length - 1] = slab;
    for (int page = Slab.PAGES; page > 0; page -= 1 << MAX_ORDER) {
      link(slab, page - (1 << MAX_ORDER), MAX_ORDER, false);
    }
  }

  private Slab slab(int page) {
    return slabs[page / Slab.PAGES];
  }

  /** Takes pages back. */
  synchronized void deallocate(Extent extent) {
    Slab slab = slab(extent.firstPage());
    free(slab, extent.firstPage() - slab.firstPage, extent.pages(), true);
    usedPages -= extent.pages();
  }

  /** Frees a row of pages as the largest blocks that fit. */
  private void free(Slab slab, int from, int pages, boolean touched) {
    int page = from;
    int left = pages;
    while (left > 0) {
      int largest = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(left);
      int order = Math.min(MAX_ORDER, Math.min(largest, Integer.numberOfTrailingZeros(page)));
      join(slab, page, order, touched);
      page += 1 << order;
      left -= 1 << order;
    }
  }

  private void join(Slab slab, int from, int ofOrder, boolean wasTouched) {
    int page = from;
    int order = ofOrder;
    boolean touched = wasTouched;
    while (order < MAX_ORDER) {
      int buddy = page ^ 1 << order;
      if (slab.freeOrder(buddy) != order) {
        break;
      }
      touched |= slab.isTouched(buddy);
      unlink(slab, buddy, order);
      page = Math.min(page, buddy);
      order++;
    }
    link(slab, page, order, touched);
  }

  private void link(Slab slab, int page, int order, boolean touched) {
    int head = heads[order];
    slab.free(page, order, touched);
    slab.next[page] = head;
    slab.previous[page] = Slab.NONE;
    if (head != Slab.NONE) {
      Slab other = slab(head);
      other.previous[head - other.firstPage] = slab.firstPage + page;
    }
    heads[order] = slab.firstPage + page;
    touchedFreePages += touched ? 1 << order : 0;
  }

  private void unlink(Slab slab, int page, int order) {
    int next = slab.next[page];
    int previous = slab.previous[page];
    if (next != Slab.NONE) {
      Slab other = slab(next);
      other.previous[next - other.firstPage] = previous;
    }
    if (previous == Slab.NONE) {
      heads[order] = next;
    } else {
      Slab other = slab(previous);
      other.next[previous - other.firstPage] = next;
    }
    touchedFreePages -= slab.isTouched(page) ? 1 << order : 0;
    slab.markAllocated(page);
  }

  /** Bytes that belong to values. */
  synchronized long usedBytes() {
    return usedPages * PAGE_BYTES;
  }

  /** Bytes that belong to nobody, but for which the process has memory all the same. */
  synchronized long unusedBytes() {
    return touchedFreePages * PAGE_BYTES;
  }

  /** Bytes behind which there is memory; says so once more when they have grown by so many. */
  synchronized long memoryBytes(long untoldBytes) {
    long pages = usedPages + touchedFreePages;
    reportedAtPages = pages + untoldBytes / PAGE_BYTES;
    return pages * PAGE_BYTES;
  }

  /**
   * The largest free block behind which there is memory, if more than so many bytes of such were
   * free ever since this was asked with an answer of null; else null. Belongs to the caller until
   * {@link #onDiscarded}.
   */
  synchronized Extent takeUnused(long keptBytes) {
    if (leastTouchedFreePages * PAGE_BYTES > keptBytes) {
      for (int order = MAX_ORDER; order >= MIN_PART_ORDER; order--) {
        for (int at = heads[order]; at != Slab.NONE; at = slab(at).next[at % Slab.PAGES]) {
          Slab slab = slab(at);
          int page = at - slab.firstPage;
          if (slab.isTouched(page)) {
            unlink(slab, page, order);
            leastTouchedFreePages -= 1 << order;
            return new Extent(at, 1 << order, slab.slice(page, 1 << order));
          }
        }
      }
    }
    leastTouchedFreePages = touchedFreePages;
    return null;
  }

  /** The memory behind a block was given back to the system. */
  synchronized void onDiscarded(Extent extent) {
    Slab slab = slab(extent.firstPage());
    free(slab, extent.firstPage() - slab.firstPage, extent.pages(), false);
  }
}
