package io.vedette.node.machine;

import io.vedette.runtime.memory.MemoryBudgets;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Compares the memory that the process really uses with its limit, such as that of its container.
 * The maximum heap size alone does not keep the process within the limit, because large values and
 * socket buffers lie outside the heap, and the JVM returns unused heap only after some seconds.
 * Thread-safe.
 */
public final class ProcessMemoryLimit {

  /** The memory reserved for mapped program files and for the kernel's socket buffers. */
  private static final long RESERVED_BYTES = 16L << 20;

  /**
   * The memory reserved for values that are still being received when writes start to be refused.
   */
  private static final long IN_FLIGHT_BYTES = 16L << 20;

  /**
   * A measurement of the process's memory.
   *
   * @param heapUsedBytes the part of the heap that holds objects, including garbage
   * @param otherBytes all memory outside the heap
   */
  public record Footprint(long heapBytes, long heapUsedBytes, long otherBytes) {}

  private final long limitBytes;
  private final Supplier<Footprint> meter;
  private final Runnable collectGarbage;
  private volatile boolean isNear;

  /** Creates a limit; 0 stands for none. */
  public ProcessMemoryLimit(long limitBytes, Supplier<Footprint> meter, Runnable collectGarbage) {
    this.limitBytes = limitBytes;
    this.meter = meter;
    this.collectGarbage = collectGarbage;
  }

  /** Returns a limit that is never reached. */
  public static ProcessMemoryLimit none() {
    return new ProcessMemoryLimit(0, ProcessMemoryLimit::measure, () -> {});
  }

  /** Returns the limit that the launcher has found for this process. */
  public static ProcessMemoryLimit ofThisProcess(SoftHeapLimit heap) {
    return new ProcessMemoryLimit(
        MemoryBudgets.LIMIT_BYTES, ProcessMemoryLimit::measure, heap::requestCollection);
  }

  /** Returns whether the last measurement was so near the limit that writes must be refused. */
  public boolean isNear() {
    return isNear;
  }

  /** Measures again if the limit is near, so that writes resume once the heap has shrunk. */
  public void tick() {
    if (isNear) {
      update();
    }
  }

  /**
   * Measures the memory use, and stalls the caller briefly if garbage is about to grow the heap
   * beyond the limit. The JVM does the same only at the maximum heap size.
   */
  public void checkHeap() {
    for (int ms = 0; limitBytes > 0 && ms < AllocationStall.MAX_STALL_MS; ms++) {
      Footprint current = update();
      if (current.heapUsedBytes + current.otherBytes + RESERVED_BYTES + IN_FLIGHT_BYTES
          <= limitBytes) {
        return;
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Measures the memory use after the off-heap values have grown. */
  public void onOffHeapGrown() {
    if (limitBytes > 0) {
      update();
    }
  }

  /**
   * Returns whether the process can grow by so many bytes. Little growth needs no new measurement.
   */
  public boolean checkGrowth(long bytes) {
    return limitBytes == 0
        || !isNear && bytes < IN_FLIGHT_BYTES / 16
        || freeBytes(update()) >= bytes;
  }

  private Footprint update() {
    Footprint current = meter.get();
    isNear = freeBytes(current) < IN_FLIGHT_BYTES;
    if (isNear) {
      collectGarbage.run();
    }
    return current;
  }

  private long freeBytes(Footprint current) {
    return limitBytes - RESERVED_BYTES - current.heapBytes - current.otherBytes;
  }

  private static Footprint measure() {
    Runtime heap = Runtime.getRuntime();
    long heapBytes = heap.totalMemory();
    return new Footprint(
        heapBytes,
        heapBytes - heap.freeMemory(),
        ResidentMemory.read().bytesOutsideHeap(heapBytes));
  }
}
