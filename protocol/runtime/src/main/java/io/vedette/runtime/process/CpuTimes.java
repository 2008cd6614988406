package io.vedette.runtime.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * CPU time as reported by the kernel; 0 on systems without {@code /proc}.
 *
 * @param userSeconds the time in user mode
 * @param systemSeconds the time in kernel mode
 */
public record CpuTimes(double userSeconds, double systemSeconds) {
  /** Linux shows times to user space in hundredths of a second on every architecture. */
  private static final double TICKS_PER_SECOND = 100;

  private static final int USER_TICKS_FIELD = 11;
  private static final int IDLE_TICKS_FIELD = 4;

  public static CpuTimes ofProcess() {
    return read("/proc/self/stat");
  }

  /** Returns the CPU time of the calling thread. */
  public static CpuTimes ofThread() {
    return read("/proc/thread-self/stat");
  }

  /** Returns the total idle time of all CPUs. */
  public static long machineIdleMs() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/stat"))) {
      return lines.findFirst().map(CpuTimes::idleMs).orElse(0L);
    } catch (IOException | UncheckedIOException e) {
      return 0;
    }
  }

  /** Parses the idle time from the kernel's CPU totals, counting I/O wait as idle. */
  static long idleMs(String sums) {
    String[] fields = sums.split(" +");
    long ticks =
        Long.parseLong(fields[IDLE_TICKS_FIELD]) + Long.parseLong(fields[IDLE_TICKS_FIELD + 1]);
    return Math.round(ticks * 1_000 / TICKS_PER_SECOND);
  }

  private static CpuTimes read(String path) {
    try {
      return parse(Files.readString(Path.of(path)).strip());
    } catch (IOException e) {
      return new CpuTimes(0, 0);
    }
  }

  /**
   * Parses a {@code stat} line. Fields are counted from the end of the command name, which may
   * contain spaces.
   */
  static CpuTimes parse(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return new CpuTimes(
        Long.parseLong(fields[USER_TICKS_FIELD]) / TICKS_PER_SECOND,
        Long.parseLong(fields[USER_TICKS_FIELD + 1]) / TICKS_PER_SECOND);
  }
}
