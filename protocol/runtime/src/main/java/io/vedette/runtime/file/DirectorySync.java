package io.vedette.runtime.file;

import io.vedette.runtime.libc.Libc;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.Set;

/**
 * Determines whether a failed directory fsync is unsupported by the file system or is a real I/O
 * error. Some file systems never support it, such as those that virtual machines share with their
 * hosts. The JDK throws the same exception with a localized message in both cases, so this class
 * repeats the call through the Linux C library and checks {@code errno}.
 */
final class DirectorySync {
  /** {@code EBADF}, {@code EINVAL}, {@code ENOSYS} and {@code EOPNOTSUPP} of Linux. */
  private static final Set<Integer> IMPOSSIBLE = Set.of(9, 22, 38, 95);

  private static final int READ_ONLY = 0;

  private DirectorySync() {}

  /** Returns whether an fsync of the directory, which has just failed, can never succeed there. */
  static boolean isImpossible(Path directory) {
    if (!Libc.hasLinuxFunction("fsync")) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = Libc.open(arena.allocateFrom(directory.toString()), READ_ONLY);
      if (descriptor < 0) {
        return false;
      }
      int error = Libc.fsync(descriptor);
      Libc.close(descriptor);
      return IMPOSSIBLE.contains(error);
    }
  }
}
