package io.vedette.sentinel.placement;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.List;

/** A snapshot of the state of each shard copy, for placement decisions. */
record CopyStates(HealthMonitor monitor, long nowMs) {
  /** Returns whether the copy is neither lost nor on a node that an operator is removing. */
  boolean isStaying(Shard shard, String node) {
    return !isBeingRemoved(node) && !isLost(shard, node);
  }

  /**
   * Whether an operator is removing the node. A node that is only shutting down keeps its copies.
   */
  boolean isBeingRemoved(String node) {
    return monitor.desiredState().leaving().incarnations().containsKey(node)
        && monitor.isLeaving(node);
  }

  boolean isLost(Shard shard, String node) {
    return replaceAfterMs() > 0
        && monitor
            .copy(shard.name(), node)
            .filter(seen -> seen.isDown() && nowMs - seen.downSinceMs() >= replaceAfterMs())
            .isPresent();
  }

  List<CopyLocation> staying(Shard shard) {
    return shard.copies().stream().filter(copy -> isStaying(shard, copy.node())).toList();
  }

  boolean isDown(Shard shard, String node) {
    return monitor.copy(shard.name(), node).map(CopyFailureDetector::isDown).orElse(true);
  }

  /** Returns whether the copy is running and has caught up with the current master. */
  boolean hasData(Shard shard, String node) {
    return monitor
        .liveReport(shard, node)
        .filter(it -> it.progress().isSyncedWith(shard))
        .isPresent();
  }

  /** Returns whether a staying copy of a shard that has a master is starting or catching up. */
  boolean hasSyncingCopy(Shard shard) {
    return !isDown(shard, shard.master())
        && staying(shard).stream()
            .anyMatch(copy -> !isDown(shard, copy.node()) && !hasData(shard, copy.node()));
  }

  /** Returns the number of copies that each shard is to have. */
  int wanted() {
    return monitor.desiredState().replicas() + 1;
  }

  private int replaceAfterMs() {
    return monitor.desiredState().get(AgreedSetting.REPLACE_AFTER_MS);
  }
}
