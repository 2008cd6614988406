package io.vedette.node.process;

import io.vedette.node.metrics.CopyStatsSnapshot;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether a server or node can serve clients. Thread-safe.
 *
 * <p>A node becomes ready when all its copies are in sync, so that a rollout does not go on before
 * they can replace another copy. From then on it needs only one working copy, which proves that it
 * is not cut off from the cluster. Its proxy still serves reads if disks fail, and other shards if
 * one is down.
 */
final class CopyReadiness {
  private final String node;
  private volatile boolean hasCaughtUp;

  CopyReadiness(String node) {
    this.node = node;
  }

  /** Returns why a standalone server is not ready; empty if it is. */
  static List<String> ofServer(List<CopyStatsSnapshot> copies) {
    return copies.isEmpty() ? List.of("the server is starting") : problemReasons(copies);
  }

  /**
   * Returns why the node is not ready; empty if it is. A node to which the topology assigns no copy
   * is ready: it is a spare, and its embedded proxy serves clients.
   */
  List<String> ofNode(Topology topology, List<CopyStatsSnapshot> copies) {
    if (hasCaughtUp) {
      List<String> problemReasons = problemReasons(copies);
      return problemReasons.size() < copies.size() ? List.of() : problemReasons;
    }
    List<String> problems = startupProblems(topology, copies);
    if (problems.isEmpty()) {
      hasCaughtUp = true;
    }
    return problems;
  }

  private List<String> startupProblems(Topology topology, List<CopyStatsSnapshot> copies) {
    if (topology.isNone()) {
      return List.of("the node has not received the topology yet");
    }
    List<String> problems = new ArrayList<>(problemReasons(copies));
    copies.stream()
        .filter(copy -> copy.number("disk_failed") != 0)
        .forEach(copy -> problems.add(copy.shard() + " has a disk that is full, fails or hangs"));
    for (Shard shard : topology.shardsOn(node)) {
      if (copies.stream().noneMatch(copy -> copy.shard().equals(shard.name()))) {
        problems.add(shard.name() + " has not started");
      } else if (shard.voters().outOfSync().contains(node)) {
        problems.add(shard.name() + " is out of sync");
      }
    }
    return problems;
  }

  private static List<String> problemReasons(List<CopyStatsSnapshot> copies) {
    return copies.stream()
        .flatMap(copy -> copy.problem().map(it -> it.describe(copy.shard())).stream())
        .toList();
  }
}
