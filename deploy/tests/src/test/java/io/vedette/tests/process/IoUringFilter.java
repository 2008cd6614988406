package io.vedette.tests.process;

/** Wraps a command in a seccomp filter that makes io_uring_setup fail. */
public final class IoUringFilter {
  private static final int EPERM = 1;
  private static final int ENOMEM = 12;

  /** Takes the largest permitted ring, the error number and the command. The system call is 425. */
  private static final String PROGRAM =
      """
      import ctypes, os, struct, sys
      entries, errno = int(sys.argv[1]), int(sys.argv[2])
      LOAD, IF_EQUAL, IF_GREATER, RETURN = 0x20, 0x15, 0x25, 0x06
      steps = [(LOAD, 0, 0, 0), (IF_EQUAL, 0, 3, 425), (LOAD, 0, 0, 16), (IF_GREATER, 0, 1, entries),
               (RETURN, 0, 0, 0x50000 | errno), (RETURN, 0, 0, 0x7fff0000)]
      code = ctypes.create_string_buffer(b''.join(struct.pack('HBBI', *s) for s in steps))
      prctl, NO_NEW_PRIVS, SECCOMP = ctypes.CDLL(None).prctl, 38, 22
      prctl(NO_NEW_PRIVS, 1, 0, 0, 0)
      assert prctl(SECCOMP, 2, struct.pack('HP', len(steps), ctypes.addressof(code)), 0, 0) == 0
      os.execvp(sys.argv[3], sys.argv[3:])
      """;

  private IoUringFilter() {}

  /** Returns a command prefix that refuses every ring, as Docker does. */
  static String[] refusingAllRings() {
    return prefix(0, EPERM);
  }

  /**
   * Returns a command prefix that refuses more than one entry, as {@code ulimit -l} does on some
   * kernels.
   */
  public static String[] refusingLargeRings() {
    return prefix(1, ENOMEM);
  }

  private static String[] prefix(int maxEntries, int errno) {
    RealTools.require(RealTools.PYTHON, "python3");
    return new String[] {
      RealTools.PYTHON, "-c", PROGRAM, Integer.toString(maxEntries), Integer.toString(errno)
    };
  }
}
