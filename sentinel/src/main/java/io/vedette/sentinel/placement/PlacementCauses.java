package io.vedette.sentinel.placement;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Explains a planned change of a shard's copies by the state from which it was planned. */
record PlacementCauses(CopyStates copies, Set<String> forgotten) {
  /** Returns the cause for each node that gains or loses its copy or its vote. */
  Map<String, String> of(Shard before, Shard planned) {
    Shard after = planned.voters().isChanging() ? planned.withVotersChanged() : planned;
    Map<String, String> causes = new HashMap<>();
    for (CopyLocation copy : before.copies()) {
      String node = copy.node();
      if (after.copy(node).isEmpty()) {
        causes.put(node, removal(before, node));
      } else if (after.voters().contains(node) != before.voters().contains(node)) {
        causes.put(
            node,
            after.voters().contains(node)
                ? node + " caught up with the master"
                : exclusion(before, node));
      }
    }
    for (CopyLocation copy : after.copies()) {
      if (before.copy(copy.node()).isEmpty()) {
        causes.put(copy.node(), addition(before));
      }
    }
    return causes;
  }

  private String addition(Shard shard) {
    if (copies.staying(shard).size() >= copies.wanted()) {
      return "rebalancing of copies";
    }
    return shard.copies().stream()
        .filter(copy -> !copies.isStaying(shard, copy.node()))
        .findFirst()
        .map(copy -> removal(shard, copy.node()))
        .orElse("the shard had too few copies for 'replicas " + (copies.wanted() - 1) + "'");
  }

  private String removal(Shard shard, String node) {
    if (forgotten.contains(node)) {
      return "an operator gave up " + node;
    }
    if (copies.isBeingRemoved(node)) {
      return "an operator asked " + node + " to leave";
    }
    return copies.isLost(shard, node)
        ? node + " was down for " + AgreedSetting.REPLACE_AFTER_MS.directive()
        : "the shard had too many copies for 'replicas " + (copies.wanted() - 1) + "'";
  }

  private String exclusion(Shard shard, String node) {
    HealthMonitor monitor = copies.monitor();
    return switch (monitor.replicas().failure(shard, node, copies.nowMs())) {
      case DOWN ->
          monitor
              .copy(shard.name(), node)
              .map(it -> it.describeFailure(shard))
              .orElse(node + " was down");
      case DISK -> node + "'s disk was full, failed, or hung";
      case OUTDATED -> node + " had not caught up after a restart or failover";
      case DISCONNECTED -> node + " was cut off from the master";
      case NONE -> node + " did not acknowledge writes";
    };
  }
}
