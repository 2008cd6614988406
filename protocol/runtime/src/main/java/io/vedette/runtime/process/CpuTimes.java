package io.vedette.runtime.process;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * CPU time as reported by the kernel. Without {@code /proc}, all of it counts as user time.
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
    return read("/proc/self/stat")
        .orElseGet(() ->
            ofNanos(
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                    .getProcessCpuTime()));
  }

  /** Returns the CPU time of the calling thread. */
  public static CpuTimes ofThread() {
    return read("/proc/thread-self/stat")
        .orElseGet(() -> ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
  }

  /** Returns the total idle time of all CPUs; 0 without {@code /proc}. */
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

  private static CpuTimes ofNanos(long nanos) {
    return new CpuTimes(Math.max(0, nanos) / 1e9, 0);
  }

  private static Optional<CpuTimes> read(String path) {
    try {
      return Optional.of(parse(Files.readString(Path.of(path)).strip()));
    } catch (IOException e) {
      return Optional.empty();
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
