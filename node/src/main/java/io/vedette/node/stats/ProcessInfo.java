package io.vedette.node.stats;

/** Provides the identity, memory use and CPU time of the hosting process for INFO. */
public interface ProcessInfo {
  /** Returns the properties that are fixed for the life of the process. */
  Identity identity();

  /** Bytes of heap in use. */
  long usedMemoryBytes();

  /** The highest value that {@link #usedMemoryBytes} has returned. */
  long peakMemoryBytes();

  /** Bytes of heap in use when the process had started. */
  long startupMemoryBytes();

  /** Bytes of heap, in use or not, that the process has taken from the system. */
  long committedMemoryBytes();

  /** The maximum heap size. */
  long memoryLimitBytes();

  /** Returns a human-readable report on memory pools and garbage collection. */
  String heapReport();

  /** Starts a garbage collection in the background. */
  void collect();

  /** The resident set size. */
  long residentBytes();

  /** Bytes of memory of the machine. */
  long systemMemoryBytes();

  /** CPU time in user mode, in seconds. */
  double userCpuSeconds();

  /** CPU time in kernel mode, in seconds. */
  double systemCpuSeconds();

  /** The calling thread's CPU time in user mode, in seconds. */
  double threadUserCpuSeconds();

  /** The calling thread's CPU time in kernel mode, in seconds. */
  double threadSystemCpuSeconds();

  /**
   * The fixed properties of the process.
   *
   * @param version Vedette's version
   * @param os name, release and architecture
   * @param transport {@code io_uring}, {@code epoll} or {@code nio}
   * @param startedAtMs Unix milliseconds
   * @param configFile the absolute path of the configuration file; empty if there is none
   * @param supervised the service manager: {@code no}, {@code systemd} or {@code upstart}
   */
  record Identity(
      String version,
      String javaVersion,
      String os,
      String transport,
      long pid,
      long startedAtMs,
      String executable,
      String configFile,
      String supervised) {}
}
