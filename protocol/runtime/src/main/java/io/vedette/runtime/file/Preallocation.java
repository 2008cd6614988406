package io.vedette.runtime.file;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.vedette.runtime.libc.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * Allocates disk blocks beyond the end of a file with Linux's {@code fallocate}, so that appends
 * succeed on a full disk. The file's size and content do not change.
 */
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

  // Unlike that of stat, the layout of statx is the same on all architectures.
  private static final int AT_EMPTY_PATH = 0x1000;
  private static final int STATX_BLOCKS = 0x400;
  private static final int STATX_BYTES = 256;
  private static final int STATX_BLOCKS_OFFSET = 48;
  private static final int BLOCK_BYTES = 512;

  private Preallocation() {}

  /** Allocates the first {@code bytes} of an existing file. Blocks. */
  public static Result allocate(Path file, long bytes) {
    if (!Libc.hasLinuxFunction("fallocate")) {
      return Result.UNAVAILABLE;
    }
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = Libc.open(arena.allocateFrom(file.toString()), WRITE_ONLY);
      if (descriptor < 0) {
        return Result.UNAVAILABLE;
      }
      try {
        return allocate(descriptor, bytes, arena);
      } finally {
        Libc.close(descriptor);
      }
    }
  }

  private static Result allocate(int descriptor, long bytes, Arena arena) {
    int error = Libc.fallocate(descriptor, KEEP_SIZE, 0, bytes);
    if (error == 0) {
      return Result.ALLOCATED;
    }
    if (error != ENOSPC && error != EDQUOT) {
      return Result.UNAVAILABLE;
    }
    // A full XFS also rejects a range that is already allocated.
    return allocatedBytes(descriptor, arena) >= bytes ? Result.ALLOCATED : Result.NO_SPACE;
  }

  /** Returns the disk space that the file occupies; 0 if it is unknown. */
  private static long allocatedBytes(int descriptor, Arena arena) {
    MemorySegment attributes = arena.allocate(STATX_BYTES, Long.BYTES);
    int status =
        Libc.statx(descriptor, arena.allocateFrom(""), AT_EMPTY_PATH, STATX_BLOCKS, attributes);
    return status == 0 ? attributes.get(JAVA_LONG, STATX_BLOCKS_OFFSET) * BLOCK_BYTES : 0;
  }
}
