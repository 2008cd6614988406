package io.vedette.node.machine;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import io.vedette.node.machine.HeapGovernor.Urgency;
import io.vedette.node.machine.HeapGovernor.Verdict;
import io.vedette.offheap.OffHeapUsageNotifier;
import io.vedette.offheap.PageMemory;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.process.PeriodicTask;
import io.vedette.store.keyspace.layout.HeapLayout;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Measures the JVM of this process, and applies the verdicts of the {@link HeapGovernor} to it. It
 * is the only class that sets {@code SoftMaxHeapSize} or forces a collection. Thread-safe.
 */
final class JvmHeap implements ManagedHeap {
  /**
   * Subscribing to collections costs 50 ms of CPU time, so it waits until the process reaches this
   * size or half of its budget.
   */
  private static final long SUBSCRIBE_AT_BYTES = 128L << 20;

  /** The soft limit changes by at least this size, or by a sixteenth. */
  private static final long SOFT_MAX_STEP_BYTES = 24L << 20;

  private static final long INTERVAL_NS = 1_000_000_000;

  private final Runtime runtime = Runtime.getRuntime();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("vedette-heap").unstarted(this::runForever);
  private ProcessMemory memory;
  private volatile long offHeapBytes;
  private volatile long otherBytes;

  /** At most halves each second, to smooth a bursty load. So does {@link #cpuShare}. */
  private volatile long allocationBytesPerSecond;

  private volatile double cpuShare;
  private volatile boolean canShrink = true;
  private volatile boolean isCollectionRequested;
  private boolean isSubscribed;
  private long allocatedBytes;
  private long cpuNs;
  private long softMaxBytes = runtime.maxMemory();

  void start(ProcessMemory owner) {
    memory = owner;
    thread.start();
    OffHeapUsageNotifier.setListener(bytes -> {
      offHeapBytes = bytes;
      setSoftMax(owner.update());
    });
  }

  @Override
  public Usage measure(boolean isExact) {
    long heapBytes = runtime.totalMemory();
    long objectBytes = heapBytes - runtime.freeMemory();
    long pageBytes = offHeapBytes;
    if (isExact) {
      otherBytes = ResidentMemory.read().bytesOutsideHeap(heapBytes) - pageBytes;
    }
    return new Usage(
        heapBytes,
        objectBytes,
        pageBytes,
        pageBytes == 0 ? 0 : MemoryLedger.ofProcess().arrivedInputBytes(),
        otherBytes,
        allocationBytesPerSecond,
        cpuShare,
        canShrink);
  }

  @Override
  public void requestCollection() {
    if (!isCollectionRequested) {
      isCollectionRequested = true;
      LockSupport.unpark(thread);
    }
  }

  private void runForever() {
    Runnable sample = new PeriodicTask("sampling the heap", this::sample);
    Runnable collect = new PeriodicTask("collecting garbage", () -> memory.collect(this::collect));
    long nextSampleNs = System.nanoTime() + INTERVAL_NS;
    while (true) {
      LockSupport.parkNanos(this, nextSampleNs - System.nanoTime());
      if (System.nanoTime() - nextSampleNs >= 0) {
        nextSampleNs = System.nanoTime() + INTERVAL_NS;
        sample.run();
      }
      if (isCollectionRequested) {
        collect.run();
        // The collection also answers the requests that were made while it ran.
        isCollectionRequested = false;
      }
    }
  }

  private void sample() {
    // The JVM does not list the threads of the collector and the compilers.
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long allCpuNs = Arrays.stream(threads.getThreadCpuTime(threads.getAllThreadIds())).sum();
    cpuShare = Math.max(cpuShare / 2, (double) (allCpuNs - cpuNs) / INTERVAL_NS);
    cpuNs = allCpuNs;
    long allBytes = threads.getTotalThreadAllocatedBytes();
    allocationBytesPerSecond = Math.max(allocationBytesPerSecond / 2, allBytes - allocatedBytes);
    allocatedBytes = allBytes;

    long sizeBytes = runtime.totalMemory() + offHeapBytes;
    long halfBudgetBytes = memory.budget().heapBytes() / 2;
    if (!isSubscribed && sizeBytes >= Math.min(SUBSCRIBE_AT_BYTES, halfBudgetBytes)) {
      isSubscribed = true;
      subscribe();
    }
    measure(sizeBytes >= halfBudgetBytes);
    Verdict verdict = memory.update();
    setSoftMax(verdict);
    if (verdict.collection() == Urgency.PERIODIC) {
      isCollectionRequested = true;
    }
  }

  /** Any other collector than ZGC would pause all clients. */
  private void collect() {
    boolean isZgc =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .allMatch(collector -> collector.getName().startsWith("ZGC"));
    long minHeapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getInit();
    canShrink = isZgc && minHeapBytes < memory.budget().heapBytes() / 2;
    if (isZgc) {
      System.gc();
    }
  }

  private void subscribe() {
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      // ZGC's other beans report its pauses.
      if (collector.getName().endsWith("Cycles") && collector instanceof NotificationEmitter of) {
        // The JVM's notification thread dies if a listener throws.
        of.addNotificationListener(
            (notification, _) ->
                new PeriodicTask("sizing the heap", () -> onCollection(notification)).run(),
            null,
            null);
        // A low soft limit causes the first collection, which measures the heap.
        memory.onCollection(new Collection(false, 0, 0, 0, 0));
      }
    }
  }

  private void onCollection(Notification notification) {
    GarbageCollectionNotificationInfo info =
        GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
    Map<String, MemoryUsage> pools = info.getGcInfo().getMemoryUsageAfterGc();
    long valueBytes =
        offHeapBytes == 0
            ? 0
            : Math.max(
                0, PageMemory.usedBytes() - MemoryLedger.ofProcess().bytes(MemoryKind.INPUT));
    memory.onCollection(
        new Collection(
            info.getGcName().contains("Major"),
            pools.get("ZGC Old Generation").getUsed(),
            pools.get("ZGC Young Generation").getUsed(),
            valueBytes,
            info.getGcInfo().getDuration()));
    setSoftMax(memory.update());
  }

  private synchronized void setSoftMax(Verdict verdict) {
    // ZGC keeps one medium page of the soft limit free, whose size follows the maximum heap size.
    HeapCapacity budget = memory.budget();
    long unusableBytes =
        HeapLayout.mediumPageBytes(runtime.maxMemory())
            - HeapLayout.mediumPageBytes(budget.heapBytes() + budget.reserveBytes());
    long bytes = Math.min(runtime.maxMemory(), verdict.softMaxBytes() + unusableBytes);
    if (Math.abs(bytes - softMaxBytes) > Math.min(softMaxBytes / 16, SOFT_MAX_STEP_BYTES)) {
      softMaxBytes = bytes;
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .setVMOption("SoftMaxHeapSize", Long.toString(bytes));
    }
  }
}
