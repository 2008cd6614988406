package io.vedette.node.process;

import io.vedette.node.metrics.CopyStatsSnapshot;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.List;

/** Decides whether the shard copies of a server or node are ready for clients. */
final class CopyReadiness {
  private CopyReadiness() {}

  /** Returns why a standalone server is not ready; empty if it is. */
  static List<String> ofServer(List<CopyStatsSnapshot> copies) {
    return copies.isEmpty() ? List.of("the server is starting") : problems(copies);
  }

  /**
   * Returns why a node is not ready; empty if it is. A node to which the topology assigns no copy
   * is ready: it is a spare, and its embedded proxy serves clients.
   */
  static List<String> ofNode(String node, Topology topology, List<CopyStatsSnapshot> copies) {
    if (topology.isNone()) {
      return List.of("the node has not received the topology yet");
    }
    List<String> problems = new ArrayList<>(problems(copies));
    for (Shard shard : topology.shardsOn(node)) {
      if (copies.stream().noneMatch(copy -> copy.shard().equals(shard.name()))) {
        problems.add(shard.name() + " has not started");
      } else if (shard.voters().outOfSync().contains(node)) {
        // A rolling restart must not stop the master before this copy can replace it.
        problems.add(shard.name() + " is out of sync");
      }
    }
    return problems;
  }

  private static List<String> problems(List<CopyStatsSnapshot> copies) {
    return copies.stream()
        .filter(copy -> !copy.trouble().isEmpty())
        .map(copy -> (copy.shard() + " " + copy.trouble()).strip())
        .toList();
  }
}
