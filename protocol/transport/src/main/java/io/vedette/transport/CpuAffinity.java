package io.vedette.transport;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;

/**
 * Sets the CPU affinity of a thread with Linux's {@code sched_setaffinity(2)}. The target thread
 * creates the instance, and one other thread uses it.
 */
public final class CpuAffinity {
  private static final int ANYWHERE = -1;

  private final CpuCalls calls;
  private final int thread;
  private final MemorySegment all;
  private final MemorySegment one;
  private int at = ANYWHERE;

  private CpuAffinity(CpuCalls calls) {
    this.calls = calls;
    this.thread = calls.thread();
    this.all = CpuCalls.newSet();
    this.one = CpuCalls.newSet();
    calls.get(all);
  }

  /**
   * Returns null if the C library lacks the affinity functions, or if the JVM would warn an
   * embedding application about them.
   */
  public static CpuAffinity ofCurrentThread() {
    CpuCalls calls = CpuCalls.class.getModule().isNativeAccessEnabled() ? CpuCalls.find() : null;
    return calls == null ? null : new CpuAffinity(calls);
  }

  /** Returns why the calling thread cannot be pinned to these CPUs; null if it can. */
  public static String rejectionReason(CpuList processors) {
    if (processors.isAny()) {
      return null;
    }
    CpuCalls calls = CpuCalls.find();
    if (calls == null) {
      return "CPU affinity is not supported on this system";
    }
    MemorySegment allowed = CpuCalls.newSet();
    calls.get(allowed);
    BitSet usable = BitSet.valueOf(allowed.asByteBuffer());
    return usable.intersects(processors.numbers())
        ? null
        : "this process is not allowed to use any of these CPUs; allowed CPUs: " + usable;
  }

  /** Pins the calling thread to these CPUs. Does nothing if the kernel refuses. */
  static void pinTo(CpuList processors) {
    if (!processors.isAny() && CpuCalls.find() instanceof CpuCalls calls) {
      MemorySegment set = CpuCalls.newSet();
      byte[] bytes = processors.numbers().toByteArray();
      MemorySegment.copy(bytes, 0, set, ValueLayout.JAVA_BYTE, 0, bytes.length);
      calls.set(calls.thread(), set);
    }
  }

  /** Pins the target thread to the caller's current CPU. */
  public void follow() {
    int here = calls.processor();
    if (here != at && here >= 0 && here < CpuList.MAX) {
      one.fill((byte) 0);
      one.set(ValueLayout.JAVA_BYTE, here / Byte.SIZE, (byte) (1 << here % Byte.SIZE));
      calls.set(thread, one);
      at = here;
    }
  }

  /** Restores the target thread's original affinity. */
  public void release() {
    if (at != ANYWHERE) {
      calls.set(thread, all);
      at = ANYWHERE;
    }
  }
}
