package io.vedette.runtime.file;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
import java.util.Set;

/**
 * Determines whether a failed directory fsync is unsupported by the file system or is a real I/O
 * error. Some file systems never support it, such as those that virtual machines share with their
 * hosts. The JDK throws the same exception with a localized message in both cases, so this class
 * repeats the call through the Linux C library and checks {@code errno}.
 */
@SuppressWarnings("restricted") // Calls into the C library.
final class DirectorySync {
  /** {@code EBADF}, {@code EINVAL}, {@code ENOSYS} and {@code EOPNOTSUPP} of Linux. */
  private static final Set<Integer> IMPOSSIBLE = Set.of(9, 22, 38, 95);

  private static final int READ_ONLY = 0;
  private static final String ERRNO = "errno";
  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle STATE_ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement(ERRNO));
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;

  private DirectorySync() {}

  /** Returns whether an fsync of the directory, which has just failed, can never succeed there. */
  static boolean isImpossible(Path directory) {
    if (!System.getProperty("os.name").equals("Linux")
        || !DirectorySync.class.getModule().isNativeAccessEnabled()) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(directory.toString());
      int descriptor =
          (int)
              call("open", FunctionDescriptor.of(INT, ValueLayout.ADDRESS, INT))
                  .invokeExact(path, READ_ONLY);
      MemorySegment state = arena.allocate(STATE);
      int failed =
          (int)
              call("fsync", FunctionDescriptor.of(INT, INT), Linker.Option.captureCallState(ERRNO))
                  .invokeExact(state, descriptor);
      int error = (int) STATE_ERRNO.get(state, 0L);
      if (descriptor >= 0) {
        int _ = (int) call("close", FunctionDescriptor.of(INT, INT)).invokeExact(descriptor);
      }
      return descriptor >= 0 && failed != 0 && IMPOSSIBLE.contains(error);
    } catch (Throwable _) {
      // The native calls are unavailable, so treat the failure as a real I/O error.
      return false;
    }
  }

  static MethodHandle call(String name, FunctionDescriptor type, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
  }
}
