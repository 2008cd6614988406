package io.vedette.node.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.runtime.Release;
import io.vedette.runtime.process.CpuTimes;
import io.vedette.runtime.process.OsName;
import io.vedette.runtime.service.Supervision;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;

/** Provides information about the current process from the JVM and {@code /proc}. Thread-safe. */
public final class JvmProcessInfo implements ProcessInfo {
  private final Identity identity;
  private final AtomicBoolean collecting = new AtomicBoolean();
  private final long startupBytes;
  private volatile long peakBytes;

  /**
   * @param transport the name of the network transport
   * @param configFile the configuration file; empty if there is none
   * @param supervision the service manager that supervises the process
   */
  public JvmProcessInfo(String transport, String configFile, Supervision supervision) {

    ProcessHandle process = ProcessHandle.current();
    identity =
        new Identity(
            Release.VERSION,
            System.getProperty("java.version"),
            OsName.text(),
            transport,
            process.pid(),
            process.info().startInstant().map(Instant::toEpochMilli).orElse(0L),
            process.info().command().orElse(""),
            configFile,
            supervision.name().toLowerCase(Locale.ROOT));
    startupBytes = usedMemoryBytes();
  }

  @Override
  public Identity identity() {
    return identity;
  }

  @Override
  public long usedMemoryBytes() {
    Runtime runtime = Runtime.getRuntime();
    long used = runtime.totalMemory() - runtime.freeMemory();
    peakBytes = Math.max(peakBytes, used);
    return used;
  }

  @Override
  public long peakMemoryBytes() {
    usedMemoryBytes();
    return peakBytes;
  }

  @Override
  public long startupMemoryBytes() {
    return startupBytes;
  }

  @Override
  public long committedMemoryBytes() {
    return Runtime.getRuntime().totalMemory();
  }

  @Override
  public long memoryLimitBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public String heapReport() {
    return HeapReport.now();
  }

  /** A collection covers the whole heap, so a request made during one does not start another. */
  @Override
  public void collect() {
    if (collecting.compareAndSet(false, true)) {
      Thread.ofPlatform()
          .daemon()
          .name("vedette-purge")
          .start(() -> {
            try {
              System.gc();
            } finally {
              collecting.set(false);
            }
          });
    }
  }

  @Override
  public long residentBytes() {
    long bytes = bytes(read("/proc/self/status"), "VmRSS");
    // The JDK does not report the resident size, so this is an estimate.
    return bytes != 0
        ? bytes
        : committedMemoryBytes()
            + ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage().getCommitted();
  }

  @Override
  public long systemMemoryBytes() {
    return hostMemoryBytes();
  }

  public static long hostMemoryBytes() {
    long bytes = bytes(read("/proc/meminfo"), "MemTotal");
    return bytes != 0
        ? bytes
        : ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }

  /**
   * Returns the machine's available memory, including reclaimable caches.
   *
   * @return a practically unlimited value if the system does not report it
   */
  public static long availableMemoryBytes() {
    long bytes = bytes(read("/proc/meminfo"), "MemAvailable");
    return bytes == 0 ? Long.MAX_VALUE / 2 : bytes;
  }

  /**
   * Returns, in bytes, a kernel statistic that is reported in kilobytes. Other statistics are in
   * memory pages, whose size differs between machines.
   *
   * @return 0 if the statistic is missing
   */
  static long bytes(String stats, String name) {
    return stats
        .lines()
        .filter(line -> line.startsWith(name + ":"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
        .findFirst()
        .orElse(0);
  }

  @Override
  public double userCpuSeconds() {
    return CpuTimes.ofProcess().userSeconds();
  }

  @Override
  public double systemCpuSeconds() {
    return CpuTimes.ofProcess().systemSeconds();
  }

  @Override
  public double threadUserCpuSeconds() {
    return CpuTimes.ofThread().userSeconds();
  }

  @Override
  public double threadSystemCpuSeconds() {
    return CpuTimes.ofThread().systemSeconds();
  }

  /** Reads a small kernel file; returns an empty string if it is missing. */
  private static String read(String path) {
    try {
      return Files.readString(Path.of(path)).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
