package io.vedette.cluster.process;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Reads the CPU time of any process, including its terminated threads, with Linux's {@code
 * clock_gettime(2)}. {@code /proc/PID/stat} has a resolution of only 10 ms, too coarse for a short
 * benchmark round.
 */
@SuppressWarnings("restricted") // A call into the C library.
final class CpuClock {
  /** CPUCLOCK_SCHED in a clock ID: the user and system time counted by the scheduler. */
  private static final int SCHEDULED = 2;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final MethodHandle GET_TIME =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("clock_gettime"),
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));

  private CpuClock() {}

  /** Returns the user and system CPU time. Throws if the process has exited. */
  static long nanos(long pid) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment secondsAndNanos = arena.allocate(ValueLayout.JAVA_LONG, 2);
      int clock = (int) ~pid << 3 | SCHEDULED;
      if ((int) GET_TIME.invokeExact(clock, secondsAndNanos) != 0) {
        throw ProcessId.exited(pid);
      }
      return secondsAndNanos.getAtIndex(ValueLayout.JAVA_LONG, 0) * NANOS_PER_SECOND
          + secondsAndNanos.getAtIndex(ValueLayout.JAVA_LONG, 1);
    } catch (RuntimeException e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
