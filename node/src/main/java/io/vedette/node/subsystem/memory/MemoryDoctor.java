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
  private static final double MUCH_OUTSIDE = 0.5;
  private static final long OUTSIDE_IN_ANY_CASE = 256 * MIB;

  private MemoryDoctor() {}

  static String report(MemoryStats now) {
    List<String> found = findings(now);
    if (!found.isEmpty()) {
      return String.join("\n", found) + "\n";
    }
    return now.dataset() < SMALL_BYTES
        ? "This instance holds only "
            + HumanSize.of(now.dataset())
            + " of data, too little to diagnose memory problems.\n"
        : "No memory problems found: "
            + HumanSize.of(now.dataset())
            + " of data, "
            + HumanSize.of(now.used())
            + " of heap in use.\n";
  }

  private static List<String> findings(MemoryStats now) {
    List<String> found = new ArrayList<>();
    if (now.used() > FULL * now.limit()) {
      found.add(
          percent(now.used(), now.limit())
              + " of the maximum heap is in use, including garbage. Run MEMORY PURGE, then"
              + " MEMORY STATS. If usage stays high, increase -Xmx or store less data before"
              + " writes start to fail.");
    }
    if (now.dataset() >= SMALL_BYTES && now.peak() > HIGH_PEAK * now.used()) {
      found.add(
          "Heap usage peaked at "
              + HumanSize.of(now.peak())
              + " and is now "
              + HumanSize.of(now.used())
              + ". This is normal after data is deleted or garbage is collected.");
    }
    if (now.clientCount() > 0 && now.clients() / now.clientCount() > MANY_BYTES_PER_CLIENT) {
      found.add(
          "Client buffers hold "
              + HumanSize.of(now.clients() / now.clientCount())
              + " on average. In CLIENT LIST, a large omem means that the client does not"
              + " read its replies. A large qbuf means that it has much unprocessed input. Use"
              + " client-output-buffer-limit to limit omem.");
    }
    if (now.replicas() > MANY_BYTES_OF_REPLICAS) {
      found.add(
          "Replica connections hold "
              + HumanSize.of(now.replicas())
              + " of unsent data. Check lag in INFO replication to find the slow replica, and"
              + " check the network to it.");
    }
    long outside = now.resident() - now.committed();
    if (outside > Math.max(OUTSIDE_IN_ANY_CASE, MUCH_OUTSIDE * now.committed())) {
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
