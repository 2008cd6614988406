package io.vedette.offheap;

import java.lang.ref.PhantomReference;
import java.lang.ref.ReferenceQueue;
import java.util.Arrays;

/**
 * Tracks the memory pages of each {@link PagedBytes} and {@link PageBlock}, and frees them if their
 * owner is garbage collected without having been released. Thread-safe.
 */
final class PageLeakTracker {
  private static final Extent[] NOTHING = {};

  private final BuddyAllocator pool;
  private final Runnable onReleased;
  private final ReferenceQueue<Object> forgotten = new ReferenceQueue<>();
  private Claim first;

  PageLeakTracker(BuddyAllocator pool, Runnable onReleased) {
    this.pool = pool;
    this.onReleased = onReleased;
  }

  /** The pages of one value; changed by its owner only. */
  final class Claim extends PhantomReference<Object> {
    private Extent[] extents = NOTHING;
    private int count;
    private Claim next;
    private Claim previous;

    private Claim(Object owner) {
      super(owner, forgotten);
    }

    Extent extent(int index) {
      return extents[index];
    }

    int count() {
      return count;
    }

    /** Allocates one more extent, which may be smaller than requested. */
    Extent grow(int pages) {
      if (count == extents.length) {
        extents = Arrays.copyOf(extents, Math.max(1, 2 * count));
      }
      Extent taken = pool.allocate(pages);
      extents[count++] = taken;
      return taken;
    }

    /** Frees all pages. Idempotent. */
    void release() {
      synchronized (PageLeakTracker.this) {
        if (previous == this) {
          return;
        }
        if (next != null) {
          next.previous = previous;
        }
        if (previous == null) {
          first = next;
        } else {
          previous.next = next;
        }
        next = null;
        previous = this;
      }
      clear();
      for (int i = 0; i < count; i++) {
        pool.deallocate(extents[i]);
      }
      onReleased.run();
    }
  }

  Claim track(Object owner) {
    releaseLeaked();
    Claim claim = new Claim(owner);
    synchronized (this) {
      claim.next = first;
      if (first != null) {
        first.previous = claim;
      }
      first = claim;
    }
    return claim;
  }

  /** Frees the pages of values that were garbage collected without being released. */
  @SuppressWarnings("unchecked")
  void releaseLeaked() {
    for (Object found = forgotten.poll(); found != null; found = forgotten.poll()) {
      ((Claim) found).release();
    }
  }
}
