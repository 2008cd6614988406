package io.vedette.offheap;

import java.nio.ByteBuffer;
import java.util.Arrays;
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

  /** The largest single allocation: 2^9 pages, or 4 MiB. */
  static final int MAX_ORDER = 9;

  /** The minimum order of a block that is used for part of a larger request. */
  static final int MIN_PART_ORDER = 3;

  /** A partial allocation must cover at least an eighth of the request. */
  private static final int MAX_PART_ORDERS = 3;

  private final IntFunction<ByteBuffer> system;
  private final Runnable grown;
  private final Runnable measure;

  /** The first block of each free list; see {@link #list}. */
  private final int[] heads = new int[2 * (MAX_ORDER + 1)];

  private Slab[] slabs = {};
  private long usedPages;
  private int uncheckedPages;
  private long touchedFreePages;

  /** The part of {@link #touchedFreePages} in blocks that are large enough to be released. */
  private long releasablePages;

  /** The minimum of {@link #touchedFreePages} since {@link #takeUnused} last returned null. */
  private long leastTouchedFreePages;

  /** The number of resident pages at which the growth callback runs. */
  private long reportedAtPages;

  /**
   * @param system allocates memory from the operating system
   * @param grown runs when memory has grown by the amount passed to {@link #memoryBytes}
   * @param measure runs after every 4 MiB of allocations
   */
  BuddyAllocator(IntFunction<ByteBuffer> system, Runnable grown, Runnable measure) {
    this.measure = measure;
    this.system = system;
    this.grown = grown;
    Arrays.fill(heads, Slab.NONE);
  }

  /** Allocates contiguous pages. If it returns fewer than requested, call it again for the rest. */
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
    return new Extent(at, pages, slab.slice(page, pages), touched);
  }

  private void checkGrowth(int pages) {
    if (uncheckedPages + pages < 1 << MAX_ORDER) {
      uncheckedPages += pages;
    } else {
      uncheckedPages = 0;
      measure.run();
    }
  }

  /** Returns the smallest free block that fits, or else the largest usable partial block. */
  private int find(int order) {
    for (int o = order; o <= MAX_ORDER; o++) {
      if (firstFree(o) != Slab.NONE) {
        return firstFree(o);
      }
    }
    for (int o = order - 1; o >= Math.max(MIN_PART_ORDER, order - MAX_PART_ORDERS); o--) {
      if (firstFree(o) != Slab.NONE) {
        return firstFree(o);
      }
    }
    return Slab.NONE;
  }

  /** Resident blocks have their own lists, so that reuse and release find them without a search. */
  private static int list(int order, boolean touched) {
    return 2 * order + (touched ? 1 : 0);
  }

  private int firstFree(int order) {
    int resident = heads[list(order, true)];
    return resident != Slab.NONE ? resident : heads[list(order, false)];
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

  synchronized void deallocate(Extent extent) {
    Slab slab = slab(extent.firstPage());
    free(slab, extent.firstPage() - slab.firstPage, extent.pages(), true);
    usedPages -= extent.pages();
  }

  /** Frees a range of pages as the largest blocks that fit. */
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
    int head = heads[list(order, touched)];
    slab.free(page, order, touched);
    slab.next[page] = head;
    slab.previous[page] = Slab.NONE;
    if (head != Slab.NONE) {
      Slab other = slab(head);
      other.previous[head - other.firstPage] = slab.firstPage + page;
    }
    heads[list(order, touched)] = slab.firstPage + page;
    touchedFreePages += touched ? 1 << order : 0;
    releasablePages += touched && order >= MIN_PART_ORDER ? 1 << order : 0;
  }

  private void unlink(Slab slab, int page, int order) {
    int next = slab.next[page];
    int previous = slab.previous[page];
    if (next != Slab.NONE) {
      Slab other = slab(next);
      other.previous[next - other.firstPage] = previous;
    }
    if (previous == Slab.NONE) {
      heads[list(order, slab.isTouched(page))] = next;
    } else {
      Slab other = slab(previous);
      other.next[previous - other.firstPage] = next;
    }
    touchedFreePages -= slab.isTouched(page) ? 1 << order : 0;
    releasablePages -= slab.isTouched(page) && order >= MIN_PART_ORDER ? 1 << order : 0;
    slab.markAllocated(page);
  }

  /** Bytes that belong to values. */
  synchronized long usedBytes() {
    return usedPages * PAGE_BYTES;
  }

  /** Returns the size of the pages that are free but still resident. */
  synchronized long unusedBytes() {
    return touchedFreePages * PAGE_BYTES;
  }

  /** Returns the resident size, and arms the growth callback for the given increase. */
  synchronized long memoryBytes(long reportThresholdBytes) {
    long pages = usedPages + touchedFreePages;
    reportedAtPages = pages + reportThresholdBytes / PAGE_BYTES;
    return pages * PAGE_BYTES;
  }

  /**
   * Removes and returns the largest resident free block, if more than {@code keptBytes} have stayed
   * free since this method last returned null; otherwise returns null. The caller owns the block
   * until {@link #onDiscarded}.
   */
  synchronized Extent takeUnused(long keptBytes) {
    Extent unused = leastTouchedFreePages * PAGE_BYTES > keptBytes ? takeLargestResident() : null;
    leastTouchedFreePages =
        unused == null ? touchedFreePages : leastTouchedFreePages - unused.pages();
    return unused;
  }

  /** Like {@link #takeUnused}, but also takes a block that has only just become free. */
  synchronized Extent takeExcess(long keptBytes) {
    Extent excess = releasablePages * PAGE_BYTES > keptBytes ? takeLargestResident() : null;
    leastTouchedFreePages = Math.min(leastTouchedFreePages, touchedFreePages);
    return excess;
  }

  private Extent takeLargestResident() {
    for (int order = MAX_ORDER; order >= MIN_PART_ORDER; order--) {
      int at = heads[list(order, true)];
      if (at != Slab.NONE) {
        Slab slab = slab(at);
        int page = at - slab.firstPage;
        unlink(slab, page, order);
        return new Extent(at, 1 << order, slab.slice(page, 1 << order), true);
      }
    }
    return null;
  }

  /** Takes back a block whose memory was returned to the operating system. */
  synchronized void onDiscarded(Extent extent) {
    Slab slab = slab(extent.firstPage());
    free(slab, extent.firstPage() - slab.firstPage, extent.pages(), false);
  }
}
