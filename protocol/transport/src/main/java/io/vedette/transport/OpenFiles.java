package io.vedette.transport;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The number of open file descriptors of a process, and its limit. The JVM raises the soft limit to
 * the hard limit when it starts.
 */
record OpenFiles(long count, long limit) {
  private static final String LIMIT_LABEL = "Max open files";

  /** Prefers {@code /proc}, because loading the management classes delays the start. */
  static OpenFiles ofProcess() {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
        if (line.startsWith(LIMIT_LABEL)) {
          String softLimit = line.substring(LIMIT_LABEL.length()).strip().split(" ")[0];
          return new OpenFiles(open.count(), Long.parseLong(softLimit));
        }
      }
      return fromJvm();
    } catch (IOException | NumberFormatException _) {
      return fromJvm();
    }
  }

  private static OpenFiles fromJvm() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            && unix.getMaxFileDescriptorCount() > 0
        ? new OpenFiles(unix.getOpenFileDescriptorCount(), unix.getMaxFileDescriptorCount())
        : new OpenFiles(0, Long.MAX_VALUE);
  }
}
