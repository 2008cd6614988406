package io.vedette.node.machine;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import io.vedette.offheap.OffHeapUsageNotifier;
import io.vedette.offheap.PageMemory;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.process.PeriodicTask;
import io.vedette.store.keyspace.layout.HeapLayout;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Keeps the heap size close to the amount of live data. By default, ZGC lets garbage fill most of
 * the heap, so a server with little data uses gigabytes and allocations touch new memory pages.
 * This class also triggers a collection after a peak, to return memory to the operating system.
 *
 * <p>It is the only class that sets the JVM's {@code SoftMaxHeapSize}, which the heap may exceed
 * when necessary. It is not used for an embedded server.
 */
public final class SoftHeapLimit implements ManagedHeap {
  /** The minimum headroom for garbage. With only 32 MB, ZGC collects continuously. */
  private static final long MIN_HEADROOM_BYTES = 96L << 20;

  /** The headroom holds the allocations of one second, up to this size. */
  private static final long MAX_RATE_HEADROOM_BYTES = 256L << 20;

  /**
   * The further headroom for each millisecond that a full collection takes. A heap of slabs is
   * collected quickly and needs little; a heap of small objects gets up to half of its size.
   */
  private static final long HEADROOM_BYTES_PER_GC_MS = 256L << 10;

  /** The minimum heap target, however much off-heap memory is in use. */
  private static final long MIN_BYTES = 64L << 20;

  /**
   * Monitoring the collector costs 50 ms of CPU time, so it starts only when the heap reaches this
   * size or half of its budget.
   */
  private static final long FROM_BYTES = 128L << 20;

  private static final long CHECK_INTERVAL_NS = 1_000_000_000;

  /** Measuring the heap takes a lock of the JVM, so most calls of {@link #awaitRoom} skip it. */
  private static final long STALL_CHECK_INTERVAL_NS = 1_000_000;

  private static final long ANY = Long.MAX_VALUE / 2;

  private static final String OPTION = "SoftMaxHeapSize";

  /** The name prefix of ZGC's management beans. */
  private static final String ZGC = "ZGC";

  /** Identifies ZGC's beans for collection cycles, as opposed to those for pauses. */
  private static final String COLLECTIONS = "Cycles";

  private static final String FULL_COLLECTIONS = "Major";
  private static final String OLD_GENERATION = "ZGC Old Generation";

  private final IdleGcPolicy garbage = new IdleGcPolicy();
  private final AtomicLong dataBytes = new AtomicLong();
  private final LiveMemoryEstimate estimate = new LiveMemoryEstimate();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("vedette-heap").unstarted(this::pollForever);
  private final AllocationStall stall =
      new AllocationStall(SoftHeapLimit::heapUsedBytes, this::requestUrgentCollection);

  private volatile HeapCapacity budget = HeapCapacity.OF_THIS_PROCESS;
  private volatile long nextStallCheckNs = System.nanoTime();
  private volatile boolean mayStall = true;
  private volatile boolean isCollectionRequested;
  private boolean follows;

  /** Heap use after the last collection; {@link #ANY} until one has been observed. */
  private long aliveBytes = ANY;

  /** The duration of the last full collection. */
  private long fullGcMs;

  private long allocatedBytes;

  /** Bytes allocated per second. It at most halves each second, to smooth bursty load. */
  private volatile long rateBytes;

  private long cpuNs;

  /** CPU use in cores, smoothed like {@link #rateBytes}. */
  private double cpuShare;

  /** The last result of {@link HeapBudget#spareBytes}. */
  private volatile long spareBytes;

  private volatile long pageBytes;
  private long goalBytes = Runtime.getRuntime().maxMemory();

  private SoftHeapLimit() {}

  /** Starts managing the heap size of this process. */
  public static SoftHeapLimit begin() {
    SoftHeapLimit goal = new SoftHeapLimit();
    goal.thread.start();
    OffHeapUsageNotifier.setListener(goal::outside);
    return goal;
  }

  @Override
  public void dataChanged(long moreBytes) {
    dataBytes.addAndGet(moreBytes);
  }

  @Override
  public void setBudget(HeapCapacity next) {
    budget = next;
    LockSupport.unpark(thread);
  }

  @Override
  public void awaitRoom() {
    if (mayStall && System.nanoTime() - nextStallCheckNs >= 0) {
      // Garbage may use the reserve and the spare memory until the process exceeds them. Off-heap
      // values count twice, so that garbage alone does not make HeapBudget hold writes.
      HeapCapacity current = budget;
      long spare = spareBytes;
      long lostBytes = Math.max(excessBytes(current) - spare, 2 * pageBytes);
      stall.awaitRoom(
          current.heapBytes() + Math.max(0, current.reserveBytes() + spare - lostBytes));
      nextStallCheckNs = System.nanoTime() + STALL_CHECK_INTERVAL_NS;
    }
  }

  /** Whether the heap and the off-heap values exceed a budget and its reserve. */
  boolean exceeds(HeapCapacity capacity) {
    return excessBytes(capacity) > 0;
  }

  private long excessBytes(HeapCapacity of) {
    return Runtime.getRuntime().totalMemory() + pageBytes - of.heapBytes() - of.reserveBytes();
  }

  /** Returns the estimate that this class compares with the result of each collection. */
  public LiveMemoryEstimate estimate() {
    return estimate;
  }

  long offHeapBytes() {
    return pageBytes;
  }

  /** Requests a garbage collection within a second, regardless of the load. Thread-safe. */
  void requestCollection() {
    isCollectionRequested = true;
  }

  /** Like {@link #requestCollection}, but the collection starts at once. */
  void requestUrgentCollection() {
    requestCollection();
    LockSupport.unpark(thread);
  }

  private void pollForever() {
    long nextCheckNs = System.nanoTime() + CHECK_INTERVAL_NS;
    while (true) {
      LockSupport.parkNanos(this, nextCheckNs - System.nanoTime());
      try {
        if (System.nanoTime() - nextCheckNs >= 0) {
          nextCheckNs = System.nanoTime() + CHECK_INTERVAL_NS;
          look();
        }
        aim();
        if (isCollectionRequested) {
          collect();
        }
      } catch (RuntimeException | Error _) {
        // Keep monitoring after an error, which may mean that the heap is full.
        garbage.collected(usedBytes(), dataBytes.get());
      }
    }
  }

  /** The JVM does not list the threads of the collector and the compilers. */
  private void sampleCpu(long[] threadCpuNs) {
    long allNs = 0;
    for (long ns : threadCpuNs) {
      allNs += ns;
    }
    cpuShare = Math.max(cpuShare / 2, (double) (allNs - cpuNs) / CHECK_INTERVAL_NS);
    cpuNs = allNs;
  }

  private void look() {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    sampleCpu(threads.getThreadCpuTime(threads.getAllThreadIds()));
    long allAllocatedBytes = threads.getTotalThreadAllocatedBytes();
    rateBytes = Math.max(rateBytes / 2, allAllocatedBytes - allocatedBytes);
    allocatedBytes = allAllocatedBytes;
    long sizeBytes = Runtime.getRuntime().totalMemory() + pageBytes;
    if (!follows && sizeBytes >= Math.min(FROM_BYTES, budget.heapBytes() / 2)) {
      follows = true;
      follow();
    }
    // A memory limit replaces the plan, and has no allowance to spare.
    if (MemoryBudgets.LIMIT_BYTES == 0 && sizeBytes >= budget.heapBytes() / 2) {
      spareBytes = HeapBudget.spareBytes(ResidentMemory.read(), pageBytes);
    }
    if (garbage.checkDue(cpuShare, rateBytes, usedBytes(), dataBytes.get())
        || estimate.isMeasurementDue(MonotonicClock.nowMs())) {
      collect();
    }
  }

  private void collect() {
    long data = dataBytes.get();
    if (isConcurrentCollector()) {
      System.gc();
      stall.onFullCollection(oldGenerationBytes());
    } else {
      // Any other collector frees garbage only while the program allocates.
      mayStall = false;
    }
    // This collection also answers the requests that were made while it ran.
    isCollectionRequested = false;
    // Data deleted during the collection may still have counted as live.
    garbage.collected(usedBytes(), Math.max(data, dataBytes.get()));
  }

  /** Whether the collector is ZGC. Any other would pause all clients. */
  private static boolean isConcurrentCollector() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .allMatch(collector -> collector.getName().startsWith(ZGC));
  }

  /** Includes off-heap pages, because a collection also finds those that were never released. */
  private synchronized long usedBytes() {
    return heapUsedBytes() + pageBytes;
  }

  private static long oldGenerationBytes() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals(OLD_GENERATION))
        .mapToLong(pool -> pool.getUsage().getUsed())
        .sum();
  }

  private static long heapUsedBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private void follow() {
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector.getName().endsWith(COLLECTIONS)
          && collector instanceof NotificationEmitter of) {
        // The JVM's notification thread dies if a listener throws.
        of.addNotificationListener(
            (notification, _) ->
                new PeriodicTask("sizing the heap", () -> collected(notification)).run(),
            null,
            null);
        aim(0);
      }
    }
  }

  private void collected(Notification notification) {
    if (notification.getUserData() instanceof CompositeData data) {
      GarbageCollectionNotificationInfo info = GarbageCollectionNotificationInfo.from(data);
      Map<String, MemoryUsage> pools = info.getGcInfo().getMemoryUsageAfterGc();
      long heapBytes =
          pools.entrySet().stream()
              .filter(pool -> pool.getKey().startsWith(ZGC))
              .mapToLong(pool -> pool.getValue().getUsed())
              .sum();
      long offHeapBytes =
          pageBytes == 0
              ? 0
              : Math.max(
                  0, PageMemory.usedBytes() - MemoryLedger.ofProcess().bytes(MemoryKind.INPUT));
      if (info.getGcName().contains(FULL_COLLECTIONS)) {
        long durationMs = info.getGcInfo().getDuration();
        setFullGcMs(durationMs);
        // The young generation holds the garbage that was allocated while the collection ran.
        long liveBytes = pools.get(OLD_GENERATION).getUsed() + offHeapBytes;
        estimate.onFullCollection(liveBytes, durationMs, MonotonicClock.nowMs());
      } else {
        estimate.onCollection(heapBytes + offHeapBytes);
      }
      aim(heapBytes);
    }
  }

  private synchronized void setFullGcMs(long durationMs) {
    fullGcMs = durationMs;
  }

  private synchronized void aim(long collectedBytes) {
    aliveBytes = collectedBytes;
    aim();
  }

  /** Sets the amount of off-heap memory used by large values. Thread-safe. */
  private synchronized void outside(long bytes) {
    pageBytes = bytes;
    aim();
  }

  private synchronized void aim() {
    long ceilingBytes = Runtime.getRuntime().maxMemory();
    // ZGC keeps one medium page of the soft limit free, and a higher ceiling makes that page
    // larger.
    long unusableBytes =
        HeapLayout.mediumPageBytes(ceilingBytes)
            - HeapLayout.mediumPageBytes(budget.heapBytes() + budget.reserveBytes());
    long wanted =
        Math.min(
            ceilingBytes,
            of(aliveBytes, rateBytes, fullGcMs, pageBytes, budget.heapBytes()) + unusableBytes);
    if (Math.abs(wanted - goalBytes) > Math.min(goalBytes / 16, MIN_HEADROOM_BYTES / 4)) {
      goalBytes = wanted;
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .setVMOption(OPTION, Long.toString(wanted));
    }
  }

  /**
   * Returns the target heap size.
   *
   * @param aliveBytes the live data on the heap
   * @param rateBytes the allocation per second
   * @param fullGcMs the duration of the last full collection
   * @param outsideBytes the off-heap memory, for which the heap leaves room
   * @param limitBytes the heap's budget
   */
  static long of(
      long aliveBytes, long rateBytes, long fullGcMs, long outsideBytes, long limitBytes) {
    long left = Math.min(limitBytes, Math.max(MIN_BYTES, limitBytes - outsideBytes));
    long headroomBytes =
        Math.clamp(rateBytes, MIN_HEADROOM_BYTES, MAX_RATE_HEADROOM_BYTES)
            + Math.min(aliveBytes / 2, fullGcMs * HEADROOM_BYTES_PER_GC_MS);
    return Math.min(left, aliveBytes + headroomBytes);
  }
}
