package io.vedette.offheap;

import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.process.PeriodicTask;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * The process-wide off-heap pool for large values. A background thread returns memory to the
 * operating system after it has been unused for a while.
 */
public final class PageMemory {
  /** The free memory that is retained for reuse, which is cheaper than new system memory. */
  private static final long KEPT_BYTES = 8L << 20;

  /** In addition, free memory up to the used size divided by this number is retained. */
  private static final int KEPT_DIVISOR = 16;

  /** Free memory up to the memory limit divided by this number waits for the background thread. */
  private static final int LIMIT_DIVISOR = 32;

  /** Growth below this size is not reported for heap sizing. */
  private static final long REPORT_THRESHOLD_BYTES = 4L << 20;

  private static final long CHECK_INTERVAL_NS = 1_000_000_000;

  private static volatile Runnable growthCheck = () -> {};

  private final Thread thread =
      Thread.ofPlatform()
          .daemon()
          .name("pages")
          .inheritInheritableThreadLocals(false)
          .unstarted(this::runReleaseLoop);
  private final BuddyAllocator pool =
      new BuddyAllocator(
          SystemMemory::map, () -> LockSupport.unpark(thread), () -> growthCheck.run());
  private final OffHeapUsageNotifier heap = new OffHeapUsageNotifier();
  private final PageLeakTracker leakTracker = new PageLeakTracker(pool, this::releaseExcess);
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  private PageMemory() {}

  /** Holds the pool, which is created on first use. */
  private static final class Process {
    static final PageMemory MEMORY = begin();

    private static PageMemory begin() {
      PageMemory memory = new PageMemory();
      memory.thread.start();
      return memory;
    }
  }

  /** Sets the check that runs after every few megabytes of allocations. */
  public static void setGrowthCheck(Runnable check) {
    growthCheck = check;
  }

  /** Returns the size of the pages that belong to values. */
  public static long usedBytes() {
    return ofProcess().pool.usedBytes();
  }

  static PageMemory ofProcess() {
    return Process.MEMORY;
  }

  PageLeakTracker leakTracker() {
    return leakTracker;
  }

  /** Runs a bulk release on the background thread. */
  public static void releaseLater(Runnable release) {
    ofProcess().tasks.add(release);
    LockSupport.unpark(ofProcess().thread);
  }

  private void runReleaseLoop() {
    Runnable release = new PeriodicTask("release of large values", () -> tasks.remove().run());
    Runnable look = new PeriodicTask("off-heap memory release", this::look);
    Runnable notifyHeap =
        new PeriodicTask(
            "heap sizing", () -> heap.reportOffHeapBytes(pool.memoryBytes(REPORT_THRESHOLD_BYTES)));
    long nextCheckNs = System.nanoTime();
    while (true) {
      LockSupport.parkNanos(this, nextCheckNs - System.nanoTime());
      while (!tasks.isEmpty()) {
        release.run();
      }
      if (System.nanoTime() - nextCheckNs >= 0) {
        nextCheckNs = System.nanoTime() + CHECK_INTERVAL_NS;
        look.run();
      }
      notifyHeap.run();
    }
  }

  private void look() {
    leakTracker.releaseLeaked();
    releaseUnused();
  }

  private void releaseUnused() {
    long kept = keptBytes();
    for (Extent unused = pool.takeUnused(kept); unused != null; unused = pool.takeUnused(kept)) {
      discard(unused);
    }
  }

  /**
   * Runs on the thread that freed pages. The background thread would be too late, because the heap
   * may grow into the same room at once, as when a large argument moves from pages to an array.
   */
  private void releaseExcess() {
    if (MemoryBudgets.LIMIT_BYTES == 0) {
      return;
    }
    long kept = Math.max(keptBytes(), MemoryBudgets.LIMIT_BYTES / LIMIT_DIVISOR);
    for (Extent excess = pool.takeExcess(kept); excess != null; excess = pool.takeExcess(kept)) {
      discard(excess);
    }
  }

  private long keptBytes() {
    return KEPT_BYTES + pool.usedBytes() / KEPT_DIVISOR;
  }

  private void discard(Extent extent) {
    SystemMemory.discard(extent.memory());
    pool.onDiscarded(extent);
  }
}
