package io.vedette.lua.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/**
 * Enforces the memory limit of a script. It uses the JVM's per-thread allocation counter, and
 * measures the live heap only after the script has allocated more than it may hold.
 */
public final class ScriptMemoryLimit {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int LARGE_BYTES = 1 << 10;
  private static final int UNCHECKED_BYTES = 1 << 20;
  private static final int MAX_BYTES = Integer.MAX_VALUE - 64;

  private final LuaHost host;
  private long limitBytes;
  private long heapAtStart;
  private long allocatedAtCheck = -1;
  private long allowance;
  private long unchecked;

  ScriptMemoryLimit(LuaHost host) {
    this.host = host;
  }

  /** Called before an allocation whose size the script controls. */
  public static void checkLarge(long bytes) {
    if (bytes > LARGE_BYTES) {
      ResourceMeter running = ResourceMeter.running();
      if (running != null) {
        running.memory().add(bytes);
      } else if (bytes > MAX_BYTES) {
        throw notEnough();
      }
    }
  }

  /** Returns the JVM's default thread stack size. */
  public static int threadStackBytes() {
    HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    int kilobytes = Integer.parseInt(vm.getVMOption("ThreadStackSize").getValue());
    return kilobytes == 0 ? 1 << 20 : kilobytes << 10;
  }

  static long cpuNanos() {
    return THREADS.getCurrentThreadCpuTime();
  }

  static LuaError notEnough() {
    return new LuaError(LuaString.of("not enough memory"));
  }

  /** Starts a script. The baseline is taken lazily, because most scripts end before any check. */
  void start() {
    heapAtStart = -1;
    allocatedAtCheck = -1;
  }

  ScriptMemoryLimit withSameLimit() {
    return new ScriptMemoryLimit(host);
  }

  /** Stops counting the thread's allocations until the returned action runs. */
  Runnable suspend() {
    if (allocatedAtCheck < 0) {
      return () -> {};
    }
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - allocatedAtCheck;
    return () ->
        allocatedAtCheck = Math.max(0, THREADS.getCurrentThreadAllocatedBytes() - allocated);
  }

  /** Counts an allocation, and checks the limit once enough bytes have accumulated. */
  private void add(long bytes) {
    unchecked += bytes;
    if (unchecked > UNCHECKED_BYTES) {
      unchecked = 0;
      check(bytes);
    }
  }

  /** Throws if the additional bytes would exceed the limit. */
  void check(long moreBytes) {
    if (allocatedAtCheck < 0) {
      allocatedAtCheck = THREADS.getCurrentThreadAllocatedBytes();
      limitBytes = host.memoryLimitBytes();
      allowance = limitBytes;
    }
    if (moreBytes > limitBytes || moreBytes > MAX_BYTES) {
      throw notEnough();
    }
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - allocatedAtCheck + moreBytes;
    if (allocated > allowance) {
      measure(moreBytes);
    }
  }

  /** Measures the live heap, because allocations have exceeded the allowance. */
  private void measure(long moreBytes) {
    long heap = heapBytes();
    if (heapAtStart < 0) {
      heapAtStart = Math.max(0, heap - allowance);
    }
    if (freeBytes(heap, moreBytes) < moreBytes) {
      System.gc();
      heap = heapBytes();
      if (freeBytes(heap, moreBytes) < moreBytes) {
        throw notEnough();
      }
    }
    long free = freeBytes(heap, moreBytes);
    allowance = Math.max(free, limitBytes / 4);
    allocatedAtCheck = THREADS.getCurrentThreadAllocatedBytes();
  }

  private long freeBytes(long heap, long moreBytes) {
    long freeBytes = limitBytes - Math.max(0, heap - heapAtStart - host.writtenBytes());
    // The script's writes may have left less than its limit.
    return moreBytes > UNCHECKED_BYTES
        ? Math.min(freeBytes, Runtime.getRuntime().maxMemory() - heap)
        : freeBytes;
  }

  private static long heapBytes() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
