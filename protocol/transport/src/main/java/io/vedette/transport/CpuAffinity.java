package io.vedette.transport;

import io.vedette.runtime.libc.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;

/**
 * Sets the CPU affinity of a thread with Linux's {@code sched_setaffinity(2)}. The target thread
 * creates the instance, and one other thread uses it.
 */
public final class CpuAffinity {
  private static final int ANYWHERE = -1;
  private static final int CALLING_THREAD = 0;

  /** The size of a {@code cpu_set_t}. */
  private static final long SET_BYTES = CpuList.MAX / Byte.SIZE;

  private final int thread = Libc.gettid();
  private final MemorySegment all = allowedSet();
  private final MemorySegment one = newSet();
  private int at = ANYWHERE;

  /** Links the functions now, because the thread that will call them must not pause. */
  private CpuAffinity() {
    Libc.schedGetcpu();
    Libc.schedSetaffinity(CALLING_THREAD, SET_BYTES, all);
  }

  private static MemorySegment newSet() {
    return Arena.ofAuto().allocate(SET_BYTES, Long.BYTES);
  }

  /** Returns the calling thread's affinity mask. */
  private static MemorySegment allowedSet() {
    MemorySegment set = newSet();
    Libc.schedGetaffinity(CALLING_THREAD, SET_BYTES, set);
    return set;
  }

  /**
   * Returns null if the C library lacks the affinity functions, or if the JVM would warn an
   * embedding application about them.
   */
  public static CpuAffinity ofCurrentThread() {
    return Libc.hasLinuxFunction("gettid") ? new CpuAffinity() : null;
  }

  /** Returns why the calling thread cannot be pinned to these CPUs; null if it can. */
  public static String rejectionReason(CpuList processors) {
    if (processors.isAny()) {
      return null;
    }
    if (Libc.gettid() < 0) {
      return "CPU affinity is not supported on this system";
    }
    BitSet usable = BitSet.valueOf(allowedSet().asByteBuffer());
    return usable.intersects(processors.numbers())
        ? null
        : "this process is not allowed to use any of these CPUs; allowed CPUs: " + usable;
  }

  /** Pins the calling thread to these CPUs. Does nothing if the kernel refuses. */
  static void pinTo(CpuList processors) {
    if (!processors.isAny()) {
      MemorySegment set = newSet();
      byte[] bytes = processors.numbers().toByteArray();
      MemorySegment.copy(bytes, 0, set, ValueLayout.JAVA_BYTE, 0, bytes.length);
      Libc.schedSetaffinity(CALLING_THREAD, SET_BYTES, set);
    }
  }

  /** Pins the target thread to the caller's current CPU. */
  public void follow() {
    int here = Libc.schedGetcpu();
    if (here != at && here >= 0 && here < CpuList.MAX) {
      one.fill((byte) 0);
      one.set(ValueLayout.JAVA_BYTE, here / Byte.SIZE, (byte) (1 << here % Byte.SIZE));
      Libc.schedSetaffinity(thread, SET_BYTES, one);
      at = here;
    }
  }

  /** Restores the target thread's original affinity. */
  public void release() {
    if (at != ANYWHERE) {
      Libc.schedSetaffinity(thread, SET_BYTES, all);
      at = ANYWHERE;
    }
  }
}
