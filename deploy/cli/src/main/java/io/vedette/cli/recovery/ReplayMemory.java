package io.vedette.cli.recovery;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import io.vedette.backup.BackupException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory for the server that replays a shard.
 *
 * @param totalBytes the memory of the machine or the container
 * @param availableBytes the part of it that other processes do not use
 */
record ReplayMemory(long totalBytes, long availableBytes) {
  private static final long MIB = 1 << 20;

  /** The memory of an empty server. */
  private static final long SERVER_BYTES = 200 * MIB;

  private static final long RESERVE_BYTES = 100 * MIB;

  static ReplayMemory ofThisMachine() {
    long totalBytes =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    totalBytes = Math.min(totalBytes, maxRamFlag());

    Matcher available = Pattern.compile("MemAvailable: *(\\d+) kB").matcher(readMeminfo());
    return new ReplayMemory(
        totalBytes,
        available.find()
            ? Math.min(totalBytes, Long.parseLong(available.group(1)) << 10)
            : totalBytes);
  }

  /** Returns the value of {@code -XX:MaxRAM}, or no limit if it is not set or the JVM lacks it. */
  private static long maxRamFlag() {
    try {
      VMOption flag =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption("MaxRAM");
      boolean isSet =
          flag.getOrigin() != VMOption.Origin.DEFAULT
              && flag.getOrigin() != VMOption.Origin.ERGONOMIC;
      return isSet ? Long.parseLong(flag.getValue()) : Long.MAX_VALUE;
    } catch (IllegalArgumentException _) {
      return Long.MAX_VALUE;
    }
  }

  private static String readMeminfo() {
    try {
      return Files.readString(Path.of("/proc/meminfo"));
    } catch (IOException _) {
      return "";
    }
  }

  /**
   * Whether a replay must stop before the kernel kills a process. The size of a stream does not
   * predict how much it adds to its snapshot, so {@link #require} cannot rule this out.
   */
  boolean isExhausted() {
    return availableBytes < RESERVE_BYTES;
  }

  /** Refuses a shard whose data does not fit, with a quarter more for garbage collection. */
  void require(String shard, long dataBytes) throws BackupException {
    long neededBytes = dataBytes + dataBytes / 4 + SERVER_BYTES;
    if (neededBytes > availableBytes) {
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "replaying %s needs about %,d MB of memory, but only %,d MB are available; run the restore on a larger machine, or use --skip-memory-check",
              shard,
              neededBytes / MIB,
              availableBytes / MIB));
    }
  }

  /** The launcher sizes the heap for this memory. The JVM's default would be a quarter of it. */
  String jvmOptions() {
    return "-Dvedette.max-ram=" + totalBytes + " -XX:+ExitOnOutOfMemoryError";
  }
}
