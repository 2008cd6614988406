package io.vedette.runtime.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.nio.file.Path;

/**
 * Allocates disk blocks beyond the end of a file with Linux's {@code fallocate}, so that appends
 * succeed on a full disk. The file's size and content do not change.
 */
@SuppressWarnings("restricted") // Calls into the C library.
public final class Preallocation {
  /** The outcome of {@link #allocate}. */
  public enum Result {
    ALLOCATED,
    NO_SPACE,
    /** The system cannot preallocate this file. Appends may still succeed. */
    UNAVAILABLE
  }

  private static final int WRITE_ONLY = 1;
  private static final int KEEP_SIZE = 1;
  private static final int ENOSPC = 28;
  private static final int EDQUOT = 122;
  private static final String ERRNO = "errno";

  // Unlike that of stat, the layout of statx is the same on all architectures.
  private static final int AT_EMPTY_PATH = 0x1000;
  private static final int STATX_BLOCKS = 0x400;
  private static final int STATX_BYTES = 256;
  private static final int STATX_BLOCKS_OFFSET = 48;
  private static final int BLOCK_BYTES = 512;

  private Preallocation() {}

  /** Allocates the first {@code bytes} of an existing file. Blocks. */
  public static Result allocate(Path file, long bytes) {
    if (!System.getProperty("os.name").equals("Linux")
        || !Preallocation.class.getModule().isNativeAccessEnabled()) {
      return Result.UNAVAILABLE;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(file.toString());
      int descriptor =
          (int)
              DirectorySync.call("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT))
                  .invokeExact(path, WRITE_ONLY);
      if (descriptor < 0) {
        return Result.UNAVAILABLE;
      }
      try {
        return allocate(descriptor, bytes, arena);
      } finally {
        int _ =
            (int)
                DirectorySync.call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT))
                    .invokeExact(descriptor);
      }
    } catch (Throwable _) {
      // The C library lacks one of the functions.
      return Result.UNAVAILABLE;
    }
  }

  private static Result allocate(int descriptor, long bytes, Arena arena) throws Throwable {
    StructLayout layout = Linker.Option.captureStateLayout();
    MemorySegment state = arena.allocate(layout);
    FunctionDescriptor type =
        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
    int status =
        (int)
            DirectorySync.call("fallocate", type, Linker.Option.captureCallState(ERRNO))
                .invokeExact(state, descriptor, KEEP_SIZE, 0L, bytes);
    if (status == 0) {
      return Result.ALLOCATED;
    }
    int error =
        state.get(JAVA_INT, layout.byteOffset(MemoryLayout.PathElement.groupElement(ERRNO)));
    if (error != ENOSPC && error != EDQUOT) {
      return Result.UNAVAILABLE;
    }
    // A full XFS also rejects a range that is already allocated.
    return allocatedBytes(descriptor, arena) >= bytes ? Result.ALLOCATED : Result.NO_SPACE;
  }

  /** Returns the disk space that the file occupies; 0 if it is unknown. */
  private static long allocatedBytes(int descriptor, Arena arena) throws Throwable {
    if (Linker.nativeLinker().defaultLookup().find("statx").isEmpty()) {
      return 0;
    }
    MemorySegment attributes = arena.allocate(STATX_BYTES, Long.BYTES);
    FunctionDescriptor type =
        FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);
    int status =
        (int)
            DirectorySync.call("statx", type)
                .invokeExact(
                    descriptor, arena.allocateFrom(""), AT_EMPTY_PATH, STATX_BLOCKS, attributes);
    return status == 0 ? attributes.get(JAVA_LONG, STATX_BLOCKS_OFFSET) * BLOCK_BYTES : 0;
  }
}
