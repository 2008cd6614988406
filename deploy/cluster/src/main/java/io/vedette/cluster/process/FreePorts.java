package io.vedette.cluster.process;

import io.vedette.cluster.ClusterException;
import io.vedette.transport.PortProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Allocates unused ports, each at most once. They are below the kernel's ephemeral port range, so
 * they are still free when the process binds them. {@code VEDETTE_PORTS=from-to} selects another
 * range.
 */
public final class FreePorts {
  /** The client ports of a node, one per shard, so that shards can be added at runtime. */
  public static final int PORTS_PER_NODE = 16;

  private static final String RANGE_VARIABLE = "VEDETTE_PORTS";
  private static final int DEFAULT_FROM = 12_000;
  private static final int DEFAULT_TO = 31_999;

  private final int from;
  private final int to;
  private final IntPredicate claim;
  private final Set<Integer> given = new HashSet<>();
  private int next;

  private FreePorts(int from, int to, int next, IntPredicate claim) {
    this.from = from;
    this.to = to;
    this.next = next;
    this.claim = claim;
  }

  /** Searches the configured range from a start port that differs between processes. */
  public static FreePorts search() {
    return search(_ -> true);
  }

  /** Like {@link #search()}, but reserves each port until the reservations are closed. */
  public static FreePorts search(PortReservations claims) {
    return search(claims::claim);
  }

  /** Returns a well-known port, or the first port of the range if {@code VEDETTE_PORTS} is set. */
  public static int standardOrConfigured(int standard) {
    return System.getenv(RANGE_VARIABLE) == null ? standard : search().from;
  }

  private static FreePorts search(IntPredicate claim) {
    String range = System.getenv(RANGE_VARIABLE);
    int from = DEFAULT_FROM;
    int to = DEFAULT_TO;
    if (range != null) {
      try {
        String[] ends = range.split("-", 2);
        from = Integer.parseInt(ends[0].strip());
        to = Integer.parseInt(ends[1].strip());
      } catch (RuntimeException e) {
        throw new ClusterException(
            "VEDETTE_PORTS must be a range such as 12000-31999, not '" + range + "'", e);
      }
    }
    int size = to - from + 1;
    int start = from + (int) (Math.floorMod(ProcessHandle.current().pid() * 61, (long) size));
    return new FreePorts(from, to, start, claim);
  }

  /** Allocates the preferred port, or else the next free one that no running node may need. */
  public int near(int preferredPort) {
    for (int port = preferredPort; port <= 65535; port++) {
      if ((port == preferredPort || !mayBelongToNode(port)) && take(port)) {
        return port;
      }
    }
    throw new ClusterException("no free port at or above " + preferredPort);
  }

  /** Tries to allocate a required port, even if another process has reserved it. */
  public boolean takeFixed(int port) {
    claim.test(port);
    return !given.contains(port) && isSilent(port) && given.add(port);
  }

  /** Allocates the port if it is free, and returns whether it was. */
  public boolean take(int port) {
    return isFree(port) && given.add(port);
  }

  /** Allocates a range of ports if all are free, and returns whether they were. */
  public boolean take(int first, int count) {
    if (first + count - 1 > 65535
        || !IntStream.range(first, first + count).allMatch(this::isFree)) {
      return false;
    }
    for (int port = first; port < first + count; port++) {
      given.add(port);
    }
    return true;
  }

  /** Allocates {@code count} consecutive ports and returns the first. */
  public int block(int count) {
    for (int tried = 0; tried <= to - from; tried++) {
      int first = next + count - 1 > to ? from : next;
      next = first + 1;
      if (!mayBelongToNode(first + count - 1) && take(first, count)) {
        next = first + count;
        return first;
      }
    }
    throw new ClusterException(
        "cannot find "
            + count
            + " consecutive free ports in "
            + from
            + "-"
            + to
            + "; set VEDETTE_PORTS to another range");
  }

  /**
   * Whether a running node may need this port for a new shard. Such a port is unbound, but the
   * node's control port follows its client ports.
   */
  private boolean mayBelongToNode(int port) {
    return port >= from
        && IntStream.rangeClosed(port + 1, Math.min(port + PORTS_PER_NODE, to))
            .anyMatch(above -> !given.contains(above) && !isSilent(above));
  }

  private boolean isFree(int port) {
    // Reserve before probing: another owner releases its reservation only once it is listening.
    return !given.contains(port) && claim.test(port) && isSilent(port);
  }

  private static boolean isSilent(int port) {
    try {
      PortProbe.requireFree(InetAddress.getLoopbackAddress(), port);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
