package io.vedette.control;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.memory.HeapCapacity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The memory that a node needs for its {@code maxmemory}, and that of its host. Each node checks
 * only its own need, so a sentinel adds up those of the nodes that share a host.
 *
 * @param neededBytes 0 without {@code maxmemory}, because the operator has then asked for no size
 */
public record HostMemory(long neededBytes, long hostBytes) {
  /** The control query, whose reply has both numbers. Release 0.10 replies with an error. */
  public static final String SUBJECT = "host-memory";

  /** Exceeds any host, and keeps a sum from overflowing. */
  private static final long MAX_BYTES = 1L << 50;

  /** Returns the need of a node with this {@code maxmemory} and memory limit; 0 stands for none. */
  public static HostMemory of(long maxBytes, long limitBytes, long hostBytes) {
    long heapBytes = HeapCapacity.forData(Math.min(maxBytes, MAX_BYTES)).heapBytes();
    long neededBytes = limitBytes == 0 ? heapBytes : Math.min(heapBytes, limitBytes);
    return new HostMemory(maxBytes == 0 ? 0 : neededBytes, hostBytes);
  }

  public String encode() {
    return neededBytes + " " + hostBytes;
  }

  /**
   * Returns a problem for each host that is too small for its nodes together.
   *
   * @param replies the replies to the query, by node name; some can be missing
   * @param nodes their addresses
   */
  public static List<Problem> check(Map<String, String> replies, Map<String, Endpoint> nodes) {
    Map<String, Map<String, HostMemory>> byHost = new TreeMap<>();
    nodes.forEach((node, address) -> {
      String[] numbers = replies.getOrDefault(node, "0 0").split(" ");
      var memory = new HostMemory(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
      byHost.computeIfAbsent(address.host(), _ -> new TreeMap<>()).put(node, memory);
    });
    return byHost.values().stream().flatMap(it -> check(it).stream()).toList();
  }

  private static Optional<Problem> check(Map<String, HostMemory> nodes) {
    long neededBytes = nodes.values().stream().mapToLong(HostMemory::neededBytes).sum();
    long hostBytes = nodes.values().stream().mapToLong(HostMemory::hostBytes).max().orElse(0);
    String cause =
        String.format(
            Locale.ROOT,
            "%s share a host with %,d MB of memory, but need %,d MB for their 'maxmemory'",
            String.join(", ", nodes.keySet()),
            hostBytes >> 20,
            neededBytes >> 20);
    String remedy = "lower 'maxmemory', which applies to each node, or move nodes to other hosts";
    return Optional.of(ProblemCode.CONFIGURATION.of(Problem.CLUSTER, cause, remedy))
        .filter(_ -> nodes.size() > 1 && neededBytes > hostBytes);
  }
}
