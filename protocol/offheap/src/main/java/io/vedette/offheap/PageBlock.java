package io.vedette.offheap;

import java.lang.ref.Reference;
import java.nio.ByteBuffer;

/**
 * A fixed amount of contiguous off-heap memory with one owner. Bytes are only copied in and out, so
 * nothing refers to the memory after {@link #release}. A block that is dropped without a release is
 * freed after garbage collection.
 */
public final class PageBlock {
  /** The smallest size that the pool returns to the operating system. It is never split. */
  public static final int BYTES = BuddyAllocator.PAGE_BYTES << BuddyAllocator.MIN_PART_ORDER;

  private final PageLeakTracker.Claim claim;

  /** Null after the release, so that a late access fails. */
  private ByteBuffer memory;

  /** Allocates a block with any content. */
  public PageBlock() {
    claim = PageMemory.ofProcess().leakTracker().track(this);
    Extent extent = claim.grow(BYTES / BuddyAllocator.PAGE_BYTES);
    memory = extent.memory();
    if (!extent.wasTouched()) {
      SystemMemory.populate(memory);
    }
  }

  /** Whether this process can return the memory of released blocks to the operating system. */
  public static boolean isReturnable() {
    return SystemMemory.isNative();
  }

  public void write(int at, byte[] source, int offset, int count) {
    memory.put(at, source, offset, count);
    Reference.reachabilityFence(this);
  }

  public void read(int from, byte[] target, int at, int count) {
    memory.get(from, target, at, count);
    Reference.reachabilityFence(this);
  }

  public void release() {
    memory = null;
    claim.release();
  }
}
