package io.vedette.node.subsystem.memory;

import io.vedette.protocol.stats.HumanSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Implements MEMORY DOCTOR: finds anomalies in the memory statistics and suggests remedies. */
final class MemoryDoctor {
  private static final long MIB = 1024 * 1024;

  /** Below this memory use, no diagnosis is made. */
  private static final long SMALL_BYTES = 5 * MIB;

  private static final double FULL = 0.85;
  private static final double HIGH_PEAK = 1.5;
  private static final long MANY_BYTES_PER_CLIENT = 200 * 1024;
  private static final long MANY_BYTES_OF_REPLICAS = 10 * MIB;
  private static final double HIGH_NON_HEAP_RATIO = 0.5;
  private static final long BASELINE_NON_HEAP_BYTES = 256 * MIB;

  private MemoryDoctor() {}

  static String report(MemoryStats current) {
    List<String> found = findings(current);
    if (!found.isEmpty()) {
      return String.join("\n", found) + "\n";
    }
    return current.dataset() < SMALL_BYTES
        ? "This instance holds only "
            + HumanSize.of(current.dataset())
            + " of data, too little to diagnose memory problems.\n"
        : "No memory problems found: "
            + HumanSize.of(current.dataset())
            + " of data, "
            + HumanSize.of(current.used())
            + " of heap in use.\n";
  }

  private static List<String> findings(MemoryStats current) {
    List<String> found = new ArrayList<>();
    if (current.used() > FULL * current.limit()) {
      found.add(
          percent(current.used(), current.limit())
              + " of the maximum heap is in use, including garbage. Run MEMORY PURGE, then"
              + " MEMORY STATS. If usage stays high, increase -Xmx or store less data before"
              + " writes start to fail.");
    }
    if (current.dataset() >= SMALL_BYTES && current.peak() > HIGH_PEAK * current.used()) {
      found.add(
          "Heap usage peaked at "
              + HumanSize.of(current.peak())
              + " and is now "
              + HumanSize.of(current.used())
              + ". This is normal after data is deleted or garbage is collected.");
    }
    if (current.clientCount() > 0
        && current.clients() / current.clientCount() > MANY_BYTES_PER_CLIENT) {
      found.add(
          "Client buffers hold "
              + HumanSize.of(current.clients() / current.clientCount())
              + " on average. In CLIENT LIST, a large omem means that the client does not"
              + " read its replies. A large qbuf means that it has much unprocessed input. Use"
              + " client-output-buffer-limit to limit omem.");
    }
    if (current.replicas() > MANY_BYTES_OF_REPLICAS) {
      found.add(
          "Replica connections hold "
              + HumanSize.of(current.replicas())
              + " of unsent data. Check lag in INFO replication to find the slow replica, and"
              + " check the network to it.");
    }
    long outside = current.resident() - current.committed();
    if (outside > Math.max(BASELINE_NON_HEAP_BYTES, HIGH_NON_HEAP_RATIO * current.committed())) {
      found.add(
          HumanSize.of(outside)
              + " of process memory is outside the heap: network buffers, threads, compiled"
              + " code and garbage collector structures.");
    }
    return found;
  }

  private static String percent(long part, long whole) {
    return String.format(Locale.ROOT, "%.0f %%", 100 * MemoryStats.ratio(part, whole));
  }
}
