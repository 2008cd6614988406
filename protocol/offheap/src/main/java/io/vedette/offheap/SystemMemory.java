package io.vedette.offheap;

import io.vedette.runtime.libc.Libc;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/**
 * Maps memory from the operating system. Such memory costs nothing until it is used, and ranges of
 * it can be returned. If the native calls are unavailable or not permitted, the memory comes from
 * the JVM and is never returned.
 */
final class SystemMemory {
  private static final int READ_AND_WRITE = 3;

  /** {@code MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE} of Linux. */
  private static final int ANONYMOUS_MAP_FLAGS = 0x4022;

  private static final int DONT_NEED = 4;
  private static final int POPULATE_WRITE = 23;
  private static final long FAILED = -1;

  private static final boolean IS_NATIVE = Libc.hasLinuxFunction("mmap");

  private SystemMemory() {}

  static boolean isNative() {
    return IS_NATIVE;
  }

  /** Maps zero-filled memory. */
  @SuppressWarnings("restricted") // Gives the mapping its size.
  static ByteBuffer map(int bytes) {
    if (!isNative()) {
      return ByteBuffer.allocateDirect(bytes);
    }
    long address = Libc.mmap(0, bytes, READ_AND_WRITE, ANONYMOUS_MAP_FLAGS, -1, 0);
    if (address == FAILED) {
      throw new OutOfMemoryError("cannot allocate off-heap memory for large values");
    }
    return MemorySegment.ofAddress(address).reinterpret(bytes).asByteBuffer();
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
    if (isNative()) {
      MemorySegment part = MemorySegment.ofBuffer(memory);
      Libc.madvise(part, part.byteSize(), advice);
    }
  }
}
