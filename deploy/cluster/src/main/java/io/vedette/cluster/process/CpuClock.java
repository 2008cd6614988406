package io.vedette.cluster.process;

import io.vedette.runtime.libc.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Reads the CPU time of any process, including its terminated threads, with Linux's {@code
 * clock_gettime(2)}. {@code /proc/PID/stat} has a resolution of only 10 ms, too coarse for a short
 * benchmark round.
 */
final class CpuClock {
  /** CPUCLOCK_SCHED in a clock ID: the user and system time counted by the scheduler. */
  private static final int SCHEDULED = 2;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private CpuClock() {}

  /** Returns the user and system CPU time. Throws if the process has exited. */
  static long nanos(long pid) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment secondsAndNanos = arena.allocate(ValueLayout.JAVA_LONG, 2);
      int clock = (int) ~pid << 3 | SCHEDULED;
      if (Libc.clockGettime(clock, secondsAndNanos) != 0) {
        throw ProcessId.exited(pid);
      }
      return secondsAndNanos.getAtIndex(ValueLayout.JAVA_LONG, 0) * NANOS_PER_SECOND
          + secondsAndNanos.getAtIndex(ValueLayout.JAVA_LONG, 1);
    }
  }
}
