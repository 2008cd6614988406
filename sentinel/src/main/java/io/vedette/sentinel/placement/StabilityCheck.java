package io.vedette.sentinel.placement;

import io.vedette.control.message.CopyRole;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.PeerObservation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether the cluster is healthy enough for automatic rebalancing: all sentinels are
 * reachable and all shard copies are in sync.
 */
final class StabilityCheck {
  /**
   * The check interval. A replica in sync has reached its master's offset of the previous check.
   */
  static final int CHECK_INTERVAL_MS = 1_000;

  private final SentinelConfig config;
  private final HealthMonitor monitor;

  /** Each master's replication offset at the previous check. */
  private final Map<String, Long> offsets = new HashMap<>();

  StabilityCheck(SentinelConfig config, HealthMonitor monitor) {
    this.config = config;
    this.monitor = monitor;
  }

  /** Whether this sentinel is the voter with the lowest address, which does the rebalancing. */
  boolean isFirst() {
    return monitor.electorate().voters().stream()
        .min(Comparator.<Endpoint>naturalOrder())
        .filter(config.control()::equals)
        .isPresent();
  }

  /** Returns whether all sentinels are reachable and all copies in sync. Call once per interval. */
  boolean check(Topology topology, long nowMs) {
    boolean haveReported =
        monitor.peers().stream().allMatch((PeerObservation peer) -> peer.isFresh(nowMs));
    boolean isInSync =
        !topology.isNone() && topology.shards().stream().allMatch(this::areCopiesInSync);
    offsets.clear();
    for (Shard shard : topology.shards()) {
      report(shard, shard.masterCopy())
          .ifPresent(master -> offsets.put(shard.name(), master.progress().appliedOffset()));
    }
    return isInSync && haveReported && !monitor.journalLatency().isSlow(nowMs);
  }

  private boolean areCopiesInSync(Shard shard) {
    Long offset = offsets.get(shard.name());
    return report(shard, shard.masterCopy()).filter(HealthReport::leaseHeld).isPresent()
        && shard.isSettled()
        && offset != null
        && shard.replicas().stream().allMatch(copy -> follows(shard, copy, offset));
  }

  private boolean follows(Shard shard, CopyLocation replica, long offset) {
    return report(shard, replica)
        .filter(told -> told.role() == CopyRole.REPLICA && told.linkUp())
        .filter(told -> told.progress().intact() && told.progress().appliedOffset() >= offset)
        .isPresent();
  }

  /** Returns a copy's last report if it is up, in the current epoch and has a healthy disk. */
  Optional<HealthReport> report(Shard shard, CopyLocation copy) {
    return monitor
        .copy(shard.name(), copy.node())
        .flatMap(CopyFailureDetector::liveReport)
        .filter(told -> told.epoch() == shard.epoch())
        // Rebalancing must not move a master back to a copy whose disk is unhealthy.
        .filter(told -> told.condition().disk() == DiskHealth.OK);
  }
}
