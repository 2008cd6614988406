package io.vedette.node.stats;

/** Provides the identity, memory use and CPU time of the hosting process for INFO. */
public interface ProcessInfo {
  /** What does not change while the process runs. */
  Identity identity();

  /** Bytes of heap in use. */
  long usedMemoryBytes();

  /** Most bytes of heap seen in use by {@link #usedMemoryBytes}. */
  long peakMemoryBytes();

  /** Bytes of heap in use when the process had started. */
  long startupMemoryBytes();

  /** Bytes of heap, in use or not, that the process has taken from the system. */
  long committedMemoryBytes();

  /** Most bytes of heap that the process may take. */
  long memoryLimitBytes();

  /** Lines about the pools of memory and the work of the garbage collectors, for people. */
  String heapReport();

  /** Has the heap collected in a while; returns at once. */
  void collect();

  /** Bytes of memory that the process occupies. */
  long residentBytes();

  /** Bytes of memory of the machine. */
  long systemMemoryBytes();

  /** CPU time in user mode, in seconds. */
  double userCpuSeconds();

  /** CPU time in kernel mode, in seconds. */
  double systemCpuSeconds();

  /** The same of the thread that asks, in user mode. */
  double threadUserCpuSeconds();

  /** The same of the thread that asks, in the kernel. */
  double threadSystemCpuSeconds();

  /**
   * Who the process is.
   *
   * @param version of Vedette
   * @param javaVersion of the runtime
   * @param os name, release and architecture
   * @param transport how sockets are driven: {@code io_uring}, {@code epoll}, {@code nio}
   * @param pid process id
   * @param startedAtMs milliseconds since 1970
   * @param executable what was started
   * @param configFile absolute path of the configuration file, empty if there is none
   * @param supervised by which service manager: {@code no}, {@code systemd}, {@code upstart}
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
