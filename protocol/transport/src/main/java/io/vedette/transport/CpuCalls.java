package io.vedette.transport;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Bindings for the C library's CPU affinity functions. Kernel errors are ignored. */
@SuppressWarnings("restricted") // Calls into the C library.
final class CpuCalls {
  /** Size of a {@code cpu_set_t}. */
  private static final long SET_BYTES = CpuList.MAX / Byte.SIZE;

  private static final FunctionDescriptor NUMBER = FunctionDescriptor.of(ValueLayout.JAVA_INT);
  private static final FunctionDescriptor AFFINITY =
      FunctionDescriptor.of(
          ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS);

  private final MethodHandle processor = handle("sched_getcpu", NUMBER);
  private final MethodHandle thread = handle("gettid", NUMBER);
  private final MethodHandle getAffinity = handle("sched_getaffinity", AFFINITY);
  private final MethodHandle setAffinity = handle("sched_setaffinity", AFFINITY);

  private CpuCalls() {}

  private static MethodHandle handle(String name, FunctionDescriptor type) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type);
  }

  /** Lazily holds the bindings, which are null if the C library lacks a function. */
  private static final class Found {
    static final CpuCalls CALLS = look();

    private static CpuCalls look() {
      try {
        return new CpuCalls();
      } catch (RuntimeException _) {
        return null;
      }
    }
  }

  /** Returns null if the C library lacks a function, as on macOS and with musl before 1.2. */
  static CpuCalls find() {
    return Found.CALLS;
  }

  /** Allocates an empty {@code cpu_set_t}. */
  static MemorySegment newSet() {
    return Arena.ofAuto().allocate(SET_BYTES, Long.BYTES);
  }

  /** The processor that the calling thread runs on; negative if unknown. */
  int processor() {
    try {
      return (int) processor.invokeExact();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the kernel's id of the calling thread. */
  int thread() {
    try {
      return (int) thread.invokeExact();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Reads the calling thread's affinity mask. */
  void get(MemorySegment set) {
    try {
      int _ = (int) getAffinity.invokeExact(0, SET_BYTES, set);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sets a thread's affinity mask. */
  void set(int thread, MemorySegment set) {
    try {
      int _ = (int) setAffinity.invokeExact(thread, SET_BYTES, set);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
