package io.vedette.runtime.libc;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.NoSuchElementException;

/**
 * Calls functions of the C library. The parameters and results are those of their manual pages. A
 * function that the system lacks, or that the JVM forbids, fails with the result -1.
 *
 * <p>Each method keeps its handle in a local class. The JVM therefore links a function at its first
 * call, and the JIT compiler treats the handle as a constant.
 */
@SuppressWarnings("restricted") // Calls into the C library.
public final class Libc {
  private static final String ERRNO = "errno";
  private static final int ENOSYS = 38;

  private Libc() {}

  /**
   * Returns whether this is Linux, the function exists, and the JVM permits native calls. Optional
   * features check this first, because the JVM would otherwise warn an embedding application.
   */
  public static boolean hasLinuxFunction(String name) {
    return System.getProperty("os.name").equals("Linux")
        && Libc.class.getModule().isNativeAccessEnabled()
        && Linker.nativeLinker().defaultLookup().find(name).isPresent();
  }

  public static long mmap(
      long address, long bytes, int protection, int flags, int fd, long offset) {
    class Bound {
      static final MethodHandle HANDLE =
          bind("mmap", JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG);
    }
    try {
      return (long) Bound.HANDLE.invokeExact(address, bytes, protection, flags, fd, offset);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int madvise(MemorySegment address, long bytes, int advice) {
    class Bound {
      static final MethodHandle HANDLE = bind("madvise", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(address, bytes, advice);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int open(MemorySegment path, int flags) {
    class Bound {
      static final MethodHandle HANDLE = bind("open", JAVA_INT, ADDRESS, JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(path, flags);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int close(int fd) {
    class Bound {
      static final MethodHandle HANDLE = bind("close", JAVA_INT, JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(fd);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  /** Returns 0, or the {@code errno} of the failure. */
  public static int fsync(int fd) {
    class Bound {
      static final MethodHandle HANDLE =
          bind(
              "fsync",
              FunctionDescriptor.of(JAVA_INT, JAVA_INT),
              Linker.Option.captureCallState(ERRNO));
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
      return (int) Bound.HANDLE.invokeExact(state, fd) == 0 ? 0 : errno(state);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  /** Returns 0, or the {@code errno} of the failure. */
  public static int fallocate(int fd, int mode, long offset, long bytes) {
    class Bound {
      static final MethodHandle HANDLE =
          bind(
              "fallocate",
              FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG),
              Linker.Option.captureCallState(ERRNO));
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
      return (int) Bound.HANDLE.invokeExact(state, fd, mode, offset, bytes) == 0 ? 0 : errno(state);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int statx(int fd, MemorySegment path, int flags, int mask, MemorySegment result) {
    class Bound {
      static final MethodHandle HANDLE =
          bind("statx", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(fd, path, flags, mask, result);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int socket(int family, int type, int protocol) {
    class Bound {
      static final MethodHandle HANDLE = bind("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(family, type, protocol);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static long sendto(
      int fd, MemorySegment data, long bytes, int flags, MemorySegment address, int addressBytes) {
    class Bound {
      static final MethodHandle HANDLE =
          bind("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    }
    try {
      return (long) Bound.HANDLE.invokeExact(fd, data, bytes, flags, address, addressBytes);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int setpriority(int kind, int id, int nice) {
    class Bound {
      static final MethodHandle HANDLE =
          bind("setpriority", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(kind, id, nice);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int setsid() {
    class Bound {
      static final MethodHandle HANDLE = bind("setsid", JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact();
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static long signal(int number, long handler) {
    class Bound {
      static final MethodHandle HANDLE = bind("signal", JAVA_LONG, JAVA_INT, JAVA_LONG);
    }
    try {
      return (long) Bound.HANDLE.invokeExact(number, handler);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int kill(int pid, int signal) {
    class Bound {
      static final MethodHandle HANDLE = bind("kill", JAVA_INT, JAVA_INT, JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(pid, signal);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int clockGettime(int clock, MemorySegment result) {
    class Bound {
      static final MethodHandle HANDLE = bind("clock_gettime", JAVA_INT, JAVA_INT, ADDRESS);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(clock, result);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int gettid() {
    class Bound {
      static final MethodHandle HANDLE = bind("gettid", JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact();
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int schedGetcpu() {
    class Bound {
      static final MethodHandle HANDLE = bind("sched_getcpu", JAVA_INT);
    }
    try {
      return (int) Bound.HANDLE.invokeExact();
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int schedGetaffinity(int thread, long bytes, MemorySegment set) {
    class Bound {
      static final MethodHandle HANDLE =
          bind("sched_getaffinity", JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(thread, bytes, set);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public static int schedSetaffinity(int thread, long bytes, MemorySegment set) {
    class Bound {
      static final MethodHandle HANDLE =
          bind("sched_setaffinity", JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
    }
    try {
      return (int) Bound.HANDLE.invokeExact(thread, bytes, set);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  static MethodHandle bind(String name, MemoryLayout result, MemoryLayout... parameters) {
    return bind(name, FunctionDescriptor.of(result, parameters));
  }

  private static MethodHandle bind(String name, FunctionDescriptor type, Linker.Option... options) {
    try {
      Linker linker = Linker.nativeLinker();
      return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    } catch (NoSuchElementException | IllegalCallerException | UnsupportedOperationException _) {
      MethodType java = type.toMethodType();
      MethodHandle failure =
          MethodHandles.dropArguments(
              MethodHandles.constant(java.returnType(), -1), 0, java.parameterList());
      // The only option in use captures errno, and adds a first parameter for it.
      return options.length == 0
          ? failure
          : MethodHandles.dropArguments(failure, 0, MemorySegment.class);
    }
  }

  /** Returns the error of a failed call. A missing function sets none. */
  private static int errno(MemorySegment state) {
    long offset =
        Linker.Option.captureStateLayout().byteOffset(MemoryLayout.PathElement.groupElement(ERRNO));
    int error = state.get(JAVA_INT, offset);
    return error == 0 ? ENOSYS : error;
  }

  private static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException e ? e : new IllegalStateException(thrown);
  }
}
