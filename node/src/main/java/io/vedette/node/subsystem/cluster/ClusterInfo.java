package io.vedette.node.subsystem.cluster;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.stats.InfoText;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.protocol.topology.SlotRange;

/** Builds the reply to CLUSTER INFO. */
final class ClusterInfo {
  private ClusterInfo() {}

  /**
   * Formats the reply. As with {@code cluster-require-full-coverage no}, the state is that of this
   * copy: a shard without a master does not affect the others.
   */
  static String text(
      ClusterMap map, ClusterContext others, CopyRoleController control, ShardClock clock) {
    boolean serves =
        control.role() == CopyRole.REPLICA
            || control.awaitsFirstLease(clock)
            || control.mayAcknowledge(clock.leaseMs());
    int failed = 0;
    int suspected = 0;
    for (ClusterNode node : map.nodes()) {
      int slots = node.isMaster() ? node.shard().slots().size() : 0;
      if (others.isDown(node)) {
        failed += slots;
      } else if (others.failureReports(node) > 0) {
        suspected += slots;
      }
    }
    long masters =
        map.nodes().stream()
            .filter(node -> node.isMaster() && !node.shard().slots().isEmpty())
            .count();
    return new InfoText()
        .text("cluster_state", serves ? "ok" : "fail")
        .count("cluster_slots_assigned", SlotRange.SLOTS)
        .count("cluster_slots_ok", SlotRange.SLOTS - failed - suspected)
        .count("cluster_slots_pfail", suspected)
        .count("cluster_slots_fail", failed)
        .count("cluster_known_nodes", map.nodes().size())
        .count("cluster_size", masters)
        .count("cluster_current_epoch", map.topology().version().epoch())
        .count("cluster_my_epoch", control.epoch())
        // There is no gossip between nodes; the sentinels detect failures.
        .count("cluster_stats_messages_sent", 0)
        .count("cluster_stats_messages_received", 0)
        .count("total_cluster_links_buffer_limit_exceeded", 0)
        .toString();
  }
}
