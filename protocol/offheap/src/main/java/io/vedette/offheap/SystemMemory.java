package io.vedette.offheap;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;

/**
 * Maps memory from the operating system. Such memory costs nothing until it is used, and ranges of
 * it can be returned. If the native calls are unavailable or not permitted, the memory comes from
 * the JVM and is never returned.
 */
@SuppressWarnings("restricted") // Calls into the C library.
final class SystemMemory {
  private static final int READ_AND_WRITE = 3;

  /** {@code MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE} of Linux. */
  private static final int ANONYMOUS_MAP_FLAGS = 0x4022;

  private static final int DONT_NEED = 4;
  private static final int POPULATE_WRITE = 23;
  private static final long FAILED = -1;

  private static final MethodHandle MAP =
      handle(
          "mmap",
          FunctionDescriptor.of(
              ValueLayout.ADDRESS,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_LONG));
  private static final MethodHandle ADVISE =
      handle(
          "madvise",
          FunctionDescriptor.of(
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT));

  private SystemMemory() {}

  private static MethodHandle handle(String name, FunctionDescriptor type) {
    if (!System.getProperty("os.name").equals("Linux")
        || !SystemMemory.class.getModule().isNativeAccessEnabled()) {
      return null;
    }
    Linker linker = Linker.nativeLinker();
    return linker
        .defaultLookup()
        .find(name)
        .map(at -> linker.downcallHandle(at, type))
        .orElse(null);
  }

  static boolean isNative() {
    return MAP != null && ADVISE != null;
  }

  /** Maps zero-filled memory. */
  static ByteBuffer map(int bytes) {
    if (!isNative()) {
      return ByteBuffer.allocateDirect(bytes);
    }
    try {
      MemorySegment mapped =
          (MemorySegment)
              MAP.invokeExact(
                  MemorySegment.NULL, (long) bytes, READ_AND_WRITE, ANONYMOUS_MAP_FLAGS, -1, 0L);
      if (mapped.address() == FAILED) {
        throw new OutOfMemoryError("cannot allocate off-heap memory for large values");
      }

      return mapped.reinterpret(bytes).asByteBuffer();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the memory to the operating system. It reads as zero when it is used again. */
  static void discard(ByteBuffer memory) {
    advise(memory, DONT_NEED);
  }

  /**
   * Makes memory resident with one call instead of a fault per page. Linux before 5.14 refuses it,
   * which is harmless.
   */
  static void populate(ByteBuffer memory) {
    advise(memory, POPULATE_WRITE);
  }

  private static void advise(ByteBuffer memory, int advice) {
    if (!isNative()) {
      return;
    }
    try {
      MemorySegment part = MemorySegment.ofBuffer(memory);
      int _ = (int) ADVISE.invokeExact(part, part.byteSize(), advice);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
