package io.vedette.node.process;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which sentinel a stopping node asks to hand over its masters, and when to stop waiting.
 * It asks one sentinel at a time, because two would compete in the leader election. Does no I/O.
 */
final class ShutdownHandover {
  /** How long to wait for one sentinel before asking the next. */
  static final int TURN_MS = 2_000;

  private final String node;
  private final List<Endpoint> sentinels;
  private final long startMs;
  private final long timeoutMs;

  /**
   * @param control the node's own address; a co-located sentinel may be stopping too
   * @param timeoutMs how long to wait for replicas that can take over
   */
  ShutdownHandover(
      String node, Endpoint control, List<Endpoint> sentinels, long timeoutMs, long nowMs) {
    this.node = node;
    this.sentinels =
        sentinels.stream()
            .sorted(Comparator.comparing(one -> one.host().equals(control.host())))
            .toList();
    this.startMs = nowMs;
    this.timeoutMs = timeoutMs;
  }

  /**
   * Returns the sentinel to ask now; empty if the node may stop.
   *
   * @param reached the reachable sentinels. Without a majority, as when the whole cluster stops, no
   *     handover is possible
   */
  Optional<Endpoint> nextHandoverSentinel(Topology topology, Set<Endpoint> reached, long nowMs) {
    List<Endpoint> present = sentinels.stream().filter(reached::contains).toList();
    long waitedMs = nowMs - startMs;
    if (!hasMasters(topology) || 2 * present.size() <= sentinels.size() || waitedMs >= timeoutMs) {
      return Optional.empty();
    }
    return Optional.of(present.get((int) (waitedMs / TURN_MS % present.size())));
  }

  private boolean hasMasters(Topology topology) {
    return topology.shards().stream()
        .anyMatch(shard -> shard.master().equals(node) && !shard.replicas().isEmpty());
  }
}
