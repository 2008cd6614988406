package io.vedette.sentinel.placement;

import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.placement.MasterBalance.Move;
import java.util.Optional;

/**
 * Spreads masters across hosts again after failovers have concentrated them. It moves one master at
 * a time, and only after all copies have been in sync and all sentinels reachable for a while.
 *
 * <p>Only the sentinel with the lowest address acts. All sentinels are reachable, so they agree on
 * which one that is.
 */
public final class MasterRebalancer {
  /** How long the cluster must be healthy between two handovers. */
  static final int NEXT_MS = 2_000;

  /** The time that the cluster has to become healthy again after a handover. */
  private static final int SETTLE_MS = 10_000;

  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final StabilityCheck stable;
  private Topology known = Topology.none();
  private long lastCheckMs;
  private long dueMs;

  /** The last requested handover, while it may still be in progress. */
  private Optional<Move> move = Optional.empty();

  private long movedMs;

  public MasterRebalancer(
      SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, long nowMs) {

    this.ledger = ledger;
    this.monitor = monitor;
    this.stable = new StabilityCheck(config, monitor);
    this.lastCheckMs = nowMs;
    this.dueMs = nowMs + spreadAfterMs();
  }

  /**
   * Returns the handover that is due, if any. Call it periodically.
   *
   * @param isBusy whether other leader work is pending
   */
  public Optional<Move> consider(boolean isBusy, long nowMs) {
    if (spreadAfterMs() == 0
        || !stable.isFirst()
        || nowMs - lastCheckMs < StabilityCheck.CHECK_INTERVAL_MS) {
      return Optional.empty();
    }
    lastCheckMs = nowMs;
    Topology topology = ledger.committed();
    boolean isHealthy = stable.check(topology, nowMs) && !isBusy;
    if (move.isPresent()) {
      settle(topology, isHealthy, nowMs);
    } else if (!isHealthy || !topology.equals(known)) {
      dueMs = nowMs + spreadAfterMs();
    }
    known = topology;
    if (!isHealthy || nowMs < dueMs) {
      return Optional.empty();
    }
    move = MasterBalance.next(topology, this::mayTake);
    movedMs = nowMs;
    return move;
  }

  /** Checks the last handover's outcome. After a success, the next one may follow soon. */
  private void settle(Topology topology, boolean isHealthy, long nowMs) {
    if (isHealthy && nowMs - movedMs >= StabilityCheck.CHECK_INTERVAL_MS
        || nowMs - movedMs >= SETTLE_MS) {
      boolean isDone =
          isHealthy
              && topology
                  .shard(move.get().shard().name())
                  .filter(shard -> shard.master().equals(move.get().to().node()))
                  .isPresent();
      dueMs = nowMs + (isDone ? Math.min(NEXT_MS, spreadAfterMs()) : spreadAfterMs());
      move = Optional.empty();
    } else {
      dueMs = nowMs + StabilityCheck.CHECK_INTERVAL_MS;
    }
  }

  /**
   * Whether a replica may take over as master. Its {@code replica-priority} must be at least as
   * good as the master's.
   */
  private boolean mayTake(Shard shard, CopyLocation replica) {
    if (monitor.isLeaving(replica.node())) {
      return false;
    }
    int present = stable.report(shard, shard.masterCopy()).map(HealthReport::priority).orElse(0);
    int next = stable.report(shard, replica).map(HealthReport::priority).orElse(0);
    return next != 0 && (next <= present || present == 0);
  }

  private int spreadAfterMs() {
    return monitor.desiredState().get(AgreedSetting.SPREAD_AFTER_MS);
  }
}
