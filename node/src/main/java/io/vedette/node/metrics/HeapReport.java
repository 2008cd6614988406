package io.vedette.node.metrics;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;

/** Formats the JVM's memory use as human-readable text. */
final class HeapReport {
  private HeapReport() {}

  static String now() {
    StringBuilder out = new StringBuilder(1024);
    out.append("pool: bytes used, committed, limit (-1: none), peak used\n");
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage usage = pool.getUsage();
      MemoryUsage peak = pool.getPeakUsage();
      line(out, pool.getName(), usage.getUsed(), usage.getCommitted(), usage.getMax());
      out.append(", ").append(peak.getUsed()).append('\n');
    }
    out.append("off-heap buffers: count, bytes used, capacity\n");
    for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
      line(out, pool.getName(), pool.getCount(), pool.getMemoryUsed(), pool.getTotalCapacity());
      out.append('\n');
    }
    out.append("collector: collections, milliseconds\n");
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      line(out, collector.getName(), collector.getCollectionCount(), collector.getCollectionTime());
      out.append('\n');
    }
    return out.toString();
  }

  private static void line(StringBuilder out, String name, long... stats) {
    out.append("  ").append(name).append(':');
    String separator = " ";
    for (long figure : stats) {
      out.append(separator).append(figure);
      separator = ", ";
    }
  }
}
