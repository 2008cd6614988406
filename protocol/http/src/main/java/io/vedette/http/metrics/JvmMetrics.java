package io.vedette.http.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.vedette.transport.tls.Tls;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;

/** Reports the metrics that every process has. Those of the JVM have their conventional names. */
public final class JvmMetrics {
  private static final double NANOS = 1e9;
  private static final double MILLIS = 1e3;

  private JvmMetrics() {}

  /** Adds the metrics to {@code out} and returns it. May be called on any thread. */
  public static MetricSet collect(MetricSet out) {
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      // ZGC reports stop-the-world pauses separately from concurrent cycles.
      out.summary(
          "jvm_gc_collection_seconds",
          "Time spent in garbage collection. Concurrent cycles do not pause the process;"
              + " all other collections do",
          Math.max(0, collector.getCollectionCount()),
          Math.max(0, collector.getCollectionTime()) / MILLIS,
          "gc",
          collector.getName());
    }
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    memory(out, "used", "Used heap memory in bytes, including garbage", heap.getUsed());
    memory(
        out,
        "committed",
        "Heap memory committed by the operating system, in bytes",
        heap.getCommitted());
    memory(out, "max", "Maximum heap memory in bytes", heap.getMax());
    for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
      out.gauge(
          "jvm_buffer_pool_used_bytes",
          "Memory used by off-heap buffers, in bytes",
          pool.getMemoryUsed(),
          "pool",
          pool.getName());
    }
    out.gauge(
        "jvm_threads_current", "Threads", ManagementFactory.getThreadMXBean().getThreadCount());
    process(out);
    Tls.ofMember()
        .certificateDaysLeft()
        .ifPresent(days ->
            out.gauge(
                "vedette_tls_certificate_days_left",
                "Days until the TLS certificate of the process, or the CA that signed it, expires",
                days));
    return out;
  }

  private static void memory(MetricSet out, String which, String help, long bytes) {
    out.gauge("jvm_memory_" + which + "_bytes", help, bytes, "area", "heap");
  }

  private static void process(MetricSet out) {
    RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
    out.gauge(
        "process_start_time_seconds",
        "Start time of the process in seconds since the Unix epoch",
        runtime.getStartTime() / MILLIS);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      out.counter(
          "process_cpu_seconds_total",
          "Total user and system CPU time in seconds",
          system.getProcessCpuTime() / NANOS);
      out.gauge(
          "process_open_fds",
          "Number of open file descriptors",
          system.getOpenFileDescriptorCount());
      out.gauge(
          "process_max_fds",
          "Maximum number of open file descriptors",
          system.getMaxFileDescriptorCount());
    }
  }
}
